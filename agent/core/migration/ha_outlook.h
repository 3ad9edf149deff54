/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_outlook - estimate the duration and the downtime of a live migration. Pure.
 *
 * QEMU sends the memory that is in use, then the pages that the guest has dirtied meanwhile, and so on, until the rest
 * can be sent within the permitted downtime. If the dirty rate is close to the bandwidth, the migration converges late
 * or never.
 */
#ifndef HA_OUTLOOK_H
#define HA_OUTLOOK_H

#include <glib.h>

#define HA_OUTLOOK_PAUSE_MS 300u /* permitted where nobody says otherwise */

/* What is known before. */
typedef struct {
    guint64 used_bytes;            /* of the guest's memory */
    guint64 bandwidth_bytes_per_s; /* 0 counts as 1 */
    gboolean written_known;
    guint64 written_bytes_per_s; /* different pages */
    guint32 prepare_ms;          /* until the first byte is sent */
    guint32 pause_ms;            /* permitted */
    gboolean learned;            /* bandwidth and preparation are those of moves between these hosts */
    guint64 disk_bytes;          /* that go along, before the memory */
} HaOutlookFacts;

typedef struct {
    guint32 low_ms, likely_ms, high_ms; /* from the beginning to the arrival */
    guint32 prepare_ms;                 /* of that */
    guint32 pause_ms;                   /* up to about so long */
    gboolean may_not_end; /* the guest writes about as fast as memory can be sent: the times are guesses */
    guint64 disk_bytes;   /* that are copied */
} HaOutlook;

HaOutlook ha_outlook_reckon(const HaOutlookFacts *facts);

/** ha_outlook_passes - how many times the memory in use is sent, all passes together. Returns: 1 to 4; 4 also where the
 * move may not end. */
double ha_outlook_passes(const HaOutlookFacts *facts);

#endif
