/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_mover_rule - decide the next step of the mover, the process that runs a live migration outside Pacemaker, from the
 * cluster state that it observes. Pure.
 */
#ifndef HA_MOVER_RULE_H
#define HA_MOVER_RULE_H

#include "agent/core/model/ha_mark.h"

#define HA_MOVER_BATCH_MS 8000     /* an adoption waits at most so long for others: less than a monitor interval */
#define HA_MOVER_SHORT_MS 4000     /* a migration that has taken longer is not waited for */
#define HA_MOVER_REPEAT_MS 5000    /* a refresh of the source that shows no effect is repeated */
#define HA_MOVER_ADOPTION_MS 10000 /* for Pacemaker to begin the start on the target */
#define HA_MOVER_REFUSED_MS 2000   /* the same, if it has tried other hosts */
#define HA_MOVER_DOUBLINGS 3u      /* of these two: each refresh makes a slow scheduler begin its pass again */

typedef struct {
    gboolean quorate;
    gboolean target_lost;          /* it is no member */
    gboolean known;                /* the CIB could be read; else the rest is FALSE */
    gboolean marked;               /* the VM has this mover's mark */
    gboolean voided;               /* by the target, when it shut down (ra_incoming.h) */
    gboolean stopped;              /* by its target-role */
    gboolean excluded;             /* the target is in standby, shutting down, or banned */
    gboolean pending;              /* a probe, start, stop or migration of the VM is running, or is due */
    gboolean acting;               /* one of these other than a probe */
    gboolean on_source, elsewhere; /* Pacemaker has it active */
    gboolean refused;              /* some host has refused its start */
    gboolean has_failures;         /* on the source */
} HaMoverSight;

/** ha_mover_obstacle - Returns: static; why the migration must not begin, or go on if it has @begun; else NULL. */
const char *ha_mover_obstacle(const HaMoverSight *sight, gboolean begun);

/* The movers of one host. Adoptions that begin together share one run of Pacemaker's scheduler. All 0 at first. */
typedef struct {
    gboolean grows, due;
} HaMoverBatch;

/** ha_mover_batch - add a mover that has been in @phase for @age_ms. Returns: whether adoptions wait, so far. */
gboolean ha_mover_batch(HaMoverBatch *batch, HaMarkPhase phase, gint64 age_ms);

typedef enum {
    HA_MOVER_WAIT,
    HA_MOVER_PROBE_SOURCE, /* Pacemaker then starts the VM on the target */
    HA_MOVER_PROBE_BOTH,   /* the source first; it would not start it there */
    HA_MOVER_PROBE_ALL,    /* and clear the failures, if the target has the VM */
    HA_MOVER_DONE,
} HaMoverStep;

/* Monotonic times; all 0 at first. */
typedef struct {
    gint64 probed_ms;
    gint64 idle_ms; /* since when Pacemaker has the VM nowhere, and does nothing about it */
    guint n_all;    /* how often all hosts were probed */
} HaMoverAdoption;

/** ha_mover_adopt - the next step after the VM has left. @back: it has a QEMU process on the source again. */
HaMoverStep ha_mover_adopt(HaMoverAdoption *adoption, const HaMoverSight *sight, gboolean back, gint64 now_ms);

#endif
