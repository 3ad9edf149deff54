/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_guest.h"

#include <string.h>

#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_sorted.h"

const char *ha_guest_state_word(HaGuestState state)
{
    static const char *const words[HA_GUEST_STATES] = {
        [HA_GUEST_UNKNOWN] = "unknown",
        [HA_GUEST_SILENT] = "silent",
        [HA_GUEST_WELL] = "well",
        [HA_GUEST_ILL] = "ill",
    };
    g_assert(state < HA_GUEST_STATES);
    return words[state];
}

static void check_free(gpointer data)
{
    HaGuestCheck *check = data;
    g_free(check->probe);
    g_free(check->why);
    g_free(check);
}

HaGuest *ha_guest_new(const char *name)
{
    HaGuest *guest = g_new0(HaGuest, 1);
    guest->name = g_strdup(name);
    guest->checks = g_ptr_array_new_with_free_func(check_free);
    return guest;
}

void ha_guest_free(HaGuest *guest)
{
    if (!guest)
        return;
    g_free(guest->name);
    g_ptr_array_unref(guest->checks);
    g_free(guest);
}

void ha_guest_reset(HaGuest *guest, gint64 now_ms)
{
    g_ptr_array_set_size(guest->checks, 0);
    guest->state = HA_GUEST_UNKNOWN;
    guest->begun_ms = now_ms;
    guest->looked_ms = 0;
    guest->silence = (HaGuestSilence){0};
}

gboolean ha_guest_begin(HaGuest *guest, gint64 life, gint64 now_ms)
{
    gboolean another = guest->life && guest->life != life;
    guest->life = life;
    if (another)
        ha_guest_reset(guest, now_ms);
    return another;
}

gboolean ha_guest_due(const HaGuest *guest, const HaGroup *group, gint64 now_ms)
{
    return now_ms - guest->begun_ms >= (gint64)group->health_delay_s * 1000 &&
           (!guest->looked_ms || now_ms - guest->looked_ms >= (gint64)group->health_every_s * 1000);
}

static HaGuestCheck *check_of(HaGuest *guest, const char *probe)
{
    for (guint i = 0; i < guest->checks->len; i++) {
        HaGuestCheck *check = guest->checks->pdata[i];
        if (strcmp(check->probe, probe) == 0)
            return check;
    }
    HaGuestCheck *check = g_new0(HaGuestCheck, 1);
    check->probe = g_strdup(probe);
    g_ptr_array_add(guest->checks, check);
    return check;
}

void ha_guest_take(HaGuest *guest, const char *probe, gboolean answers, const char *why)
{
    HaGuestCheck *check = check_of(guest, probe);
    g_clear_pointer(&check->why, g_free);
    check->answered |= answers;
    check->misses = answers ? 0 : check->misses + 1;
    if (!answers)
        check->why = g_strdup(why ? why : "no response");
    else if (strcmp(probe, "agent") == 0)
        guest->silence = (HaGuestSilence){0};
}

void ha_guest_take_silence(HaGuest *guest, gboolean closed, guint64 writes, gint64 now_ms)
{
    HaGuestSilence *silence = &guest->silence;
    if (silence->missed && writes > silence->writes)
        silence->wrote_ms = now_ms;
    if (!closed || !silence->closed_ms)
        silence->closed_ms = closed ? now_ms : 0;
    silence->missed = TRUE;
    silence->writes = writes;
}

static gboolean is_recent(const HaGuest *guest, const HaGroup *group, gint64 at_ms)
{
    return at_ms && guest->looked_ms - at_ms < (gint64)group->shutdown_s * 1000;
}

static gboolean is_panic(const HaGuestCheck *check)
{
    return strcmp(check->probe, "panic") == 0;
}

/* A guest that never had an agent has a closed channel too. */
static gboolean has_closed(const HaGuest *guest)
{
    for (guint i = 0; guest->silence.closed_ms && i < guest->checks->len; i++) {
        const HaGuestCheck *check = guest->checks->pdata[i];
        if (strcmp(check->probe, "agent") == 0)
            return check->answered;
    }
    return FALSE;
}

static HaGuestState state_of(const HaGuest *guest, const HaGroup *group)
{
    HaGuestState state = HA_GUEST_WELL;
    gboolean any = FALSE, shuts_down = has_closed(guest) && is_recent(guest, group, guest->silence.closed_ms);
    for (guint i = 0; i < guest->checks->len; i++) {
        const HaGuestCheck *check = guest->checks->pdata[i];
        if (!ha_strings_find(group->health, check->probe)) /* the group has it no longer */
            continue;
        any = TRUE;
        gboolean too_many = check->misses >= group->health_misses;
        if (is_panic(check) ? check->misses > 0 : too_many && check->answered && !shuts_down)
            return HA_GUEST_ILL;
        if (!check->answered)
            state = too_many ? HA_GUEST_SILENT : state == HA_GUEST_WELL ? HA_GUEST_UNKNOWN : state;
    }
    return any ? state : HA_GUEST_UNKNOWN;
}

gboolean ha_guest_judge(HaGuest *guest, const HaGroup *group, gint64 now_ms)
{
    guest->looked_ms = now_ms;
    HaGuestState state = state_of(guest, group);
    if (state == guest->state)
        return FALSE;
    guest->state = state;
    guest->since_ms = now_ms;
    return TRUE;
}

guint ha_guest_misses(const HaGuest *guest, const HaGroup *group)
{
    guint misses = 0;
    gboolean panicked = FALSE, closed = has_closed(guest), lives = closed || guest->silence.wrote_ms;
    for (guint i = 0; i < guest->checks->len; i++) {
        const HaGuestCheck *check = guest->checks->pdata[i];
        gboolean network = ha_probe_is_network(check->probe);
        if (check->misses)
            misses |= network ? HA_GUEST_MISSES_NETWORK : HA_GUEST_MISSES_ITSELF;
        panicked |= check->misses && is_panic(check);
        lives |= network && !check->misses;
    }
    if (panicked || !(misses & HA_GUEST_MISSES_ITSELF))
        return misses;
    if (closed && is_recent(guest, group, guest->silence.wrote_ms))
        misses |= HA_GUEST_MISSES_BUT_WORKS;
    return lives ? misses | HA_GUEST_MISSES_BUT_LIVES : misses;
}

char *ha_guest_why(const HaGuest *guest)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < guest->checks->len; i++) {
        const HaGuestCheck *check = guest->checks->pdata[i];
        if (check->misses)
            g_string_append_printf(text, "%s%s: %s", text->len ? ", " : "", check->probe, check->why);
    }
    return g_string_free(text, text->len == 0);
}
