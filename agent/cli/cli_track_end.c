/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a track has come to its end, and to which. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"

static gboolean all_arrived(const CliTrack *track)
{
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

static CliTrackState judge_drain(CliTrack *track, const Hactl__View *view)
{
    switch (track->drain) {
    case HA_DRAIN_DONE:
        return CLI_TRACK_DONE;
    case HA_DRAIN_PARTIAL:
        return CLI_TRACK_PARTIAL;
    case HA_DRAIN_MOVING:
    case HA_DRAIN_SETTLING:
        track->seen = TRUE;
        return CLI_TRACK_RUNNING;
    case HA_DRAIN_NONE:
    case HA_DRAIN_RETURNING:
        return track->seen && !drain_moves_left(track, view) ? CLI_TRACK_CANCELLED : CLI_TRACK_RUNNING;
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
        return track->seen ? CLI_TRACK_CANCELLED : CLI_TRACK_RUNNING;
    if (track->standby || parked_left(track, view))
        return CLI_TRACK_RUNNING;
    if (all_arrived(track))
        return CLI_TRACK_DONE;
    return track->seen ? CLI_TRACK_PARTIAL : CLI_TRACK_RUNNING;
}

static CliTrackState judge_undrain(const CliTrack *track, const Hactl__View *view)
{
    gboolean open =
        track->drain != HA_DRAIN_NONE || track->standby || drain_moves_left(track, view) || parked_left(track, view);
    return open ? CLI_TRACK_RUNNING : CLI_TRACK_DONE;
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
        return CLI_TRACK_DONE;
    case CLI_MOVE_STAYS:
    case CLI_MOVE_GONE:
        return CLI_TRACK_FAILED;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_MOVING:
    case CLI_MOVE_RETRYING:
    case CLI_MOVE_DOWN:
    case CLI_MOVE_PARKED:
    case CLI_MOVE_STATES:
        return CLI_TRACK_RUNNING;
    }
    g_return_val_if_reached(CLI_TRACK_RUNNING);
}

static CliTrackState judge(CliTrack *track, const Hactl__View *view)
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
    }
    g_return_val_if_reached(CLI_TRACK_FAILED);
}

/* The work on it can be trusted to be over: nothing of it is left in the cluster's configuration. */
static gboolean is_final(const CliTrack *track, CliTrackState end, const Hactl__View *view)
{
    if (end != CLI_TRACK_DONE || track->copies)
        return FALSE;
    const Hactl__ViewVm *vm = track->kind == CLI_TRACK_MIGRATE ? cli_view_vm(view, track->subject) : NULL;
    return !vm || vm->move == HA_MOVE_NONE;
}

void cli_track_end(CliTrack *track, CliTrackState state, gint64 now_ms)
{
    track->state = state;
    track->ended_ms = now_ms;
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
        if (!move->detail)
            cli_track_set_text(&move->detail, "the VM was not migrated in time");
        if (!move->remedy)
            cli_track_set_text(&move->remedy, CLI_TRACK_REMEDY_AGAIN);
    }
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
        track->watched_ms = now_ms;
        track->candidate = CLI_TRACK_RUNNING;
    }
    track->updated_ms = now_ms;
    const Hactl__ViewNode *node = cli_view_node(view, track->subject);
    track->drain = node ? cli_view_drain(node) : HA_DRAIN_NONE;
    track->failing = node && node->grade == HA_GRADE_FAILING;
    track->standby = node && node->standby;
    cli_track_learn(track, view, now_ms);
    settle(track, judge(track, view), view, now_ms);
}
