/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_policy - when a live migration needs a push, and when it must end.
 *
 * Pure: no clock, no libvirt. The watcher feeds samples; the policy answers with one action at a time.
 *
 * The ladder (agent/core/settings/ha_ladder.h has the lists): a migration starts with a short permitted interruption. When
 * two passes over the guest's memory in a row leave as much behind as the pass before, the guest dirties memory as fast
 * as the link carries it, and the permitted interruption doubles, up to a maximum. In the last quarter of its time a
 * migration gets the maximum at once: an interruption of seconds is better than a migration that was for nothing. Where
 * that is not enough, the last steps follow: post-copy, or one long interruption. Both wait for the end of a pass that
 * left little, since passes of a busy guest differ. Auto-converge (QEMU slows the guest) is on from the start, or never.
 * At the deadline, or when no data has moved for long, the migration is aborted; the guest then goes on where it was.
 *
 * libvirt's iteration count is the number of times that QEMU has looked for changed pages. With auto-converge, QEMU 10
 * also looks every five seconds in the middle of a pass. A pass is therefore over only when as much has been sent as was
 * left at its beginning.
 *
 * No fixed time suits both 1 GiB and 1 TiB. Unless an admin has set a deadline, a migration has MIG_DEADLINE_PASSES times
 * what its longest pass took, and at least MIG_DEADLINE_MIN_MS, counted from the end of the disks' copy.
 *
 * QEMU uses all of what is permitted: it stops even a guest that writes nothing as soon as the rest fits. So a move may
 * begin with a part of it, and gets the whole with the first pass that does not shrink. A guest for which each
 * pass is a risk is not stopped before the end of its first one, as long as that is shorter than what is permitted.
 *
 * Before the first byte the target's QEMU sets the guest's memory aside. For huge pages it clears all of them first: a
 * TiB takes minutes. A target that can't be reached ends the migration by itself, so that patience costs little then.
 */
#pragma once

#include "agent/core/settings/ha_transport.h"

#include <glib.h>

#define MIG_DOWNTIME_START_MS 300u
/* The least that libvirt knows: for one whose target is ready, while others have the link. */
#define MIG_CRAWL_MIBPS 1u
/* The guest stops at the end of the first pass: for one that is shorter than the permitted interruption. */
#define MIG_DOWNTIME_ONE_PASS 0u
#define MIG_DOWNTIME_MAX_MS 4000u
#define MIG_STALL_MS 30000u
#define MIG_BEGIN_MS 600000u  /* a TiB at 2 GiB/s, and some */
#define MIG_BUDGET_MIN_MS 60000u
#define MIG_DEADLINE_MIN_MS 1800000u
#define MIG_DEADLINE_PASSES 12u
/* For an abort to take effect, and for data to move in post-copy. Pacemaker begins nothing else meanwhile. */
#define MIG_STUCK_MS 600000u

typedef enum {
    MIG_ACTION_GO_ON,         /* nothing to do */
    MIG_ACTION_SET_DOWNTIME,  /* permit an interruption of downtime_ms */
    MIG_ACTION_POSTCOPY,      /* switch to post-copy; mig_policy_refuse_postcopy if that can't be */
    MIG_ACTION_ABORT_LATE,    /* the deadline has passed */
    MIG_ACTION_ABORT_STALLED, /* no data moved for mig_policy_patience_ms */
    MIG_ACTION_ABORT_BUDGET   /* it had mig_policy_budget_ms */
} MigActionKind;

typedef struct {
    MigActionKind kind;
    guint downtime_ms; /* only with MIG_ACTION_SET_DOWNTIME */
} MigAction;

/** How far a migration has come up the ladder. */
typedef enum {
    MIG_STEP_MEMORY,   /* passes over the memory, with the interruption permitted at first */
    MIG_STEP_HOLDING,  /* another emulated guest of this host is being copied */
    MIG_STEP_PAUSE,    /* a longer interruption is permitted */
    MIG_STEP_LONGEST,  /* the last one */
    MIG_STEP_POSTCOPY, /* it runs on the target, and fetches the rest */
    MIG_STEPS
} MigStep;

/** What is known of a migration at one moment; also what is reported as progress. */
typedef struct {
    guint64 total_bytes;
    guint64 remaining_bytes;
    guint64 processed_bytes;
    guint64 dirty_bytes_per_s;
    guint64 bandwidth_bytes_per_s;
    guint64 downtime_ms; /* expected while it runs */
    guint64 elapsed_ms;  /* of the job, as libvirt counts it */
    guint iteration;     /* 1..: from libvirt, QEMU's syncs; from the watcher, the pass over the guest's memory */
    guint timed_syncs;   /* the watcher's: the difference between the two */
    MigStep step;        /* the watcher's, like the rest */
    guint permitted_ms;  /* the interruption that is permitted at this step */
    guint held_ms;       /* for so long it was sent at MIG_CRAWL_MIBPS, and others had the link */
    HaTransport transport;
    guint64 memory_sent_bytes, memory_left_bytes; /* from libvirt: without the disks */
} MigSample;

/** For how long a part of downtime_start_ms has to do. */
typedef enum {
    MIG_BRIEF_NEVER,
    MIG_BRIEF_AT_FIRST, /* in the first pass: each more pass is a risk for this guest */
    MIG_BRIEF_WHILE_SHRINKING
} MigBrief;

