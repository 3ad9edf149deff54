/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a job has come to its end, and to which. */
#include "agent/cli/cli_job_private.h"
#include "agent/cli/cli_view.h"

static gboolean all_arrived(const CliJob *job)
{
    return cli_job_count(job, CLI_MOVE_LANDED) + cli_job_count(job, CLI_MOVE_GONE) == job->moves->len;
}

/* Moves that the drain began and that are being called back. */
static gboolean drain_moves_left(const CliJob *job, const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (cli_view_moving(vm) && vm->move_reason == HA_REASON_DRAIN && g_strcmp0(vm->move_from, job->subject) == 0)
            return TRUE;
    }
    return FALSE;
}

static CliJobState judge_drain(CliJob *job, const Hactl__View *view)
{
    switch (job->drain) {
    case HA_DRAIN_DONE:
        return CLI_JOB_DONE;
    case HA_DRAIN_PARTIAL:
        return CLI_JOB_PARTIAL;
    case HA_DRAIN_MOVING:
    case HA_DRAIN_SETTLING:
        job->seen = TRUE;
        return CLI_JOB_RUNNING;
    case HA_DRAIN_NONE:
    case HA_DRAIN_RETURNING:
        return job->seen && !drain_moves_left(job, view) ? CLI_JOB_CANCELLED : CLI_JOB_RUNNING;
    case HA_DRAIN_STATES:
        break;
    }
    g_return_val_if_reached(CLI_JOB_RUNNING);
}

/* VMs that the drain shut down, and that have not been told to start. */
static gboolean parked_left(const CliJob *job, const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->parked, job->subject) == 0)
            return TRUE;
    return FALSE;
}

static CliJobState judge_return(CliJob *job, const Hactl__View *view)
{
    if (job->drain == HA_DRAIN_RETURNING) {
        job->seen = TRUE;
        return CLI_JOB_RUNNING;
    }
    if (job->drain != HA_DRAIN_NONE)
        return job->seen ? CLI_JOB_CANCELLED : CLI_JOB_RUNNING;
    if (job->standby || parked_left(job, view))
        return CLI_JOB_RUNNING;
    if (all_arrived(job))
        return CLI_JOB_DONE;
    return job->seen ? CLI_JOB_PARTIAL : CLI_JOB_RUNNING;
}

static CliJobState judge_undrain(const CliJob *job, const Hactl__View *view)
{
    gboolean open =
        job->drain != HA_DRAIN_NONE || job->standby || drain_moves_left(job, view) || parked_left(job, view);
    return open ? CLI_JOB_RUNNING : CLI_JOB_DONE;
}

static CliJobState judge_migrate(CliJob *job, const Hactl__View *view)
{
    const CliJobMove *move = job->moves->len > 0 ? job->moves->pdata[0] : NULL;
    const Hactl__ViewVm *vm = cli_view_vm(view, job->subject);
    if (!move || !vm)
        return CLI_JOB_FAILED;
    job->seen |= vm->move != HA_MOVE_NONE || vm->attempts > 0;
    switch (move->state) {
    case CLI_MOVE_LANDED:
        return CLI_JOB_DONE;
    case CLI_MOVE_STAYS:
    case CLI_MOVE_GONE:
        return CLI_JOB_FAILED;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_MOVING:
    case CLI_MOVE_RETRYING:
    case CLI_MOVE_DOWN:
    case CLI_MOVE_PARKED:
    case CLI_MOVE_STATES:
        return CLI_JOB_RUNNING;
    }
    g_return_val_if_reached(CLI_JOB_RUNNING);
}

static CliJobState judge(CliJob *job, const Hactl__View *view)
{
    switch (job->kind) {
    case CLI_JOB_DRAIN:
        return judge_drain(job, view);
    case CLI_JOB_RETURN:
        return judge_return(job, view);
    case CLI_JOB_UNDRAIN:
        return judge_undrain(job, view);
    case CLI_JOB_MIGRATE:
        return judge_migrate(job, view);
    }
    g_return_val_if_reached(CLI_JOB_FAILED);
}

/* The work on it can be trusted to be over: nothing of it is left in the cluster's configuration. */
static gboolean is_final(const CliJob *job, CliJobState end, const Hactl__View *view)
{
    if (end != CLI_JOB_DONE || job->copies)
        return FALSE;
    const Hactl__ViewVm *vm = job->kind == CLI_JOB_MIGRATE ? cli_view_vm(view, job->subject) : NULL;
    return !vm || vm->move == HA_MOVE_NONE;
}

void cli_job_end(CliJob *job, CliJobState state, gint64 now_ms)
{
    job->state = state;
    job->ended_ms = now_ms;
    for (guint i = 0; (state == CLI_JOB_PARTIAL || state == CLI_JOB_CANCELLED) && i < job->moves->len; i++) {
        CliJobMove *move = job->moves->pdata[i];
        if (move->state != CLI_MOVE_WAITING && move->state != CLI_MOVE_RETRYING)
            continue;
        move->state = CLI_MOVE_STAYS;
        if (state == CLI_JOB_CANCELLED) { /* as was asked for: there is nothing to remove */
            cli_job_set_text(&move->detail, NULL);
            cli_job_set_text(&move->remedy, NULL);
            continue;
        }
        if (!move->detail)
            cli_job_set_text(&move->detail, "the VM was not migrated in time");
        if (!move->remedy)
            cli_job_set_text(&move->remedy, CLI_JOB_REMEDY_AGAIN);
    }
}

static void settle(CliJob *job, CliJobState end, const Hactl__View *view, gint64 now_ms)
{
    if (end == CLI_JOB_RUNNING) {
        job->candidate = CLI_JOB_RUNNING;
        if (!job->seen && now_ms - job->watched_ms >= job->patience_ms && cli_job_count(job, CLI_MOVE_MOVING) == 0)
            cli_job_end(job, CLI_JOB_FAILED, now_ms);
        return;
    }
    if (end != job->candidate) {
        job->candidate = end;
        job->candidate_ms = now_ms;
    }
    if (is_final(job, end, view) || now_ms - job->candidate_ms >= job->settle_ms)
        cli_job_end(job, end, now_ms);
}

void cli_job_update(CliJob *job, const Hactl__View *view, gint64 now_ms)
{
    gboolean was_sound = job->sound;
    job->sound = cli_view_sound(view);
    if (job->state != CLI_JOB_RUNNING || !job->sound) {
        if (!job->sound && was_sound)
            cli_job_tell(job, CLI_WARN, FALSE,
                view->awaited ? g_strdup_printf("waiting for %s", view->awaited)
                              : g_strdup("waiting: this host has no quorum or cannot read Pacemaker's configuration"));
        return;
    }
    if (job->updated_ms == 0 || now_ms - job->updated_ms > CLI_JOB_GAP_MS) {
        job->watched_ms = now_ms;
        job->candidate = CLI_JOB_RUNNING;
    }
    job->updated_ms = now_ms;
    const Hactl__ViewNode *node = cli_view_node(view, job->subject);
    job->drain = node ? (HaDrainState)node->drain : HA_DRAIN_NONE;
    job->standby = node && node->standby;
    cli_job_learn(job, view, now_ms);
    settle(job, judge(job, view), view, now_ms);
}
