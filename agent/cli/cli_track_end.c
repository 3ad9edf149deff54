/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a track has come to its end, and to which. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"

static gboolean all_arrived(const CliTrack *track)
{
    if (cli_track_moves_on(track))
        return FALSE;
    return cli_track_count(track, CLI_MOVE_LANDED) + cli_track_count(track, CLI_MOVE_GONE) == track->moves->len;
}

/* Moves that the drain began and that are being called back. */
static gboolean drain_moves_left(const CliTrack *track, const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (cli_view_moving(vm) && vm->move_reason == HA_REASON_DRAIN && !vm->move_alert &&
            g_strcmp0(vm->move_from, track->subject) == 0)
            return TRUE;
    }
    return FALSE;
}

static gboolean has_vms(const Hactl__View *view, const char *node)
{
    for (gsize i = 0; i < view->n_vms; i++)
        if (view->vms[i]->state != HA_VM_ABSENT && g_strcmp0(view->vms[i]->node, node) == 0)
            return TRUE;
    return FALSE;
}

/* An evacuation has no state of its own once it is complete, but the host stays out of service. */
static CliTrackState judge_ended_drain(const CliTrack *track, const Hactl__View *view)
{
    const Hactl__ViewNode *node = cli_view_node(view, track->subject);
    if (!(track->seen || track->cancelled_by) || drain_moves_left(track, view))
        return CLI_TRACK_RUNNING;
    if (track->cancelled_by || track->drain != HA_DRAIN_NONE || !track->evacuation || !node || !node->evacuating)
        return CLI_TRACK_CANCELLED;
    return has_vms(view, track->subject) ? CLI_TRACK_PARTIAL : CLI_TRACK_DONE;
}

static CliTrackState judge_drain(CliTrack *track, const Hactl__View *view)
{
    switch (track->drain) {
    case HA_DRAIN_DONE:
        track->seen = TRUE;
        return has_vms(view, track->subject) ? CLI_TRACK_RUNNING : CLI_TRACK_DONE;
    case HA_DRAIN_PARTIAL:
        track->seen = TRUE;
        return CLI_TRACK_PARTIAL;
    case HA_DRAIN_MOVING:
    case HA_DRAIN_SETTLING:
        track->seen = TRUE;
        return CLI_TRACK_RUNNING;
    case HA_DRAIN_NONE:
    case HA_DRAIN_RETURNING:
        return judge_ended_drain(track, view);
    case HA_DRAIN_STATES:
        break;
    }
    g_return_val_if_reached(CLI_TRACK_RUNNING);
}

/* VMs that the drain shut down, and that have not been told to start. */
static gboolean parked_left(const CliTrack *track, const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->parked, track->subject) == 0)
            return TRUE;
    return FALSE;
}

static CliTrackState judge_return(CliTrack *track, const Hactl__View *view)
{
    if (track->drain == HA_DRAIN_RETURNING) {
        track->seen = TRUE;
        return CLI_TRACK_RUNNING;
    }
    if (track->failing)
        return CLI_TRACK_CANCELLED;
    if (track->drain != HA_DRAIN_NONE)
        return track->seen || track->cancelled_by ? CLI_TRACK_CANCELLED : CLI_TRACK_RUNNING;
    if (track->standby || parked_left(track, view))
        return CLI_TRACK_RUNNING;
    if (all_arrived(track))
        return CLI_TRACK_DONE;
    if (cli_track_count(track, CLI_MOVE_MOVING) > 0)
        return CLI_TRACK_RUNNING;
    return track->cancelled_by ? CLI_TRACK_CANCELLED : track->seen ? CLI_TRACK_PARTIAL : CLI_TRACK_RUNNING;
}

static CliTrackState judge_undrain(CliTrack *track, const Hactl__View *view)
{
    track->seen |= track->drain == HA_DRAIN_NONE && !track->standby; /* a move may take a minute to be withdrawn */
    gboolean open =
        track->drain != HA_DRAIN_NONE || track->standby || drain_moves_left(track, view) || parked_left(track, view);
    return !open ? CLI_TRACK_DONE : track->cancelled_by ? CLI_TRACK_CANCELLED : CLI_TRACK_RUNNING;
}

/* A VM that was restarted instead, runs on another host than the one asked for, or will not stay there, has not. */
static gboolean has_moved_as_asked(const CliTrack *track, const CliTrackMove *move)
{
    return move->state == CLI_MOVE_LANDED && !move->moves_on &&
           (move->arrival != CLI_ARRIVAL_RESTARTED || move->mode == HA_MOVE_RESTART) &&
           (!track->target || g_strcmp0(move->to, track->target) == 0);
}

