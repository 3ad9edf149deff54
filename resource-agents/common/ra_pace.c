/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_pace.h"

#include "agent/state/st_backlog.h"

#define SAMPLES(seconds) ((seconds)*1000U / RA_PACE_SAMPLE_MS)
#define BACKLOG SAMPLES(1)
#define SPINS SAMPLES(60) /* such a fencer must not slow the cluster for ever */
/* pacemakerd asks the fencer every 6 or 7 s, waits for 2 s, and kills it at the fifth miss in a row. Short pauses
 * between the backlogs may all fall between the questions, and a rest cannot. Source: check_next_subdaemon(). */
#define SHIFT SAMPLES(12)
#define REST SAMPLES(5)

gboolean ra_pace_sample(RaPace *pace, gboolean running)
{
    pace->busy = running ? pace->busy + 1 : 0;
    pace->idle = pace->busy >= BACKLOG ? 0 : pace->idle + 1;
    pace->worked = pace->idle > REST ? 0 : pace->worked + 1;
    return pace->busy < SPINS && (pace->busy >= BACKLOG || pace->worked >= SHIFT);
}

gboolean ra_pace_hold(const char *run_dir, gint64 now_us, GError **error)
{
    return st_backlog_write(run_dir, now_us + (gint64)RA_PACE_HOLD_MS * 1000, error);
}

void ra_pace_wait(const char *run_dir, gint64 until_us)
{
    for (;;) {
        gint64 held_us = st_backlog_until_us(run_dir);
        gint64 left_us = MIN(held_us, until_us) - g_get_monotonic_time();
        if (left_us <= 0)
            return;
        g_usleep((gulong)left_us);
    }
}
