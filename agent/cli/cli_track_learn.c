/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a track learns from a view: how each VM is, and what the events say of its move. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_format.h"
#include "agent/core/model/ha_block_words.h"

/* ---- one VM ---- */

static gboolean has_arrived(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!vm->node || vm->state == HA_VM_UNKNOWN || vm->state == HA_VM_ABSENT)
        return FALSE;
    switch (track->kind) {
    case CLI_TRACK_DRAIN:
        return !g_str_equal(vm->node, track->subject);
    case CLI_TRACK_RETURN:
        return g_str_equal(vm->node, track->subject);
    case CLI_TRACK_UNDRAIN:
        return FALSE;
    case CLI_TRACK_MIGRATE:
        return g_strcmp0(vm->node, move->from) != 0;
    }
    g_return_val_if_reached(FALSE);
}

/* A move that hactl ended itself looks like a failed one until its reason is known, and so does every failed one. */
static gboolean has_failed(const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    const char *error = vm->last_error ? vm->last_error : vm->failure;
    return !move->called_back && error && !g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX);
}

/* It rests where it was: does it wait, is it tried again, or does it stay? */
static CliMoveState classify_resting(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (vm->move == HA_MOVE_BLOCKED || vm->move == HA_MOVE_REVOKED)
        return has_failed(move, vm) ? CLI_MOVE_RETRYING : CLI_MOVE_WAITING;
    gboolean passing =
        vm->block == HA_BLOCK_UNKNOWN && vm->attempts > 0; /* Pacemaker cleans up, and it is tried again */
    /* hactld and libvirt report it, so it is unknown only to Pacemaker, which is still starting it */
    passing |= track->kind == CLI_TRACK_DRAIN && vm->block == HA_BLOCK_UNKNOWN && vm->state == HA_VM_RUNNING &&
               vm->wanted_running && vm->copies <= 1;
    if (vm->block != HA_BLOCK_NONE && !passing)
        return CLI_MOVE_STAYS;
    if (track->kind == CLI_TRACK_MIGRATE)
        return vm->move == HA_MOVE_NONE && (move->begun_ms || vm->attempts || move->called_back) ? CLI_MOVE_STAYS
                                                                                                 : CLI_MOVE_WAITING;
    if (vm->attempts > 0)
        return CLI_MOVE_RETRYING;
    /* A view names no blockers of a return: what the plan said holds. */
    return track->kind == CLI_TRACK_RETURN && move->state == CLI_MOVE_STAYS ? CLI_MOVE_STAYS : CLI_MOVE_WAITING;
}

/* Until its pin has gone a VM that has landed still shows that move; one that arrives on a node that is being drained
 * does not leave it yet. Neither is a move of this track's. */
static gboolean is_leaving(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!cli_view_moving(vm) || !vm->move_to)
        return FALSE;
    if (track->kind == CLI_TRACK_DRAIN && g_str_equal(vm->move_to, track->subject))
        return FALSE;
    return move->state != CLI_MOVE_LANDED || g_strcmp0(vm->move_to, move->to) != 0;
}

static gboolean awaits_slot(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    return (track->kind == CLI_TRACK_DRAIN || track->kind == CLI_TRACK_RETURN) && move->state == CLI_MOVE_WAITING &&
           vm->move == HA_MOVE_PINNED && (HaMoveMode)vm->move_mode == HA_MOVE_LIVE;
}

static CliMoveState classify(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!vm)
        return CLI_MOVE_GONE;
    if (track->kind == CLI_TRACK_DRAIN && g_strcmp0(vm->parked, track->subject) == 0)
        return vm->state == HA_VM_ABSENT ? CLI_MOVE_PARKED : CLI_MOVE_WAITING;
    if (is_leaving(track, move, vm))
        return awaits_slot(track, move, vm) ? CLI_MOVE_WAITING : CLI_MOVE_MOVING;
    if (has_arrived(track, move, vm))
        return CLI_MOVE_LANDED;
    if (vm->state == HA_VM_UNKNOWN)
        return move->state;
    if (vm->state == HA_VM_ABSENT)
        return vm->wanted_running ? CLI_MOVE_DOWN : CLI_MOVE_GONE;
    return classify_resting(track, move, vm);
}

