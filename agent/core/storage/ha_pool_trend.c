/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_pool_trend.h"

#include "agent/core/model/ha_needs.h"

#include <stdlib.h>

#define NOISE 1000 /* a filesystem that lost less than this part of its size is not filling up */

static int compare(const void *a, const void *b)
{
    guint32 x = *(const guint32 *)a, y = *(const guint32 *)b;

    return x < y ? -1 : x > y;
}

/* Of the last @n looks, or as many as there are; @percent of them are at or below it. */
static guint32 latency(const HaPoolTrend *trend, guint n, guint percent)
{
    guint32 sorted[HA_POOL_LOOKS];
    guint count = MIN(n, trend->n_looks);

    for (guint i = 0; i < count; i++)
        sorted[i] = trend->took_us[(trend->n_looks - 1 - i) % HA_POOL_LOOKS];
    qsort(sorted, count, sizeof *sorted, compare);
    return sorted[(count * percent + 99) / 100 - 1];
}

static void keep_free(HaPoolTrend *trend, gint64 now_ms, guint64 free_bytes)
{
    guint last = (trend->n_steps + HA_POOL_STEPS - 1) % HA_POOL_STEPS;

    if (trend->n_steps && now_ms - trend->steps[last].at_ms < HA_POOL_STEP_MS)
        return;
    trend->steps[trend->n_steps % HA_POOL_STEPS].at_ms = now_ms;
    trend->steps[trend->n_steps % HA_POOL_STEPS].free_bytes = free_bytes;
    trend->n_steps++;
}

static gint64 full_in_s(const HaPoolTrend *trend, gint64 now_ms, const HaReportStorage *said)
{
    guint oldest = trend->n_steps > HA_POOL_STEPS ? trend->n_steps % HA_POOL_STEPS : 0;
    guint64 then = trend->steps[oldest].free_bytes;
    gint64 since_s = (now_ms - trend->steps[oldest].at_ms) / 1000;

    if (since_s < HA_POOL_STEP_MS / 1000 || then <= said->free_bytes ||
        then - said->free_bytes < said->total_bytes / NOISE)
        return 0;
    gdouble seconds = (gdouble)said->free_bytes / (gdouble)(then - said->free_bytes) * (gdouble)since_s;
    return MAX((gint64)MIN(seconds, 1e9), 1);
}

static gboolean is_filling(gboolean was, const HaReportStorage *said)
{
    guint64 percent = said->total_bytes ? said->free_bytes / MAX(said->total_bytes / 100, 1) : 100;
    gint64 soon_s = was ? HA_POOL_LATE_S : HA_POOL_SOON_S;

    return percent < (was ? HA_POOL_ROOMY_PERCENT : HA_POOL_FILLING_PERCENT) ||
           (said->full_in_s && said->full_in_s < soon_s);
}

void ha_pool_trend_look(HaPoolTrend *trend, gint64 now_ms, HaReportStorage *said)
{
    trend->quickest_us = trend->n_looks ? MIN(trend->quickest_us, said->latency_us) : said->latency_us;
    trend->took_us[trend->n_looks++ % HA_POOL_LOOKS] = said->latency_us;
    said->latency_us = latency(trend, HA_POOL_LOOKS, 50);
    said->latency_high_us = latency(trend, HA_POOL_LOOKS, 95);
    if (trend->n_looks >= HA_POOL_FEW_LOOKS) {
        guint32 recent_us = latency(trend, HA_POOL_FEW_LOOKS, 50);
        trend->slow = recent_us > (trend->slow ? HA_POOL_QUICK_US : HA_POOL_SLOW_US);
        said->queued_us = MAX(recent_us - trend->quickest_us, 1);
    }
    if (said->total_bytes) {
        keep_free(trend, now_ms, said->free_bytes);
        said->full_in_s = full_in_s(trend, now_ms, said);
        trend->filling = is_filling(trend->filling, said);
    }
    said->slow = trend->slow && !(said->key && ha_needs_is_hosts(said->key)); /* a machine type is no storage */
    said->filling = trend->filling;
}
