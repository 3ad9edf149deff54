/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_watch - look after one running migration until it has ended.
 *
 * Every MIG_WATCH_STEP_MS: has it ended? else read its numbers, report them, apply the policy. An abort is repeated
 * until the migration has ended, for an abort can come too early or get lost.
 */
#pragma once

#include "agent/migrate/mig_cut.h"
#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_need.h"
#include "agent/migrate/mig_sentry.h"
#include "agent/migrate/mig_witness.h"

#define MIG_WATCH_STEP_MS 250
#define MIG_WATCH_TURN_MS 50 /* for one that waits for its turn, or has others wait */
#define MIG_WATCH_LINK_MS 10 /* for one that others leave the link to */

typedef void (*MigProgressFn)(const MigSample *sample, gpointer user_data);
/* May it go on now? Asked again and again until it may; does not block. @ready: it waits for nothing else. */
typedef gboolean (*MigTurnFn)(gpointer user_data, gboolean ready);
/* How much of the link may it take now, in MiB/s? 0: all of it. Asked many times a second. */
typedef guint64 (*MigSpeedFn)(gpointer user_data, const MigNeed *need);
/* Must it be aborted? Asked at every step. Returns: (transfer full) why; NULL: no. */
typedef char *(*MigVetoFn)(gpointer user_data);

typedef struct {
    const char *vm;
    const char *local_uri;
    MigHost *migrating; /* whose migrate call is under way; NULL: somebody else's migration, attached to */
    MigLimits limits;
    gint64 end_us;         /* monotonic; give up watching then */
    const gint *stop;      /* atomic; non-zero asks for an abort; NULL: never */
    const char *stop_path; /* nullable: so does this file */
    const MigCut *cut;     /* nullable: for one that does not end when it is to */
    MigSentry *sentry;     /* when it holds the VM, the migrate call will not return; dismissed by post-copy */
    MigWitness *witness;   /* nullable: the call is waited for */
    HaTransport transport; /* told with each sample */
    gboolean fragile;      /* mig_options_is_fragile: it is aborted with MIG_STREAM_SPENT in time */
    MigTurnFn take_link; /* nullable; else it was begun at MIG_CRAWL_MIBPS, and is sent so until it may. Needs speed */
    void (*end_turn)(gpointer); /* nullable: all is sent; libvirt clears up for a while yet. It may be told again */
    gpointer turn_data;
    MigSpeedFn speed; /* NULL: as it was begun */
    gpointer speed_data;
    guint64 mibps;          /* the limit that it was begun with; 0: none */
    MigProgressFn progress; /* NULL: nobody listens */
    gpointer progress_data;
    MigVetoFn veto; /* nullable */
    gpointer veto_data;
} MigWatch;

typedef enum {
    MIG_END_SUCCEEDED, /* the migrate call said so, or the witness */
    MIG_END_FAILED,    /* the migrate call said so; error set */
    MIG_END_OVER,      /* attached: no outgoing migration is left */
    MIG_END_LOST       /* still under way, or libvirt is silent, at end_us or when it is stuck (mig_policy.h); error set */
} MigEnd;

/**
 * mig_watch_run - watch until the migration has ended or end_us has come.
 * @ret_aborted: a sentence when we asked for the abort ourselves (deadline, stall, @stop); else NULL. Caller owns it.
 * @ret_last: the last numbers seen; with the step MIG_STEP_POSTCOPY the guest's memory was on both hosts.
 *
 * Blocks. Opens and re-opens connections of its own.
 */
MigEnd mig_watch_run(const MigWatch *watch, char **ret_aborted, MigSample *ret_last, GError **error);