static void take_progress(CliTrackMove *move, const Hactl__ViewVm *vm, gint64 now_ms)
{
    const Hactl__Migration *migration = vm->migration;
    move->mode = (HaMoveMode)vm->move_mode;
    if (move->begun_ms == 0) {
        move->begun_ms = now_ms;
        move->called_back = FALSE;
    }
    cli_track_set_text(&move->to, vm->move_to);
    if (!migration || migration->total_bytes == 0)
        return;
    guint64 done = migration->total_bytes - MIN(migration->remaining_bytes, migration->total_bytes);
    move->progress_permille = cli_format_share(done, migration->total_bytes);
    move->bandwidth_bytes_per_s = migration->bandwidth_bytes_per_s;
    move->dirty_bytes_per_s = migration->dirty_bytes_per_s;
}

/* Reason and remedy always change together: a remedy is that of the reason above it. */
static void take_reason(CliTrackMove *move, const Hactl__ViewVm *vm)
{
    const char *error = vm->last_error ? vm->last_error : vm->failure;
    if (move->called_back)
        return;
    gboolean passing = vm->block == HA_BLOCK_UNKNOWN; /* what Pacemaker still does after a failure hides its reason */
    if (error && (move->state == CLI_MOVE_RETRYING || passing)) {
        cli_track_set_text(&move->detail, error);
        cli_track_set_text(&move->remedy, CLI_TRACK_REMEDY_AGAIN);
    } else if (vm->block != HA_BLOCK_NONE && !move->planned) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words((HaBlock)vm->block, NULL, vm->name, vm->move_to, &remedy);
        g_autofree char *detail = error ? g_strdup_printf("%s: %s", text, error) : g_strdup(text);
        cli_track_set_text(&move->detail, detail);
        cli_track_set_text(&move->remedy, vm->way_out ? vm->way_out : remedy);
    } else if (vm->block == HA_BLOCK_NONE && (error || !move->detail)) {
        cli_track_set_text(&move->detail, error ? error : "the migration failed for an unknown reason");
        cli_track_set_text(&move->remedy, CLI_TRACK_REMEDY_AGAIN);
    }
}

static void take_details(CliTrackMove *move, const Hactl__ViewVm *vm, gint64 now_ms)
{
    if (vm && !move->from)
        move->from = g_strdup(vm->node);
    if (vm && vm->attempts > move->failures)
        move->failures = vm->attempts;
    switch (move->state) {
    case CLI_MOVE_MOVING:
        take_progress(move, vm, now_ms);
        break;
    case CLI_MOVE_LANDED:
        cli_track_set_text(&move->to, vm->node);
        cli_track_set_text(&move->detail, NULL);
        cli_track_set_text(&move->remedy, NULL);
        if (move->duration_ms < 0 && move->begun_ms > 0)
            move->duration_ms = now_ms - move->begun_ms;
        break;
    case CLI_MOVE_RETRYING:
    case CLI_MOVE_STAYS:
        move->retry_in_ms = vm ? vm->retry_in_ms : 0;
        move->begun_ms = 0;
        if (vm)
            take_reason(move, vm);
        break;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_DOWN:
    case CLI_MOVE_GONE:
    case CLI_MOVE_PARKED:
    case CLI_MOVE_STATES:
        break;
    }
}

static void update_move(CliTrack *track, CliTrackMove *move, const Hactl__View *view, gint64 now_ms)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, move->vm);
    CliMoveState old = move->state;
    move->state = classify(track, move, vm);
    gboolean failed = track->kind == CLI_TRACK_MIGRATE &&
                      (move->state == CLI_MOVE_RETRYING ||
                          (move->state == CLI_MOVE_STAYS && vm->block == HA_BLOCK_NONE)); /* the track's end says why */
    take_details(move, vm, now_ms);
    gboolean counted = move->state == CLI_MOVE_RETRYING && move->failures > move->failures_told;
    if ((move->state != old || counted) && !failed)
        cli_track_tell_move(track, move);
}

/* ---- events ---- */

static void learn_landed(CliTrack *track, const Hactl__Note *note)
{
    CliTrackMove *move = cli_track_find_move(track, note->vm);
    if (move && move->duration_ms < 0)
        move->duration_ms = (gint64)note->value;
}

