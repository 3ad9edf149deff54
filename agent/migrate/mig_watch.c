/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_watch.h"

#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_stream.h"

#define REOPEN_EVERY_MS 2000
#define STATS_CALL_MS 2000
#define ABORT_EVERY_MS 1000
#define CUT_MS 3000
#define SPEED_EVERY_MS 50
#define SPEED_RETRY_MS 1000
#define WITNESS_MS 10
#define MEASURE_MS 1000
#define SHORT_MS 3000 /* who takes longer is looked at less often */
#define SPEED_UNKNOWN G_MAXUINT64
#define NOT_TOLD (-1)

typedef struct {
    const MigWatch *plan;
    MigPolicy policy;
    gint64 began_us;
    MigHost *host; /* for numbers and for the abort; NULL while libvirt is silent */
    gint64 next_open_us;
    gint64 next_abort_us;
    char *aborted;
    gint64 aborted_us; /* 0: it is not */
    gint64 seen_us;    /* when libvirt last had its numbers */
    gint permit_ms, told_ms; /* the interruption that is to be permitted, and what QEMU knows */
    gboolean crawls;         /* others have the link */
    gint64 ready_us;         /* since when the link is all that it waits for; 0: its target is being started */
    gint64 next_look_us;
    guint64 mibps; /* the limit of its speed that QEMU knows; 0: none; SPEED_UNKNOWN */
    gint64 next_speed_us;
    MigNeedMeter meter;
    gboolean sent; /* all of it: what it had of the link is for the others */
    gboolean told_early; /* its limit, before the first byte */
    guint64 link_bytes_per_s; /* what the link carries without a limit; 0: not measured */
    gint64 measure_us;        /* since when it is measured; 0: it is not */
    guint64 measure_bytes;
    MigSample last;
} Run;

static guint64 elapsed_ms(const Run *run)
{
    return (guint64)(g_get_monotonic_time() - run->began_us) / 1000;
}

/* libvirt answers nothing about a VM from when it tells its QEMU to end until it has slept for 200 ms. */
static gboolean has_arrived(gpointer witness)
{
    return mig_witness_look(witness, 0);
}

/* A connection that missed a deadline is of no use any more; a new one may work. */
static MigHost *connection(Run *run)
{
    gint64 now_us = g_get_monotonic_time();

    if (run->host == NULL && now_us >= run->next_open_us && !(run->plan->witness && run->plan->witness->arrived)) {
        run->host = mig_host_open(run->plan->local_uri, STATS_CALL_MS, NULL);
        if (run->host && run->plan->witness)
            mig_host_leave_when(run->host, has_arrived, run->plan->witness);
        run->next_open_us = g_get_monotonic_time() + REOPEN_EVERY_MS * 1000;
    }
    return run->host;
}

static void drop_if_broken(Run *run, const GError *error)
{
    if (error && !g_error_matches(error, MIG_ERROR, MIG_ERROR_FAILED) &&
        !g_error_matches(error, MIG_ERROR, MIG_ERROR_ABSENT))
        g_clear_pointer(&run->host, mig_host_close);
}

static gboolean sample(Run *run, MigSample *ret_sample)
{
    g_autoptr(GError) error = NULL;
    MigHost *host = connection(run);

    if (host == NULL)
        return FALSE;
    if (mig_host_sample(host, run->plan->vm, ret_sample, STATS_CALL_MS, &error))
        return TRUE;
    drop_if_broken(run, error);
    return FALSE;
}

static void abort_job(Run *run)
{
    g_autoptr(GError) error = NULL;
    gint64 now_us = g_get_monotonic_time();
    MigHost *host = connection(run);

    if (host == NULL || now_us < run->next_abort_us)
        return;
    run->next_abort_us = now_us + ABORT_EVERY_MS * 1000;
    if (!mig_host_abort_job(host, run->plan->vm, MIG_HOST_CALL_MS, &error))
        drop_if_broken(run, error);
}