static CliTrackState judge_migrate(CliTrack *track, const Hactl__View *view)
{
    const CliTrackMove *move = track->moves->len > 0 ? track->moves->pdata[0] : NULL;
    const Hactl__ViewVm *vm = cli_view_vm(view, track->subject);
    if (!move || !vm)
        return CLI_TRACK_FAILED;
    track->seen |= vm->move != HA_MOVE_NONE || vm->attempts > 0;
    switch (move->state) {
    case CLI_MOVE_LANDED:
        return has_moved_as_asked(track, move) ? CLI_TRACK_DONE : CLI_TRACK_FAILED;
    case CLI_MOVE_DOWN:
        return vm->move == HA_MOVE_NONE ? CLI_TRACK_FAILED : CLI_TRACK_RUNNING;
    case CLI_MOVE_STAYS:
    case CLI_MOVE_GONE:
        return CLI_TRACK_FAILED;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_MOVING:
    case CLI_MOVE_RETRYING:
    case CLI_MOVE_PARKED:
    case CLI_MOVE_STATES:
        return CLI_TRACK_RUNNING;
    }
    g_return_val_if_reached(CLI_TRACK_RUNNING);
}

/* Only the leader knows its round, which it plans anew for the request. The round is over when all its moves have
 * ended, or when no further one begins. */
static CliTrackState judge_balance(CliTrack *track, const Hactl__View *view, gint64 now_ms)
{
    guint moved = 0, waiting = cli_track_count(track, CLI_MOVE_WAITING), ended = track->moves->len - waiting;
    gboolean busy = FALSE;
    track->seen = TRUE;
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        const Hactl__ViewVm *vm = cli_view_vm(view, move->vm);
        moved += has_moved_as_asked(track, move);
        busy |= vm && vm->move != HA_MOVE_NONE && vm->move_reason == HA_REASON_BALANCE;
    }
    gboolean complete = track->expected ? ended >= track->expected : waiting == 0;
    if (cli_track_count(track, CLI_MOVE_MOVING) > 0 || (busy && !complete)) {
        track->busy_ms = now_ms;
        return CLI_TRACK_RUNNING;
    }
    if (complete)
        return moved == ended ? CLI_TRACK_DONE : CLI_TRACK_PARTIAL;
    return now_ms - MAX(track->busy_ms, track->watched_ms) >= track->patience_ms ? CLI_TRACK_PARTIAL
                                                                                 : CLI_TRACK_RUNNING;
}

static CliTrackState judge(CliTrack *track, const Hactl__View *view, gint64 now_ms)
{
    switch (track->kind) {
    case CLI_TRACK_DRAIN:
        return judge_drain(track, view);
    case CLI_TRACK_RETURN:
        return judge_return(track, view);
    case CLI_TRACK_UNDRAIN:
        return judge_undrain(track, view);
    case CLI_TRACK_MIGRATE:
        return judge_migrate(track, view);
    case CLI_TRACK_BALANCE:
        return judge_balance(track, view, now_ms);
    }
    g_return_val_if_reached(CLI_TRACK_FAILED);
}

/* The work on it can be trusted to be over: nothing of it is left in the cluster's configuration. */
static gboolean is_final(const CliTrack *track, CliTrackState end, const Hactl__View *view)
{
    if (end != CLI_TRACK_DONE || track->copies)
        return FALSE;
    if (cli_track_count(track, CLI_MOVE_DOWN) > 0) /* Pacemaker can know of a start before the target reports it */
        return FALSE;
    gboolean pinned = track->kind == CLI_TRACK_MIGRATE || track->kind == CLI_TRACK_BALANCE;
    for (guint i = 0; pinned && i < track->moves->len; i++) {
        const Hactl__ViewVm *vm = cli_view_vm(view, ((const CliTrackMove *)track->moves->pdata[i])->vm);
        if (vm && vm->move != HA_MOVE_NONE)
            return FALSE;
    }
    return TRUE;
}

/* The leader has reached the goal without them: they were to make room, or its plan was another. */
static void drop_needless_moves(CliTrack *track)
{
    for (guint i = track->moves->len; i-- > 0;) {
        const CliTrackMove *move = track->moves->pdata[i];
        if (move->state != CLI_MOVE_WAITING)
            continue;
        cli_track_tell(track, CLI_PLAIN, TRUE, g_strdup_printf("%s did not have to be migrated", move->vm));
        g_ptr_array_remove_index(track->moves, i);
    }
}