typedef struct {
    guint downtime_start_ms; /* > 0 */
    guint downtime_max_ms;   /* >= downtime_start_ms */
    guint64 deadline_ms;     /* since the policy began, > 0 */
    gboolean adapts;         /* that is only the upper bound of a deadline that follows from the passes */
    guint64 spare_ms;        /* for so long after deadline_ms a post-copy can still be watched */
    guint64 stall_ms;        /* > 0; once data has moved */
    gboolean postcopy;       /* a last step; it was armed at the start */
    guint last_pause_ms;     /* a last step; 0: none */
    guint passes;            /* its time is what so many passes over the whole memory take, at least MIG_BUDGET_MIN_MS:
                                then the last steps are taken, or without any it ends; 0: the deadline alone */
    MigBrief brief;
} MigLimits;

/** The policy's memory; no field is for outsiders. */
typedef struct {
    MigLimits limits;
    MigStep step;
    guint downtime_ms;       /* permitted now; 0 before the first action */
    gboolean brief;          /* only a part of downtime_ms is permitted */
    gboolean one_pass;       /* MIG_DOWNTIME_ONE_PASS is */
    guint iteration;         /* the pass the last sample was in */
    guint64 pass_bytes;      /* what was left when that pass began */
    guint64 compared_bytes;  /* the same, or the least of the short passes up to it */
    guint64 pass_ms;         /* when it began */
    guint64 longest_ms;      /* the longest pass so far, this one included */
    guint64 drained_bytes;   /* by how much sending has lowered what is left, in this pass */
    guint64 step_bytes;      /* the same between the last two samples that had no sync between them */
    guint64 left_bytes;      /* in the last sample */
    guint64 sent_bytes;      /* likewise */
    guint timed_syncs;       /* QEMU's syncs that ended no pass */
    guint64 synced_ms;       /* when the last sync was seen */
    gboolean gains;          /* this pass began with clearly less than any before */
    guint64 disks_most_bytes, disks_least_bytes; /* the most that was left of the disks, and the least since */
    guint64 disks_ms;        /* when their copy last got further */
    guint64 aborted_ms;      /* 0: no abort was asked for */
    guint64 least_bytes;     /* the least of these since the first pass; 0: none yet */
    guint flat_passes;       /* passes in a row that did not shrink it */
    guint waited_passes;     /* for a good one, since a last step was due */
    guint64 bytes_per_s;     /* what the link carried in the first pass */
    guint64 crawled_bytes;   /* what was sent at MIG_CRAWL_MIBPS */
    guint64 link_bytes_per_s; /* what it would carry without a limit; 0: the same */
    guint64 begun_ms;        /* when the first data moved */
    guint64 processed_bytes; /* at the last movement */
    guint64 last_movement_ms;
} MigPolicy;

/**
 * mig_policy_init - begin a migration.
 * @policy: owned by the caller, plain memory.
 * @limits: copied; the ranges above hold.
 */
void mig_policy_init(MigPolicy *policy, const MigLimits *limits);

/** mig_policy_first_ms - the interruption to permit before it begins: a small guest has moved before the first sample. */
guint mig_policy_first_ms(const MigLimits *limits);

/** mig_policy_is_pressed - does its next step hang on some tens of milliseconds? Then it wants samples as often. */
gboolean mig_policy_is_pressed(const MigPolicy *policy);

/**
 * mig_policy_step - decide on one sample.
 * @policy: initialised.
 * @sample: borrowed; NULL when libvirt had no numbers this time.
 * @elapsed_ms: since mig_policy_init, never going back.
 *
 * Pure; O(1). An abort is answered again at each later step: the caller repeats it until the job has ended. After
 * MIG_ACTION_POSTCOPY there is none: the guest's memory is on both hosts then.
 * Returns: what to do now.
 */
MigAction mig_policy_step(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms);

/** mig_policy_crawl - the same, while it is sent at MIG_CRAWL_MIBPS: nothing but time can end that. */
MigAction mig_policy_crawl(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms);

/** mig_policy_copy - it has its part of the link from now on: the policy begins anew, and @elapsed_ms with it. The
 * deadline stays. */
void mig_policy_copy(MigPolicy *policy, guint64 crawled_bytes, guint64 elapsed_ms);

/** mig_policy_learn_speed - what the link carries, where the first pass had a limit. */
void mig_policy_learn_speed(MigPolicy *policy, guint64 bytes_per_s);

/** mig_policy_refuse_postcopy - QEMU did not switch: the step is left out. */
void mig_policy_refuse_postcopy(MigPolicy *policy);

/** mig_policy_patience_ms - for so long no data may move: before the first byte MIG_BEGIN_MS, at most half the time up
 * to the deadline; then limits.stall_ms. */
guint64 mig_policy_patience_ms(const MigPolicy *policy);

/** mig_policy_budget_ms - the time that limits.passes come to by what the link has carried; 0: not known, or none.
 * @total_bytes: the guest's memory. */
guint64 mig_policy_budget_ms(const MigPolicy *policy, guint64 total_bytes);

/** mig_policy_deadline_ms - when it is aborted, by what is known now. Later samples never make that earlier. */
guint64 mig_policy_deadline_ms(const MigPolicy *policy);

/** mig_policy_abort - an abort is being asked for, for whatever reason. May be told again. */
void mig_policy_abort(MigPolicy *policy, guint64 elapsed_ms);

/** mig_policy_is_stuck - has an abort had no effect, or a post-copy moved no data, for MIG_STUCK_MS? Watching is of no
 * use then, and the operation's timeout is too far away to wait for. */
gboolean mig_policy_is_stuck(const MigPolicy *policy, guint64 elapsed_ms);

/** mig_step_word - "post-copy"; static. These are values of "step" in JSON, and must not change. */
const char *mig_step_word(MigStep step);
