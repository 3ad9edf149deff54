/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_need.h"

/* QEMU sends a burst every 100 ms, so a shorter interval could miss more than a quarter of them. */
#define INTERVAL_MS 700

void mig_need_measure(MigNeedMeter *meter, guint64 sent_bytes, guint64 limit_mibps, guint64 now_ms)
{
    guint64 wants_mibps = MIG_NEED_ALL;

    if (sent_bytes == 0)
        return;
    if (meter->wants_mibps) {
        meter->lowest_mibps = MIN(meter->lowest_mibps, limit_mibps);
        if (now_ms - meter->since_ms < INTERVAL_MS)
            return;
        double bytes = (double)(sent_bytes - MIN(sent_bytes, meter->sent_bytes));
        double used_mibps = bytes / (1 << 20) * 1000 / (double)(now_ms - meter->since_ms);

        /* With half as much again, it shows in the next interval when it could go faster. */
        if (used_mibps < 0.75 * (double)meter->lowest_mibps)
            wants_mibps = (guint64)(1.5 * used_mibps) + MIG_NEED_LEAST_MIBPS;
    }
    *meter = (MigNeedMeter){wants_mibps, now_ms, sent_bytes, limit_mibps};
}

guint64 mig_need_wants(const MigNeedMeter *meter)
{
    return MAX(meter->wants_mibps, MIG_NEED_LEAST_MIBPS);
}
