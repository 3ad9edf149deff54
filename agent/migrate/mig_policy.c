/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_policy.h"

#define FLAT_PASSES_BEFORE_RAISE 2
#define PASSES_TO_WAIT 4 /* for a good one: a busy guest has its quiet moments */
#define BRIEF_PART 4
#define SHORT_PASS_MS 2000 /* eight samples */
#define TIMED_SYNC_MIN_MS 2500 /* QEMU's timer waits for 5 s, and the sync before may have been seen late */
#define LAST_STEP_MARGIN_MS 10000 /* to measure the link and tell QEMU */

static const MigAction go_on = {.kind = MIG_ACTION_GO_ON};

void mig_policy_init(MigPolicy *policy, const MigLimits *limits)
{
    g_assert(limits->downtime_start_ms > 0);
    g_assert(limits->downtime_max_ms >= limits->downtime_start_ms);
    g_assert(limits->deadline_ms > 0 && limits->stall_ms > 0);

    *policy = (MigPolicy){.limits = *limits};
}

static MigAction permit(MigPolicy *policy, guint downtime_ms, guint max_ms, MigStep step)
{
    downtime_ms = MIN(downtime_ms, max_ms);
    if (downtime_ms <= policy->downtime_ms)
        return go_on;

    policy->downtime_ms = downtime_ms;
    policy->flat_passes = 0;
    policy->step = step;
    return (MigAction){.kind = MIG_ACTION_SET_DOWNTIME, .downtime_ms = downtime_ms};
}

/* ---- time ---- */

guint64 mig_policy_patience_ms(const MigPolicy *policy)
{
    const MigLimits *limits = &policy->limits;

    return policy->processed_bytes ? limits->stall_ms
                                   : MAX(limits->stall_ms, MIN(MIG_BEGIN_MS, limits->deadline_ms / 2));
}

static void note_movement(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    if (sample->processed_bytes == policy->processed_bytes)
        return;
    policy->begun_ms = policy->processed_bytes ? policy->begun_ms : elapsed_ms;
    policy->processed_bytes = sample->processed_bytes;
    policy->last_movement_ms = elapsed_ms;
}

static gboolean stalled(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    note_movement(policy, sample, elapsed_ms);
    return elapsed_ms - policy->last_movement_ms >= mig_policy_patience_ms(policy);
}

guint64 mig_policy_budget_ms(const MigPolicy *policy, guint64 total_bytes)
{
    if (policy->limits.passes == 0 || policy->bytes_per_s == 0)
        return 0;
    return MAX(MIG_BUDGET_MIN_MS, policy->limits.passes * (total_bytes / (policy->bytes_per_s / 1000 + 1)));
}

guint64 mig_policy_deadline_ms(const MigPolicy *policy)
{
    guint64 needed_ms = policy->disks_ms + MAX(MIG_DEADLINE_MIN_MS, MIG_DEADLINE_PASSES * policy->longest_ms);

    return policy->limits.adapts ? MIN(needed_ms, policy->limits.deadline_ms) : policy->limits.deadline_ms;
}

static gboolean deadline_nears(const MigPolicy *policy, guint64 elapsed_ms, guint quarters)
{
    guint64 deadline_ms = mig_policy_deadline_ms(policy), from_ms = MIN(policy->disks_ms, deadline_ms);

    return elapsed_ms >= from_ms + (deadline_ms - from_ms) / 4 * quarters;
}

/* Has that many quarters of its time passed? */
static gboolean has_had(const MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms, guint quarters)
{
    guint64 budget_ms = mig_policy_budget_ms(policy, sample->total_bytes);

    return deadline_nears(policy, elapsed_ms, quarters) ||
           (budget_ms && elapsed_ms - policy->begun_ms >= budget_ms / 4 * quarters);
}

void mig_policy_abort(MigPolicy *policy, guint64 elapsed_ms)
{
    if (policy->aborted_ms == 0)
        policy->aborted_ms = MAX(elapsed_ms, 1);
}

gboolean mig_policy_is_stuck(const MigPolicy *policy, guint64 elapsed_ms)
{
    if (policy->step == MIG_STEP_POSTCOPY)
        return elapsed_ms >= policy->last_movement_ms + MIG_STUCK_MS;
    return policy->aborted_ms && elapsed_ms >= policy->aborted_ms + MIG_STUCK_MS;
}

/* ---- passes ---- */