static gboolean is_stopped(const MigWatch *plan)
{
    return (plan->stop && g_atomic_int_get(plan->stop)) ||
           (plan->stop_path && g_file_test(plan->stop_path, G_FILE_TEST_EXISTS));
}

/* Without numbers the policy sees no stall: the connections themselves have to tell. */
static void cut_if_stuck(Run *run)
{
    gint64 now_us = g_get_monotonic_time();
    guint silent_ms = run->aborted ? CUT_MS : (guint)run->plan->limits.stall_ms;

    if (run->aborted && run->aborted_us == 0)
        run->aborted_us = now_us;
    if (run->plan->cut == NULL || now_us - (run->aborted ? run->aborted_us : run->seen_us) < silent_ms * (gint64)1000)
        return;
    if (mig_cut_silent(run->plan->cut, silent_ms) && run->aborted == NULL)
        run->aborted = g_strdup_printf("the migration was aborted because the target host did not respond for %u s", silent_ms / 1000);
}

/* ---- speed ---- */

static gboolean tell_speed(Run *run, guint64 mibps)
{
    MigHost *host = connection(run);
    g_autoptr(GError) error = NULL;

    if (host && mig_host_set_speed(host, run->plan->vm, mibps, STATS_CALL_MS, &error))
        return TRUE;
    drop_if_broken(run, error);
    return FALSE;
}

static MigNeed need_of(const Run *run)
{
    if (run->crawls || run->sent)
        return (MigNeed){.wants_mibps = MIG_CRAWL_MIBPS, .no_more = TRUE};
    return (MigNeed){
        /* for_qemu would make a very long interruption of a very low limit */
        .wants_mibps = run->link_bytes_per_s ? MIG_NEED_ALL : mig_need_wants(&run->meter),
        .has_mibps = run->mibps == SPEED_UNKNOWN ? 0 : run->mibps,
    };
}

/* Others of this host begin and end meanwhile. */
static void share_link(Run *run)
{
    gint64 now_us = g_get_monotonic_time();

    if (run->plan->speed == NULL || run->measure_us || now_us < run->next_speed_us)
        return;
    run->next_speed_us = now_us + SPEED_EVERY_MS * 1000;
    MigNeed need = need_of(run);
    guint64 mibps = run->plan->speed(run->plan->speed_data, &need);
    if (need.no_more || mibps == run->mibps)
        return;
    if (!tell_speed(run, mibps)) {
        run->next_speed_us = now_us + SPEED_RETRY_MS * 1000;
        return;
    }
    run->mibps = mibps;
    run->told_early = run->last.processed_bytes == 0;
}

/* Before the next one gets its turn. */
static void leave_link(Run *run)
{
    run->sent = TRUE;
    MigNeed need = need_of(run);

    if (run->plan->speed)
        run->plan->speed(run->plan->speed_data, &need);
}

/* When the target is ready libvirt gives QEMU a limit that it may have read before. */
static void tell_again(Run *run)
{
    if (!run->told_early || run->last.processed_bytes == 0)
        return;
    run->told_early = !tell_speed(run, run->mibps);
}

/* QEMU reckons the interruption by the speed that the limit leaves, and sends the rest without one. So the limit is
 * lifted for a second before a longer interruption is permitted, to see what the link carries.
 * Returns: FALSE: it is being measured. */
static gboolean knows_link(Run *run, const MigSample *now)
{
    gint64 now_us = g_get_monotonic_time();

    if (run->mibps == 0 || run->link_bytes_per_s || run->policy.bytes_per_s < (run->mibps << 20) / 10 * 8)
        return TRUE; /* no limit, or the link itself is slower */
    if (run->measure_us == 0) {
        run->measure_bytes = now->processed_bytes;
        run->measure_us = tell_speed(run, 0) ? now_us : 0;
        return run->measure_us == 0;
    }
    if (now_us - run->measure_us < MEASURE_MS * 1000)
        return FALSE;
    run->link_bytes_per_s =
        (now->processed_bytes - run->measure_bytes) * G_USEC_PER_SEC / (guint64)(now_us - run->measure_us);
    tell_speed(run, run->mibps);
    run->measure_us = 0;
    mig_policy_learn_speed(&run->policy, run->link_bytes_per_s);
    return TRUE;
}

