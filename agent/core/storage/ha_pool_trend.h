/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_trend - a storage pool's latency, and when it will be full, computed from one host's probes. Pure.
 *
 * Both results have hysteresis, so that a pool near a threshold is not reported again and again.
 */
#ifndef HA_POOL_TREND_H
#define HA_POOL_TREND_H

#include "agent/core/model/ha_report.h"

#define HA_POOL_LOOKS 30u        /* latencies kept: 5 min */
#define HA_POOL_FEW_LOOKS 6u     /* the last minute: whether it is slow */
#define HA_POOL_SLOW_US 200000u  /* the median of these above: slow */
#define HA_POOL_QUICK_US 100000u /* below: no longer */
#define HA_POOL_STEPS 12u        /* of free space kept: an hour */
#define HA_POOL_STEP_MS 300000
#define HA_POOL_FILLING_PERCENT 5u /* less free than that: it fills up */
#define HA_POOL_ROOMY_PERCENT 8u   /* more: no longer */
#define HA_POOL_SOON_S 21600       /* or full within 6 h */
#define HA_POOL_LATE_S 43200       /* and no longer when that is 12 h away */

typedef struct {
    guint32 took_us[HA_POOL_LOOKS];
    guint32 quickest_us;
    guint n_looks; /* ever */
    struct {
        gint64 at_ms;
        guint64 free_bytes;
    } steps[HA_POOL_STEPS];
    guint n_steps; /* ever */
    gboolean slow, filling;
} HaPoolTrend;

/**
 * ha_pool_trend_look - a look that was answered.
 * @said: latency_us is that of this look, total_bytes and free_bytes are the filesystem's. Then latency_us,
 * latency_high_us, queued_us, full_in_s, slow and filling are what the trend says.
 */
void ha_pool_trend_look(HaPoolTrend *trend, gint64 now_ms, HaReportStorage *said);

#endif