/* The average counts: what QEMU says of a moment is also what fits into the sockets' buffers. */
static void note_speed(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    guint64 took_ms = elapsed_ms - policy->begun_ms;

    if (policy->iteration <= 1 && took_ms > 0)
        policy->bytes_per_s = (sample->processed_bytes - policy->crawled_bytes) * 1000 / took_ms;
    else if (policy->bytes_per_s == 0)
        policy->bytes_per_s = sample->bandwidth_bytes_per_s;
}

/* Disks are copied before the first pass. Their copy has time for as long as it gets further. */
static void note_disks(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    if (sample->remaining_bytes > policy->disks_most_bytes)
        policy->disks_most_bytes = policy->disks_least_bytes = sample->remaining_bytes;
    if (sample->remaining_bytes < policy->disks_least_bytes) {
        policy->disks_least_bytes = sample->remaining_bytes;
        policy->disks_ms = elapsed_ms;
    }
}

/* What is left counts, not what went over the link: that is less for empty pages, and with compression. Across a sync
 * it can only be estimated. */
static void note_drain(MigPolicy *policy, const MigSample *sample, gboolean synced)
{
    guint64 sent_bytes = sample->processed_bytes - MIN(policy->sent_bytes, sample->processed_bytes);

    if (!synced)
        policy->step_bytes = policy->left_bytes - MIN(sample->remaining_bytes, policy->left_bytes);
    policy->drained_bytes += synced ? MAX(sent_bytes, policy->step_bytes) : policy->step_bytes;
    policy->left_bytes = sample->remaining_bytes;
    policy->sent_bytes = sample->processed_bytes;
}

/* QEMU itself ends a pass when the rest would fit into the permitted interruption. Its timer spares the first pass. */
static gboolean is_timed(const MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    guint64 speed = MAX(MAX(policy->link_bytes_per_s, policy->bytes_per_s), sample->bandwidth_bytes_per_s);

    return policy->iteration > 1 && elapsed_ms - policy->synced_ms >= TIMED_SYNC_MIN_MS &&
           policy->drained_bytes + speed * policy->downtime_ms / 1000 < policy->pass_bytes;
}

/* Of a short pass, a varying part is sent before it is first seen. Equal ones would then seem to shrink every other
 * time, so they are compared with the least of the short ones before. */
static void begin_pass(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    gboolean first = policy->iteration == 0, was_short = !first && elapsed_ms - policy->pass_ms < SHORT_PASS_MS;
    guint64 before = was_short ? policy->compared_bytes : policy->pass_bytes;
    gboolean flat = sample->remaining_bytes >= before - before / 8;

    policy->compared_bytes = was_short ? MIN(before, sample->remaining_bytes) : sample->remaining_bytes;
    policy->flat_passes = !first && flat ? policy->flat_passes + 1 : 0;
    policy->gains = !flat && sample->remaining_bytes < policy->least_bytes;
    policy->iteration = sample->iteration - policy->timed_syncs;
    policy->pass_bytes = sample->remaining_bytes;
    policy->pass_ms = elapsed_ms;
    policy->drained_bytes = 0;
    if (policy->iteration > 1 && (policy->least_bytes == 0 || sample->remaining_bytes < policy->least_bytes))
        policy->least_bytes = MAX(sample->remaining_bytes, 1);
}

/* Samples come slower than passes at the end; a skipped pass only makes the comparison coarser.
 * Returns: a pass has begun. */
static gboolean note_pass(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    guint syncs = policy->iteration + policy->timed_syncs;

    if (policy->iteration)
        policy->longest_ms = MAX(policy->longest_ms, elapsed_ms - policy->pass_ms);
    else if (sample->iteration == 0)
        note_disks(policy, sample, elapsed_ms);
    note_drain(policy, sample, sample->iteration > syncs);
    if (sample->iteration <= syncs)
        return FALSE;

    gboolean timed = is_timed(policy, sample, elapsed_ms);

    policy->synced_ms = elapsed_ms;
    if (timed)
        policy->timed_syncs += sample->iteration - syncs;
    else
        begin_pass(policy, sample, elapsed_ms);
    return !timed;
}

/* How long the guest would stand still if it stopped with so much left: that is sent without a limit. */
static guint64 pause_ms(const MigPolicy *policy, guint64 bytes)
{
    guint64 speed = policy->link_bytes_per_s ? policy->link_bytes_per_s : policy->bytes_per_s;

    return speed ? bytes * 1000 / speed : 0;
}

/* ---- the beginning ---- */

static guint brief_ms(const MigLimits *limits)
{
    return MAX(limits->downtime_start_ms / BRIEF_PART, 1);
}