/* What QEMU has to be told for the guest to stand still for @permit_ms at most. */
static guint for_qemu(const Run *run, guint permit_ms)
{
    guint64 limit = run->mibps << 20;

    return limit && run->link_bytes_per_s > limit
               ? (guint)MIN(permit_ms * run->link_bytes_per_s / limit, MIG_HOST_DOWNTIME_MAX_MS)
               : permit_ms;
}

/* ---- the link ---- */

/* One that gets the link while its target is being started is never slowed. QEMU is asked seldom meanwhile: each
 * question takes time from those that copy. Returns: there is nothing else to do. */
static gboolean waits_for_link(Run *run)
{
    gint64 now_us = g_get_monotonic_time();

    if (!run->crawls)
        return FALSE;
    if (!run->plan->take_link(run->plan->turn_data, run->ready_us != 0))
        return now_us < run->next_look_us;
    run->crawls = FALSE;
    run->next_speed_us = 0;
    mig_need_measure(&run->meter, run->last.processed_bytes, run->mibps, (guint64)now_us / 1000);
    share_link(run);
    if (run->ready_us == 0)
        return FALSE;
    run->last.held_ms = (guint)((now_us - run->ready_us) / 1000);
    mig_policy_copy(&run->policy, run->last.processed_bytes, elapsed_ms(run));
    run->began_us = now_us;
    return FALSE;
}

static MigAction decide(Run *run, const MigSample *now)
{
    gint64 now_us = g_get_monotonic_time();

    if (!run->crawls)
        return mig_policy_step(&run->policy, now, elapsed_ms(run));
    run->next_look_us = now_us + (run->ready_us ? MIG_WATCH_STEP_MS : MIG_WATCH_TURN_MS) * 1000;
    if (now && now->processed_bytes && run->ready_us == 0)
        run->ready_us = now_us;
    return mig_policy_crawl(&run->policy, now, elapsed_ms(run));
}

/* ---- the ladder ---- */

/* Repeated until libvirt has taken it. */
static void tell_downtime(Run *run)
{
    gint wanted_ms = run->permit_ms > 0 ? (gint)for_qemu(run, (guint)run->permit_ms) : run->permit_ms;
    MigHost *host = wanted_ms == run->told_ms ? NULL : connection(run);
    g_autoptr(GError) error = NULL;

    if (host == NULL)
        return;
    if (mig_host_permit_downtime(host, run->plan->vm, (guint)wanted_ms, STATS_CALL_MS, &error))
        run->told_ms = wanted_ms;
    else
        drop_if_broken(run, error);
}

static void switch_to_postcopy(Run *run)
{
    MigHost *host = connection(run);
    g_autoptr(GError) error = NULL;
    /* A late answer is no refusal: QEMU may have switched, and then the migration can't be aborted. */
    gint wait_ms = (gint)CLAMP((run->plan->end_us - g_get_monotonic_time()) / 1000, MIG_HOST_CALL_MS, MIG_HOST_PATIENCE_MS);

    if (host && mig_host_start_postcopy(host, run->plan->vm, wait_ms, &error)) {
        if (run->plan->sentry)
            mig_sentry_dismiss(run->plan->sentry);
        return;
    }
    mig_policy_refuse_postcopy(&run->policy);
    drop_if_broken(run, error);
}

static char *late_text(guint64 ms)
{
    return g_strdup_printf("the migration did not converge within %" G_GUINT64_FORMAT " s and was aborted", ms / 1000);
}

