/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_lock.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/base/io_age.h"
#include "agent/probe/io_lock.h"
#include "resource-agents/common/ra_cause.h"
#include "resource-agents/common/ra_peers.h"

#include <string.h>

#define POLL_MS 1000
#define OPEN_MIN_MS 1000
#define REASON_BYTES 127 /* Pacemaker keeps no more of an exit reason */
#define ELLIPSIS "..."

/* The end of a path says more than its beginning. hactld reports the whole path. */
static char *reason_for(HaLockState state, const char *path)
{
    g_autofree char *words = ha_lock_text(state, "");
    gsize room = REASON_BYTES - strlen(HA_ROOM_LOCKED) - strlen(words), bytes = strlen(path);
    const char *tail = bytes > room ? g_utf8_find_next_char(path + bytes - room + strlen(ELLIPSIS) - 1, NULL) : path;
    g_autofree char *shown = g_strconcat(tail == path ? "" : ELLIPSIS, tail, NULL);
    g_autofree char *text = ha_lock_text(state, shown);

    return g_strconcat(HA_ROOM_LOCKED, text, NULL);
}

/* ---- the test ---- */

typedef struct {
    gboolean done;
    char *reason;
} Answer;

static void on_tested(HaLockState state, const char *path, gpointer data)
{
    *(Answer *)data = (Answer){TRUE, state == HA_LOCK_FREE ? NULL : reason_for(state, path)};
}

static char *test(IoLock *lock, Answer *answer)
{
    *answer = (Answer){0};
    io_lock_test(lock);
    while (!answer->done)
        g_main_context_iteration(NULL, TRUE);
    return g_steal_pointer(&answer->reason);
}

static IoLock *lock_new(const char *xml, gint64 until_us, Answer *answer)
{
    return io_lock_new(xml, CLAMP((guint)ra_env_left_ms(until_us), OPEN_MIN_MS, IO_LOCK_OPEN_MS), on_tested, answer);
}

char *ra_lock_check(const char *xml, gint64 until_us)
{
    Answer answer;
    g_autoptr(IoLock) lock = lock_new(xml, until_us, &answer);

    return test(lock, &answer);
}

static void on_found(HaLockState state, const char *path, gpointer data)
{
    *(Answer *)data = (Answer){TRUE, g_strdup(path)};
}

char *ra_lock_find(const char *xml)
{
    Answer answer;
    g_autoptr(IoLock) lock = io_lock_new(xml, OPEN_MIN_MS, on_found, &answer);

    return test(lock, &answer);
}

/* ---- libvirt's errors ---- */

static char *first_group(const char *pattern, const char *text)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;

    return g_regex_match(regex, text, 0, &match) ? g_match_info_fetch(match, 1) : NULL;
}

char *ra_lock_refusal(const char *message)
{
    static const char conflict[] =
        "(Failed to get (shared )?\"[a-z ]+\" lock"                      /* QEMU */
        "|Failed to lock byte [0-9]+(?![0-9]|: (No locks|Input|Bad|Op))" /* QEMU, unless locking itself fails */
        "|Lockspace resource '.*' is locked"                             /* virtlockd */
        "|Failed to acquire lock: (error -243|Lease is held))";          /* sanlock */
    g_autofree char *found = first_group(conflict, message);

    if (found == NULL)
        return NULL;
    g_autofree char *path = first_group("(?:using the image \\[|Lockspace resource ')(/.*)(?:\\]\\?|' is)", message);
    if (path)
        return reason_for(HA_LOCK_HELD, path);
    g_autofree char *cause = ra_cause_of(message);
    return g_strconcat(HA_ROOM_LOCKED, cause, NULL);
}

/* ---- without hactld ---- */

gboolean ra_lock_is_watched(const RaEnv *env)
{
    g_autofree char *path = ra_env_path(env, ST_LOCKS_WATCHED);
    gint64 age_s;

    return io_age_s(path, &age_s) && ABS(age_s) <= HA_LOCK_WATCHED_S;
}

static gboolean may_wait(const RaEnv *env, gint64 until_us, guint hosts_lost)
{
    return !ra_lock_is_watched(env) && g_get_monotonic_time() + POLL_MS * (gint64)1000 < until_us &&
           ra_peers_lost(env) <= hosts_lost;
}

gboolean ra_lock_wait(const RaEnv *env, const char *xml, gint64 until_us, guint hosts_lost)
{
    Answer answer;
    g_autoptr(IoLock) lock = lock_new(xml, until_us, &answer);

    while (may_wait(env, until_us, hosts_lost)) {
        g_usleep(POLL_MS * (gulong)1000);
        g_autofree char *reason = test(lock, &answer);
        if (reason == NULL)
            return TRUE;
    }
    return FALSE;
}