guint mig_policy_first_ms(const MigLimits *limits)
{
    switch (limits->brief) {
    case MIG_BRIEF_NEVER:
        return limits->downtime_start_ms;
    case MIG_BRIEF_AT_FIRST:
        return MIG_DOWNTIME_ONE_PASS;
    case MIG_BRIEF_WHILE_SHRINKING:
        return brief_ms(limits);
    }
    g_assert_not_reached();
}

gboolean mig_policy_is_pressed(const MigPolicy *policy)
{
    return policy->downtime_ms == 0 ? policy->limits.brief == MIG_BRIEF_AT_FIRST : policy->one_pass;
}

static MigAction begin(MigPolicy *policy)
{
    const MigLimits *limits = &policy->limits;

    policy->brief = limits->brief != MIG_BRIEF_NEVER;
    policy->one_pass = policy->brief && limits->brief == MIG_BRIEF_AT_FIRST;
    permit(policy, limits->downtime_start_ms, limits->downtime_max_ms, MIG_STEP_MEMORY);
    return (MigAction){.kind = MIG_ACTION_SET_DOWNTIME, .downtime_ms = mig_policy_first_ms(limits)};
}

/* What was written in a pass is sent again in no more time than the pass took. */
static MigAction try_briefly(MigPolicy *policy, gboolean late, guint64 elapsed_ms)
{
    guint64 copied_ms = policy->processed_bytes ? elapsed_ms - policy->begun_ms : 0;
    gboolean at_first = policy->iteration < 2, one_pass = policy->one_pass;

    policy->brief = !late && (policy->limits.brief == MIG_BRIEF_AT_FIRST ? at_first : policy->flat_passes == 0);
    policy->one_pass = one_pass && policy->brief && copied_ms < policy->downtime_ms - brief_ms(&policy->limits);
    if (policy->brief && policy->one_pass == one_pass)
        return go_on;
    return (MigAction){
        .kind = MIG_ACTION_SET_DOWNTIME, .downtime_ms = policy->brief ? brief_ms(&policy->limits) : policy->downtime_ms};
}

/* ---- the ladder ---- */

static gboolean has_last_steps(const MigLimits *limits)
{
    return limits->postcopy || limits->last_pause_ms > limits->downtime_max_ms;
}

void mig_policy_learn_speed(MigPolicy *policy, guint64 bytes_per_s)
{
    policy->link_bytes_per_s = MAX(bytes_per_s, policy->bytes_per_s);
}

void mig_policy_refuse_postcopy(MigPolicy *policy)
{
    policy->limits.postcopy = FALSE;
    policy->step = MIG_STEP_PAUSE;
}

static MigAction last_step(MigPolicy *policy, gboolean fresh, gboolean now)
{
    const MigLimits *limits = &policy->limits;
    gboolean good = fresh && policy->pass_bytes <= policy->least_bytes + policy->least_bytes / 8;

    policy->waited_passes += fresh ? 1 : 0;
    if (!good && !now && policy->waited_passes <= PASSES_TO_WAIT)
        return go_on;
    if (limits->postcopy) {
        policy->step = MIG_STEP_POSTCOPY;
        return (MigAction){.kind = MIG_ACTION_POSTCOPY};
    }
    /* No more than it takes, and some: what is permitted is what the guest gets. */
    guint64 needed_ms = pause_ms(policy, policy->pass_bytes) * 3 / 2;
    return permit(policy, (guint)CLAMP(needed_ms, policy->downtime_ms * 2ull, limits->last_pause_ms),
        limits->last_pause_ms, MIG_STEP_LONGEST);
}

/* Would the rest no longer be sent by the deadline, if the last step waited? A busy guest has about as much to send at
 * any time as its pass began with. In the first pass nothing says that the guest is busy: post-copy waits for the last
 * moment then, and is left out if nobody would be there to see it end. */
static gboolean is_last_chance(const MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    const MigLimits *limits = &policy->limits;

    if (!has_last_steps(limits) || !deadline_nears(policy, elapsed_ms, 2) || elapsed_ms <= policy->begun_ms)
        return FALSE;
    if (sample->processed_bytes == 0) /* the target is not ready; QEMU would refuse, and is asked only once */
        return FALSE;
    guint64 deadline_ms = mig_policy_deadline_ms(policy), left_ms = deadline_ms - elapsed_ms;
    guint64 margin_ms = MIN(LAST_STEP_MARGIN_MS, deadline_ms / 4);
    guint64 speed = (sample->processed_bytes - policy->crawled_bytes) * 1000 / (elapsed_ms - policy->begun_ms) + 1;

    if (policy->iteration > 1)
        return left_ms <= policy->pass_bytes * 1000 / speed / 4 * 5 + margin_ms;
    return limits->postcopy && left_ms <= margin_ms &&
           elapsed_ms + sample->remaining_bytes * 1000 / speed <= limits->deadline_ms + limits->spare_ms;
}