static void apply(Run *run, MigAction action)
{
    switch (action.kind) {
    case MIG_ACTION_GO_ON:
        return;
    case MIG_ACTION_SET_DOWNTIME:
        run->permit_ms = (gint)action.downtime_ms;
        return;
    case MIG_ACTION_POSTCOPY:
        switch_to_postcopy(run);
        return;
    case MIG_ACTION_ABORT_LATE:
        run->aborted = late_text(mig_policy_deadline_ms(&run->policy));
        return;
    case MIG_ACTION_ABORT_BUDGET:
        run->aborted = late_text(mig_policy_budget_ms(&run->policy, run->last.total_bytes));
        return;
    case MIG_ACTION_ABORT_STALLED:
        run->aborted = g_strdup_printf("the migration transferred no data for %" G_GUINT64_FORMAT " s and was aborted",
            mig_policy_patience_ms(&run->policy) / 1000);
        return;
    }
}

static void report(Run *run, const MigSample *now)
{
    guint held_ms = run->last.held_ms;

    run->seen_us = g_get_monotonic_time();
    run->last = *now;
    run->last.held_ms = held_ms;
    run->last.timed_syncs = run->policy.timed_syncs;
    run->last.iteration = run->policy.timed_syncs ? run->policy.iteration : now->iteration;
    run->last.step = run->crawls && run->ready_us ? MIG_STEP_HOLDING : run->policy.step;
    run->last.permitted_ms = run->policy.downtime_ms;
    run->last.transport = run->plan->transport;
    if (run->plan->progress)
        run->plan->progress(&run->last, run->plan->progress_data);
    if (!run->crawls)
        mig_need_measure(&run->meter, now->processed_bytes, run->mibps, (guint64)run->seen_us / 1000);
    run->sent = FALSE;
    if (now->processed_bytes && now->remaining_bytes == 0)
        leave_link(run);
    if (run->plan->end_turn && now->processed_bytes && now->remaining_bytes == 0)
        run->plan->end_turn(run->plan->turn_data);
}

static gboolean is_spent(const Run *run, const MigSample *now)
{
    const MigWatch *plan = run->plan;

    return plan->fragile && run->policy.step != MIG_STEP_POSTCOPY && mig_stream_is_spent(now, plan->limits.postcopy);
}

static void step(Run *run)
{
    MigSample now = {0};
    if (waits_for_link(run))
        return;
    gboolean known = sample(run, &now);

    if (known)
        report(run, &now);
    if (run->aborted == NULL && known && is_spent(run, &now))
        run->aborted = g_strdup(MIG_STREAM_SPENT);
    if (run->aborted == NULL)
        apply(run, decide(run, known ? &now : NULL));
    tell_again(run);
    share_link(run);
    if (!known || (run->policy.step < MIG_STEP_PAUSE && run->measure_us == 0) || knows_link(run, &now))
        tell_downtime(run);
    if (run->policy.step == MIG_STEP_POSTCOPY)
        return; /* there is no way back */
    if (run->aborted == NULL && is_stopped(run->plan))
        run->aborted = g_strdup("the migration was aborted on request");
    if (run->aborted == NULL && run->plan->veto)
        run->aborted = run->plan->veto(run->plan->veto_data);
    cut_if_stuck(run);
    if (run->aborted == NULL)
        return;
    mig_policy_abort(&run->policy, elapsed_ms(run));
    abort_job(run);
}

/* Somebody else's migration: libvirt answers that none is active, or that the domain has gone. */
static MigWait wait_attached(Run *run)
{
    MigLook look = {0};
    g_autoptr(GError) error = NULL;
    MigHost *host = connection(run);

    g_usleep(MIG_WATCH_STEP_MS * 1000);
    if (host == NULL)
        return MIG_WAIT_PENDING;
    if (!mig_host_look(host, run->plan->vm, &look, STATS_CALL_MS, &error)) {
        drop_if_broken(run, error);
        return MIG_WAIT_PENDING;
    }
    return look.present && look.job == MIG_JOB_OUTGOING ? MIG_WAIT_PENDING : MIG_WAIT_DONE;
}

