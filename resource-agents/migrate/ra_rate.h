/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_rate - the outgoing migrations of a host share its bandwidth limit.
 *
 * Each migration has its own resource agent process, which keeps its claim (ra_rate_rule.h) in a file that it holds
 * locked, so the claim of an agent that died does not count. A migration's limit is raised only after those of the
 * others have been lowered.
 */
#pragma once

#include "agent/migrate/mig_need.h"

/* For so long a migration waits for what is due to it. One whose QEMU does not respond cannot give anything up. */
#define RA_RATE_PATIENCE_MS 3000

typedef struct {
    char *dir, *name;      /* of the claim; NULL: there is nothing to share */
    int fd;                /* with the name */
    guint64 own_mibps;     /* this migration's limit; 0: none */
    guint64 host_mibps;    /* of all together; 0: none */
    gboolean with_disks;   /* to be set before the first question: QEMU copies disks at the first limit to the end */
    guint64 disks_mibps;   /* that limit; 0: not asked yet */
    gint64 short_since_us; /* it has had less than is due; 0: it has not */
} RaRate;

/** ra_rate_begin - announce a migration. @rate: clear with ra_rate_clear, which withdraws it. */
void ra_rate_begin(RaRate *rate, const char *run_dir, guint64 own_mibps, guint64 host_mibps);
void ra_rate_clear(RaRate *rate);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaRate, ra_rate_clear)

/** ra_rate_alone - the limit for this migration while there is no other, in MiB/s; 0: none. */
guint64 ra_rate_alone(const RaRate *rate);

/** ra_rate_take - publish @need. @now_us: monotonic. Returns: the limit for this migration now, in MiB/s; 0: none. */
guint64 ra_rate_take(RaRate *rate, const MigNeed *need, gint64 now_us);

/** ra_rate_speed - the same as a MigSpeedFn. @rate: an RaRate. */
guint64 ra_rate_speed(gpointer rate, const MigNeed *need);
