/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_ladder.h"

#include <string.h>

static const HaLadder ladders[HA_LADDERS] = {
    [HA_LADDER_DEFAULT] = {"default", "VMs without an explicit policy", {{HA_STEP_SLOW}, {HA_STEP_PAUSE, 4000}}, 0},
    [HA_LADDER_GENTLE] = {"gentle", "latency-sensitive VMs that do not have to migrate", {{HA_STEP_PAUSE, 1000}}, 5},
    [HA_LADDER_FAST] = {"fast", "VMs that tolerate CPU throttling for a while", {{HA_STEP_SLOW}, {HA_STEP_PAUSE, 4000}},
        0},
    [HA_LADDER_MUST_FINISH] = {"must-finish", "VMs that have to migrate, whatever their load",
        {{HA_STEP_SLOW}, {HA_STEP_PAUSE, 2000}, {HA_STEP_POSTCOPY}, {HA_STEP_PAUSE, 30000}}, 5},
    [HA_LADDER_NEVER_THROTTLE] = {"never-throttle",
        "VMs that need all of their CPU time, and tolerate a longer downtime",
        {{HA_STEP_PAUSE, 2000}, {HA_STEP_POSTCOPY}, {HA_STEP_PAUSE, 10000}}, 5},
};

const HaLadder *ha_ladder_of(HaLadderName name)
{
    g_assert(name < HA_LADDERS);
    return &ladders[name];
}

static gboolean has(const HaLadder *ladder, HaStepKind kind)
{
    for (gsize i = 0; i < HA_LADDER_STEPS_MAX; i++)
        if (ladder->steps[i].kind == kind)
            return TRUE;
    return FALSE;
}

gboolean ha_ladder_slows(const HaLadder *ladder)
{
    return has(ladder, HA_STEP_SLOW);
}

gboolean ha_ladder_has_postcopy(const HaLadder *ladder)
{
    return has(ladder, HA_STEP_POSTCOPY);
}

/* The @nth pause, from 0. */
static guint32 pause_ms(const HaLadder *ladder, guint nth)
{
    for (gsize i = 0; i < HA_LADDER_STEPS_MAX; i++)
        if (ladder->steps[i].kind == HA_STEP_PAUSE && nth-- == 0)
            return ladder->steps[i].ms;
    return 0;
}

guint32 ha_ladder_pause_ms(const HaLadder *ladder)
{
    return pause_ms(ladder, 0);
}

guint32 ha_ladder_last_pause_ms(const HaLadder *ladder)
{
    return pause_ms(ladder, 1);
}

char *ha_ladder_text(const HaLadder *ladder)
{
    GString *text = g_string_new(NULL);

    for (const HaStep *step = ladder->steps;; step++) {
        switch (step->kind) {
        case HA_STEP_SLOW:
            g_string_append(text, "throttle the guest, ");
            continue;
        case HA_STEP_PAUSE:
            g_string_append_printf(text, "allow up to %u s of downtime, ", step->ms / 1000);
            continue;
        case HA_STEP_POSTCOPY:
            g_string_append(text, "post-copy, ");
            continue;
        case HA_STEP_GIVE_UP:
            g_string_append(text, "abort");
            return g_string_free(text, FALSE);
        }
        g_assert_not_reached();
    }
}

const char *ha_ladder_word(HaLadderName name)
{
    return ha_ladder_of(name)->name;
}

gboolean ha_ladder_parse(const char *word, HaLadderName *ret_name)
{
    for (guint i = 0; i < HA_LADDERS; i++) {
        if (strcmp(word, ladders[i].name) != 0)
            continue;
        *ret_name = (HaLadderName)i;
        return TRUE;
    }
    return FALSE;
}