static gint step_ms(const Run *run)
{
    const MigPolicy *policy = &run->policy;

    if (run->crawls)
        return MIG_WATCH_LINK_MS;
    gboolean keeps_others = run->plan->end_turn && run->last.remaining_bytes && elapsed_ms(run) < SHORT_MS;

    return keeps_others || mig_policy_is_pressed(policy) ? MIG_WATCH_TURN_MS : MIG_WATCH_STEP_MS;
}

static MigWait wait_for(const MigWatch *plan, gint wait_ms, GError **error)
{
    if (plan->witness == NULL)
        return mig_host_wait(plan->migrating, wait_ms, error);
    for (gint left_ms = wait_ms; left_ms > 0; left_ms -= WITNESS_MS) {
        gboolean sees = mig_witness_sees(plan->witness);

        if (mig_witness_look(plan->witness, WITNESS_MS))
            return MIG_WAIT_DONE;
        MigWait wait = mig_host_wait(plan->migrating, sees ? 0 : WITNESS_MS, error);
        if (wait != MIG_WAIT_PENDING)
            return wait;
    }
    return MIG_WAIT_PENDING;
}

/* Once QEMU's permitted interruption depends on the limit (for_qemu), both change together, in a step. */
static MigWait wait_own(Run *run, GError **error)
{
    for (gint left_ms = step_ms(run);; left_ms -= SPEED_EVERY_MS) {
        MigWait wait = wait_for(run->plan, MIN(left_ms, SPEED_EVERY_MS), error);

        if (wait != MIG_WAIT_PENDING || left_ms <= SPEED_EVERY_MS)
            return wait;
        if (run->link_bytes_per_s == 0 && run->aborted == NULL)
            share_link(run);
    }
}

static MigEnd run_until_end(Run *run, GError **error)
{
    MigHost *migrating = run->plan->migrating;

    while (g_get_monotonic_time() < run->plan->end_us && !mig_policy_is_stuck(&run->policy, elapsed_ms(run))) {
        switch (migrating ? wait_own(run, error) : wait_attached(run)) {
        case MIG_WAIT_DONE:
            return migrating ? MIG_END_SUCCEEDED : MIG_END_OVER;
        case MIG_WAIT_FAILED:
            return MIG_END_FAILED;
        case MIG_WAIT_PENDING:
            step(run);
            break;
        }
        if (run->plan->sentry && g_atomic_int_get(mig_sentry_held(run->plan->sentry))) {
            g_set_error(error, MIG_ERROR, MIG_ERROR_UNREACHABLE, "libvirt on the target host exited during the switchover");
            return MIG_END_LOST;
        }
    }
    g_set_error(error, MIG_ERROR, MIG_ERROR_TIMEOUT, "timed out waiting for the migration to finish");
    return MIG_END_LOST;
}

/* Both outlive the migration, and would be the next one's that somebody begins by hand. */
static void restore(Run *run)
{
    if (run->mibps || run->plan->mibps)
        tell_speed(run, 0);
    run->link_bytes_per_s = 0;
    run->permit_ms = MIG_DOWNTIME_START_MS;
    tell_downtime(run);
}

MigEnd mig_watch_run(const MigWatch *watch, char **ret_aborted, MigSample *ret_last, GError **error)
{
    Run run = {
        .plan = watch,
        .began_us = g_get_monotonic_time(),
        .seen_us = g_get_monotonic_time(),
        .crawls = watch->take_link != NULL,
        .mibps = watch->migrating ? watch->mibps : SPEED_UNKNOWN,
        .permit_ms = NOT_TOLD,
        .told_ms = NOT_TOLD,
    };

    mig_policy_init(&run.policy, &watch->limits);
    MigEnd end = run_until_end(&run, error);

    leave_link(&run);
    if (end != MIG_END_SUCCEEDED && run.policy.step != MIG_STEP_POSTCOPY)
        restore(&run);
    run.last.step = run.policy.step;
    g_clear_pointer(&run.host, mig_host_close);
    *ret_aborted = run.aborted;
    *ret_last = run.last;
    return end;
}