/* @note->text: why; without one somebody asked for it, and the end of the track says who. */
static void learn_called_back(CliTrack *track, const Hactl__Note *note)
{
    CliTrackMove *move = cli_track_find_move(track, note->vm);
    if (!move)
        return;
    move->called_back = TRUE;
    move->begun_ms = track->kind == CLI_TRACK_MIGRATE ? move->begun_ms : 0;
    g_autofree char *detail = note->text ? g_strdup_printf("the migration was canceled: %s", note->text) : NULL;
    cli_track_set_text(&move->detail, detail ? detail : "the migration was canceled");
    cli_track_set_text(&move->remedy,
        track->kind == CLI_TRACK_MIGRATE ? "run the command again later ('hactl events' has the details)" : NULL);
    if (track->kind != CLI_TRACK_MIGRATE)
        cli_track_tell_called_back(track, note);
}

static void learn_note(CliTrack *track, const Hactl__Note *note)
{
    gboolean back = note->kind == HA_NOTE_DRAIN_CANCELLED || note->kind == HA_NOTE_RETURN_BEGUN;
    if (note->kind == HA_NOTE_MOVE_LANDED && note->transfer && note->transfer->old_images &&
        cli_track_find_move(track, note->vm))
        cli_track_tell(track, CLI_PLAIN, TRUE,
            g_strdup_printf("%s: the old disk images are kept on %s as %s; remove them when you no longer need them",
                note->vm, note->from ? note->from : "the source host", note->transfer->old_images));
    if (note->kind == HA_NOTE_MOVE_LANDED)
        learn_landed(track, note);
    else if (note->kind == HA_NOTE_MOVE_CANCELLED)
        learn_called_back(track, note);
    else if (back && track->kind == CLI_TRACK_DRAIN && g_strcmp0(note->node, track->subject) == 0)
        cli_track_set_text(&track->cancelled_by, note->text);
}

/* The leader measured from the pin to the landing: better than what a watcher sees. */
static void learn_notes(CliTrack *track, const Hactl__View *view)
{
    guint64 newest = track->last_note;
    for (gsize i = 0; i < view->n_notes; i++) {
        const Hactl__Note *note = view->notes[i];
        if (track->note_seen && note->id > track->last_note)
            learn_note(track, note);
        newest = MAX(newest, note->id);
    }
    track->last_note = newest;
    track->note_seen = TRUE;
}

void cli_track_rejoin(CliTrack *track, Hactl__Note *const *notes, gsize n, gint64 since_s)
{
    for (gsize i = 0; i < n; i++) {
        const Hactl__Note *note = notes[i];
        gboolean ours = note->kind == HA_NOTE_MOVE_LANDED && note->time_s >= since_s &&
                        note->reason == HA_REASON_DRAIN && g_strcmp0(note->from, track->subject) == 0;
        if (!ours || cli_track_find_move(track, note->vm))
            continue;
        CliTrackMove *move = cli_track_add_move(track, note->vm, note->from, note->to);
        move->state = CLI_MOVE_LANDED;
        move->duration_ms = (gint64)note->value;
    }
}

/* ---- a view ---- */

/* VMs that the plan did not know: started or migrated there since, or a rejoin without a plan. */
static void adopt_vms(CliTrack *track, const Hactl__View *view)
{
    if (track->kind != CLI_TRACK_DRAIN)
        return;
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        gboolean there = vm->state != HA_VM_ABSENT && g_strcmp0(vm->node, track->subject) == 0;
        gboolean leaving =
            cli_view_moving(vm) && vm->move_reason == HA_REASON_DRAIN && g_strcmp0(vm->move_from, track->subject) == 0;
        if ((there || leaving) && !cli_track_find_move(track, vm->name))
            cli_track_add_move(track, vm->name, track->subject, vm->move_to);
    }
}

void cli_track_learn(CliTrack *track, const Hactl__View *view, gint64 now_ms)
{
    learn_notes(track, view);
    adopt_vms(track, view);
    for (guint i = 0; i < track->moves->len; i++)
        update_move(track, track->moves->pdata[i], view, now_ms);
}
