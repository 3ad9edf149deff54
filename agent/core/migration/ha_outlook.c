/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_outlook.h"

#define SWITCH_MS 350.0  /* from the last byte to a guest that runs: measured between two hosts */
#define PAUSE_FACTOR 1.6 /* what guests are silent for, against what is permitted: likewise */
#define CLOSE 0.8        /* such a share of the bandwidth is written: forecasts are off by half and more */
#define DISK_SPREAD 2.0  /* a disk may be slower than the network */
#define STUBBORN 4.0     /* who does not come to an end by itself is slowed down, or waited for: so many passes */

/* Transfers only. @ret_ends: FALSE when the guest writes about as fast as it is sent. */
static double transfer_ms(const HaOutlookFacts *facts, double bandwidth, gboolean *ret_ends)
{
    double used = (double)facts->used_bytes, left = used, total_ms = 0, enough = bandwidth * facts->pause_ms / 1000;
    double written = facts->written_known ? (double)facts->written_bytes_per_s : 0;
    *ret_ends = TRUE;
    while (left > enough && *ret_ends) {
        double pass_s = left / bandwidth;
        total_ms += pass_s * 1000;
        left = MIN(written * pass_s, used);
        *ret_ends = left <= enough || written <= CLOSE * bandwidth;
    }
    return *ret_ends ? total_ms + left / bandwidth * 1000 : STUBBORN * used / bandwidth * 1000;
}

static double bandwidth_of(const HaOutlookFacts *facts)
{
    return facts->bandwidth_bytes_per_s ? (double)facts->bandwidth_bytes_per_s : 1;
}

double ha_outlook_passes(const HaOutlookFacts *facts)
{
    gboolean ends = TRUE;
    double bandwidth = bandwidth_of(facts), sent_bytes = transfer_ms(facts, bandwidth, &ends) / 1000 * bandwidth;
    double passes = facts->used_bytes ? sent_bytes / (double)facts->used_bytes : 1;
    return ends ? CLAMP(passes, 1, STUBBORN) : STUBBORN;
}

static guint32 whole(double ms)
{
    return ms >= (double)G_MAXUINT32 ? G_MAXUINT32 : (guint32)ms;
}

/* Where the guest is known: half of the forecasts were within an eighth of what it took, the worst at 1.8 times. Where
 * it is not, memory may have to be sent several times. */
HaOutlook ha_outlook_reckon(const HaOutlookFacts *facts)
{
    double bandwidth = bandwidth_of(facts);
    gboolean ends = TRUE;
    double sent_ms = transfer_ms(facts, bandwidth, &ends);
    double once_ms = (double)facts->used_bytes / bandwidth * 1000;
    double prepare_ms = facts->prepare_ms, spread = facts->learned ? 1.5 : 3;
    double switch_ms = facts->written_known ? SWITCH_MS : 0;
    double disk_ms = (double)facts->disk_bytes / bandwidth * 1000;
    return (HaOutlook){
        .low_ms = whole(disk_ms + prepare_ms / spread + (ends ? 0.8 * sent_ms : once_ms)),
        .likely_ms = whole(disk_ms + prepare_ms + sent_ms + switch_ms),
        .high_ms =
            whole(DISK_SPREAD * disk_ms + prepare_ms * spread + switch_ms + (facts->written_known ? 1.5 : 3) * sent_ms),
        .prepare_ms = facts->prepare_ms,
        .pause_ms = whole(PAUSE_FACTOR * facts->pause_ms),
        .disk_bytes = facts->disk_bytes,
        .may_not_end = !ends,
    };
}
