/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_need - estimate how much of its host's migration bandwidth a migration can use. Pure.
 *
 * A migration does not use an equal share while it is being prepared, waits for its turn, has a slow target or scans
 * empty memory. The unused bandwidth goes to the host's other migrations.
 */
#pragma once

#include <glib.h>

#define MIG_NEED_ALL G_MAXUINT64
#define MIG_NEED_LEAST_MIBPS 1u /* for libvirt, 0 is no limit */

typedef struct {
    guint64 wants_mibps; /* >= MIG_NEED_LEAST_MIBPS, or MIG_NEED_ALL */
    gboolean no_more;    /* not even if nobody else wants it */
    guint64 has_mibps;   /* the limit that QEMU has now; 0: it has none, or sends nothing */
} MigNeed;

/** All 0 at first. No field is for outsiders. */
typedef struct {
    guint64 wants_mibps;          /* 0: no byte has been sent */
    guint64 since_ms, sent_bytes; /* when the interval that is being measured began, and what had been sent by then */
    guint64 lowest_mibps;         /* limit in that interval */
} MigNeedMeter;

/**
 * mig_need_measure - take note of a sample.
 * @sent_bytes: in all; 0: the migration is being prepared.
 * @limit_mibps: under which it runs.
 * @now_ms: never going back.
 */
void mig_need_measure(MigNeedMeter *meter, guint64 sent_bytes, guint64 limit_mibps, guint64 now_ms);

/** mig_need_wants - Returns: MigNeed's wants_mibps. */
guint64 mig_need_wants(const MigNeedMeter *meter);