/* Throttling has begun to tell, long before the end: the guest need not pay for the passes before that. */
static gboolean may_relax(const MigPolicy *policy)
{
    return policy->gains && policy->step == MIG_STEP_PAUSE && policy->waited_passes == 0 &&
           pause_ms(policy, policy->pass_bytes) > policy->limits.downtime_max_ms;
}

static MigAction relax(MigPolicy *policy)
{
    policy->downtime_ms = 0;
    return permit(policy, policy->limits.downtime_start_ms, policy->limits.downtime_max_ms, MIG_STEP_MEMORY);
}

static MigAction climb(MigPolicy *policy, const MigSample *sample, gboolean fresh, guint64 elapsed_ms)
{
    const MigLimits *limits = &policy->limits;
    gboolean now = has_had(policy, sample, elapsed_ms, 4) || is_last_chance(policy, sample, elapsed_ms);
    gboolean late = now || has_had(policy, sample, elapsed_ms, 3);
    gboolean flat = policy->flat_passes >= FLAT_PASSES_BEFORE_RAISE;

    if (fresh && !late && may_relax(policy))
        return relax(policy);
    if (policy->downtime_ms < limits->downtime_max_ms && (late || flat)) {
        gboolean hopeless = has_last_steps(limits) && pause_ms(policy, policy->least_bytes) > limits->downtime_max_ms;
        guint next_ms = late || hopeless ? limits->downtime_max_ms : policy->downtime_ms * 2;
        MigAction raise = permit(policy, next_ms, limits->downtime_max_ms, MIG_STEP_PAUSE);

        policy->flat_passes = hopeless ? FLAT_PASSES_BEFORE_RAISE : 0;
        return raise;
    }
    if (!has_last_steps(limits) || !(now || flat || (late && policy->flat_passes) || policy->waited_passes))
        return go_on;
    return last_step(policy, fresh, now);
}

/* ---- others have the link ---- */

static MigAction overdue(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    if (elapsed_ms >= mig_policy_deadline_ms(policy))
        return (MigAction){.kind = MIG_ACTION_ABORT_LATE};
    return sample && stalled(policy, sample, elapsed_ms) ? (MigAction){.kind = MIG_ACTION_ABORT_STALLED} : go_on;
}

MigAction mig_policy_crawl(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    MigAction end = overdue(policy, sample, elapsed_ms);

    return end.kind == MIG_ACTION_GO_ON && policy->downtime_ms == 0 ? begin(policy) : end;
}

void mig_policy_copy(MigPolicy *policy, guint64 crawled_bytes, guint64 elapsed_ms)
{
    MigLimits limits = policy->limits;

    limits.deadline_ms -= MIN(elapsed_ms, limits.deadline_ms - 1);
    mig_policy_init(policy, &limits);
    policy->crawled_bytes = policy->processed_bytes = crawled_bytes;
}

MigAction mig_policy_step(MigPolicy *policy, const MigSample *sample, guint64 elapsed_ms)
{
    const MigLimits *limits = &policy->limits;

    if (policy->step == MIG_STEP_POSTCOPY) {
        if (sample)
            note_movement(policy, sample, elapsed_ms);
        return go_on;
    }
    MigAction end = overdue(policy, sample, elapsed_ms);
    if (sample == NULL || end.kind != MIG_ACTION_GO_ON)
        return end;

    note_speed(policy, sample, elapsed_ms);
    gboolean fresh = note_pass(policy, sample, elapsed_ms);
    if (!has_last_steps(limits) && limits->passes && has_had(policy, sample, elapsed_ms, 4))
        return (MigAction){.kind = MIG_ACTION_ABORT_BUDGET};
    if (policy->downtime_ms == 0)
        return begin(policy);
    if (policy->brief)
        return try_briefly(policy, has_had(policy, sample, elapsed_ms, 2), elapsed_ms);
    return climb(policy, sample, fresh, elapsed_ms);
}

const char *mig_step_word(MigStep step)
{
    static const char *const words[MIG_STEPS] = {
        [MIG_STEP_MEMORY] = "memory",
        [MIG_STEP_HOLDING] = "waits for its turn",
        [MIG_STEP_PAUSE] = "longer pause",
        [MIG_STEP_LONGEST] = "longest pause",
        [MIG_STEP_POSTCOPY] = "post-copy",
    };

    g_assert(step < MIG_STEPS);
    return words[step];
}