void cli_track_end(CliTrack *track, CliTrackState state, gint64 now_ms)
{
    track->state = state;
    track->ended_ms = now_ms;
    if (state == CLI_TRACK_DONE)
        drop_needless_moves(track);
    for (guint i = 0; (state == CLI_TRACK_PARTIAL || state == CLI_TRACK_CANCELLED) && i < track->moves->len; i++) {
        CliTrackMove *move = track->moves->pdata[i];
        if (move->state != CLI_MOVE_WAITING && move->state != CLI_MOVE_RETRYING)
            continue;
        move->state = CLI_MOVE_STAYS;
        if (state == CLI_TRACK_CANCELLED) { /* as was asked for: there is nothing to remove */
            cli_track_set_text(&move->detail, NULL);
            cli_track_set_text(&move->remedy, NULL);
            continue;
        }
        if (!move->detail && track->kind == CLI_TRACK_BALANCE) {
            cli_track_set_text(&move->detail, "the leader did not begin this migration");
            cli_track_set_text(&move->remedy, "run the command again, which makes a new plan");
        }
        if (!move->detail)
            cli_track_set_text(&move->detail, "the VM was not migrated in time");
        if (!move->remedy)
            cli_track_set_text(&move->remedy, CLI_TRACK_REMEDY_AGAIN);
    }
}

/* A VM has arrived, and the event that says how, or whether it stays, is still awaited. */
static gboolean awaits_event(const CliTrack *track, gint64 now_ms)
{
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        if (move->state == CLI_MOVE_MOVING && move->evidence.arrived_ms &&
            now_ms - move->evidence.arrived_ms < CLI_TRACK_EVENT_MS)
            return TRUE;
        if (move->state == CLI_MOVE_LANDED && move->contested_ms && now_ms - move->contested_ms < CLI_TRACK_EVENT_MS)
            return TRUE;
    }
    return FALSE;
}

static void settle(CliTrack *track, CliTrackState end, const Hactl__View *view, gint64 now_ms)
{
    if (end == CLI_TRACK_RUNNING) {
        track->candidate = CLI_TRACK_RUNNING;
        if (!track->seen && now_ms - track->watched_ms >= track->patience_ms &&
            cli_track_count(track, CLI_MOVE_MOVING) == 0)
            cli_track_end(track, CLI_TRACK_FAILED, now_ms);
        return;
    }
    if (end != track->candidate) {
        track->candidate = end;
        track->candidate_ms = now_ms;
    }
    if (awaits_event(track, now_ms))
        return;
    if (is_final(track, end, view) || now_ms - track->candidate_ms >= track->settle_ms)
        cli_track_end(track, end, now_ms);
}

void cli_track_update(CliTrack *track, const Hactl__View *view, gint64 now_ms)
{
    gboolean was_sound = track->sound;
    track->sound = cli_view_sound(view);
    if (track->state != CLI_TRACK_RUNNING || !track->sound) {
        if (!track->sound && was_sound)
            cli_track_tell(track, CLI_WARN, FALSE,
                view->awaited ? g_strdup_printf("waiting for %s", view->awaited)
                              : g_strdup("waiting: this host has no quorum or cannot read Pacemaker's configuration"));
        return;
    }
    if (track->updated_ms == 0 || now_ms - track->updated_ms > CLI_TRACK_GAP_MS) {
        for (guint i = 0; track->updated_ms && i < track->moves->len; i++)
            ((CliTrackMove *)track->moves->pdata[i])->evidence.doubtful = TRUE;
        track->watched_ms = now_ms;
        track->candidate = CLI_TRACK_RUNNING;
    }
    track->updated_ms = now_ms;
    const Hactl__ViewNode *node = cli_view_node(view, track->subject);
    track->drain = !node ? HA_DRAIN_NONE : track->evacuation ? (HaDrainState)node->drain : cli_view_drain(node);
    track->failing = node && node->grade == HA_GRADE_FAILING;
    track->standby = node && node->standby;
    track->offline = node && node->state != HA_NODE_ONLINE;
    if (track->kind == CLI_TRACK_DRAIN) {
        g_ptr_array_unref(track->jobs);
        track->jobs = cli_view_jobs_on(view, track->subject);
    }
    cli_track_learn(track, view, now_ms);
    settle(track, judge(track, view, now_ms), view, now_ms);
}
