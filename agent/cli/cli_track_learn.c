/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a track learns from a view: how each VM is. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_format.h"
#include "agent/core/ground/ha_ground_busy.h"
#include "agent/core/util/ha_block_words.h"

/* ---- one VM ---- */

/* The leader does not repeat such a move if it fails. */
static gboolean is_tried_once(const CliTrack *track)
{
    return track->kind == CLI_TRACK_MIGRATE || track->kind == CLI_TRACK_BALANCE;
}

static gboolean has_arrived(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!vm->node || vm->state == HA_VM_UNKNOWN || vm->state == HA_VM_ABSENT)
        return FALSE;
    switch (track->kind) {
    case CLI_TRACK_DRAIN:
        return !g_str_equal(vm->node, track->subject) && g_strcmp0(vm->node, move->from) != 0;
    case CLI_TRACK_RETURN:
        return g_str_equal(vm->node, track->subject);
    case CLI_TRACK_UNDRAIN:
        return FALSE;
    case CLI_TRACK_MIGRATE:
    case CLI_TRACK_BALANCE:
        return g_strcmp0(vm->node, move->from) != 0;
    }
    g_return_val_if_reached(FALSE);
}

/* A move that hactl ended itself looks like a failed one until its reason is known, and so does every failed one. */
static gboolean has_failed(const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    const char *error = vm->last_error ? vm->last_error : vm->failure;
    return !move->called_back && error && !g_str_has_prefix(error, HA_MOVE_CANCELLED_PREFIX) &&
           !g_str_has_prefix(error, HA_GROUND_BUSY_REASON);
}

/* It rests where it was: does it wait, is it tried again, or does it stay? */
static CliMoveState classify_resting(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    gboolean ending = vm->move == HA_MOVE_BLOCKED || vm->move == HA_MOVE_REVOKED;
    if (track->kind == CLI_TRACK_BALANCE)
        return (ending ? has_failed(move, vm) : move->tried) ? CLI_MOVE_STAYS : CLI_MOVE_WAITING;
    if (ending)
        return has_failed(move, vm) ? CLI_MOVE_RETRYING : CLI_MOVE_WAITING;
    gboolean passing =
        vm->block == HA_BLOCK_UNKNOWN && vm->attempts > 0; /* Pacemaker cleans up, and it is tried again */
    /* hactld and libvirt report it, so it is unknown only to Pacemaker, which is still starting it */
    passing |= track->kind == CLI_TRACK_DRAIN && vm->block == HA_BLOCK_UNKNOWN && vm->state == HA_VM_RUNNING &&
               vm->wanted_running && vm->copies <= 1;
    passing |= track->kind == CLI_TRACK_DRAIN && (vm->off_since_s || !vm->wanted_running); /* it waits for the stop */
    if (vm->block != HA_BLOCK_NONE && !passing)
        return CLI_MOVE_STAYS;
    if (track->kind == CLI_TRACK_MIGRATE)
        return vm->move == HA_MOVE_NONE && (move->tried || vm->attempts) ? CLI_MOVE_STAYS : CLI_MOVE_WAITING;
    if (vm->attempts > 0)
        return CLI_MOVE_RETRYING;
    /* A view names no blockers of a return: what the plan said holds. */
    return track->kind == CLI_TRACK_RETURN && move->state == CLI_MOVE_STAYS ? CLI_MOVE_STAYS : CLI_MOVE_WAITING;
}

/* A move that has landed on the source, or that leads away from the track's goal, is not the track's. */
static gboolean is_leaving(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!cli_view_moving(vm) || !vm->move_to || g_strcmp0(vm->move_to, move->from) == 0)
        return FALSE;
    gboolean to_subject = g_str_equal(vm->move_to, track->subject);
    return track->kind == CLI_TRACK_DRAIN ? !to_subject : track->kind != CLI_TRACK_RETURN || to_subject;
}

static gboolean awaits_slot(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    return !is_tried_once(track) && move->state == CLI_MOVE_WAITING && vm->move == HA_MOVE_PINNED &&
           (HaMoveMode)vm->move_mode == HA_MOVE_LIVE;
}

static CliMoveState classify(const CliTrack *track, const CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (!vm)
        return CLI_MOVE_GONE;
    /* With a target, the drain has shut it down only to start it there. */
    if (track->kind == CLI_TRACK_DRAIN && g_strcmp0(vm->parked, track->subject) == 0)
        return vm->state == HA_VM_ABSENT && !vm->move_to ? CLI_MOVE_PARKED : CLI_MOVE_WAITING;
    if (is_leaving(track, move, vm))
        return awaits_slot(track, move, vm) ? CLI_MOVE_WAITING : CLI_MOVE_MOVING;
    if (has_arrived(track, move, vm))
        return CLI_MOVE_LANDED;
    gboolean restarts = vm->move_mode == HA_MOVE_RESTART && vm->move_to && vm->wanted_running;
    if (vm->state == HA_VM_UNKNOWN || (vm->state == HA_VM_ABSENT && restarts))
        return move->state;
    if (vm->state == HA_VM_ABSENT && vm->restarting)
        return CLI_MOVE_DOWN;
    if (vm->state == HA_VM_ABSENT && vm->wanted_running) /* a stop is written only when the guest has shut down */
        return vm->off_since_s ? move->state : CLI_MOVE_DOWN;
    if (vm->state == HA_VM_ABSENT)
        return CLI_MOVE_GONE;
    return classify_resting(track, move, vm);
}

static void take_progress(CliTrackMove *move, const Hactl__ViewVm *vm, gint64 now_ms)
{
    const Hactl__Migration *migration = vm->migration;
    move->mode = (HaMoveMode)vm->move_mode;
    if (move->begun_ms == 0) {
        move->begun_ms = now_ms;
        move->tried = TRUE;
        move->called_back = FALSE;
    }
    cli_track_set_text(&move->to, vm->move_to);
    if (!migration || migration->total_bytes == 0)
        return;
    move->begun_ms = CLAMP(now_ms - migration->elapsed_ms, 1, move->begun_ms); /* it may be older than the command */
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

static void take_arrival(CliTrackMove *move, const Hactl__ViewVm *vm)
{
    move->arrival = cli_track_arrival(move, vm->node);
    gboolean by_move = g_strcmp0(move->evidence.target, vm->node) == 0 &&
                       (move->arrival == CLI_ARRIVAL_MIGRATED || move->evidence.mode == HA_MOVE_RESTART);
    cli_track_set_text(&move->to, vm->node);
    cli_track_set_text(&move->detail, NULL);
    cli_track_set_text(&move->remedy, NULL);
    if (move->duration_ms < 0 && move->begun_ms > 0 && by_move)
        move->duration_ms = move->evidence.arrived_ms - move->begun_ms;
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
        take_arrival(move, vm);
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

/* What happens to a VM after its arrival is not the track's business, unless it fails or is back on the drained host.
 */
static gboolean remains_landed(const CliTrack *track, const Hactl__ViewVm *vm)
{
    if (!vm || vm->state == HA_VM_ABSENT)
        return !vm || !vm->wanted_running || vm->move_to;
    return track->kind != CLI_TRACK_DRAIN || vm->state == HA_VM_UNKNOWN || g_strcmp0(vm->node, track->subject) != 0;
}

static void leave_landed(CliTrackMove *move, const Hactl__ViewVm *vm)
{
    cli_track_forget_evidence(move);
    move->evidence.doubtful = vm->state == HA_VM_ABSENT;
    move->duration_ms = -1;
    move->begun_ms = 0;
}

/* The leader's event can tell a migration from a restart where the views cannot. */
static gboolean awaits_event(CliTrackMove *move, const Hactl__ViewVm *vm, gint64 now_ms)
{
    if (!move->evidence.arrived_ms)
        move->evidence.arrived_ms = now_ms;
    return cli_track_arrival(move, vm->node) == CLI_ARRIVAL_UNKNOWN &&
           now_ms - move->evidence.arrived_ms < CLI_TRACK_EVENT_MS;
}

/* The VM may have left its target before any view showed it there. */
static void take_short_stay(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (move->state == CLI_MOVE_LANDED)
        return;
    move->state = CLI_MOVE_LANDED;
    move->arrival = cli_track_arrival(move, move->to);
    cli_track_tell_move(track, move, vm);
}

static void update_move(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm, gint64 now_ms)
{
    CliMoveState old = move->state;
    if (move->moves_on) {
        take_short_stay(track, move, vm);
        return;
    }
    if (vm && vm->move_contested && track->kind != CLI_TRACK_DRAIN && g_strcmp0(vm->move_to, move->from) != 0)
        move->contested_ms = now_ms;
    if (old == CLI_MOVE_LANDED && remains_landed(track, vm)) {
        if (move->arrival == CLI_ARRIVAL_UNKNOWN && (move->arrival = cli_track_arrival(move, move->to)))
            cli_track_tell_move(track, move, vm);
        return;
    }
    if (old == CLI_MOVE_LANDED)
        leave_landed(move, vm);
    CliMoveState state = classify(track, move, vm);
    if (state == CLI_MOVE_LANDED && awaits_event(move, vm, now_ms)) {
        move->state = CLI_MOVE_MOVING;
        return;
    }
    move->state = state;
    gboolean failed = track->kind == CLI_TRACK_MIGRATE &&
                      (move->state == CLI_MOVE_RETRYING ||
                          (move->state == CLI_MOVE_STAYS && vm->block == HA_BLOCK_NONE)); /* the track's end says why */
    if (state != CLI_MOVE_MOVING || is_leaving(track, move, vm))
        take_details(move, vm, now_ms);
    gboolean counted = move->state == CLI_MOVE_RETRYING && move->failures > move->failures_told;
    /* The event with the reason follows the end of the move. If none comes, the result still lists the VM. */
    gboolean dropped = track->kind == CLI_TRACK_BALANCE && move->state == CLI_MOVE_STAYS;
    if (dropped ? move->end_heard : (move->state != old || counted) && !failed)
        cli_track_tell_move(track, move, vm);
}

/* ---- a view ---- */

static gboolean belongs(const CliTrack *track, const Hactl__ViewVm *vm)
{
    gboolean there = vm->state != HA_VM_ABSENT && g_strcmp0(vm->node, track->subject) == 0;
    gboolean coming = cli_view_moving(vm) && g_strcmp0(vm->move_to, track->subject) == 0;
    switch (track->kind) {
    case CLI_TRACK_DRAIN:
        return there || coming ||
               (cli_view_moving(vm) && vm->move_reason == HA_REASON_DRAIN &&
                   g_strcmp0(vm->move_from, track->subject) == 0);
    case CLI_TRACK_RETURN:
        return track->drain == HA_DRAIN_RETURNING && vm->node && !there && vm->wanted_running &&
               g_strcmp0(vm->home, track->subject) == 0;
    case CLI_TRACK_BALANCE:
        return cli_view_moving(vm) && vm->move_reason == HA_REASON_BALANCE &&
               g_strcmp0(vm->move_from, vm->move_to) != 0;
    case CLI_TRACK_UNDRAIN:
    case CLI_TRACK_MIGRATE:
        return FALSE;
    }
    g_return_val_if_reached(FALSE);
}

/* VMs that the plan did not know: started or migrated there since, busy with an earlier move, or a rejoin without a
 * plan. */
static void adopt_vms(CliTrack *track, const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        const char *from = track->kind == CLI_TRACK_DRAIN     ? track->subject
                           : track->kind == CLI_TRACK_BALANCE ? vm->move_from
                                                              : vm->node;
        if (belongs(track, vm) && !cli_track_find_move(track, vm->name))
            cli_track_add_move(track, vm->name, from, g_strcmp0(vm->move_to, from) != 0 ? vm->move_to : NULL);
    }
}

/* A VM that has not been on the drained host yet. Returns: FALSE if it is no longer on its way there either. */
static gboolean await_incoming(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm)
{
    gboolean migrating = vm && g_strcmp0(vm->move_to, move->from) == 0, starting = vm && vm->unsettled && !vm->node;
    if (!migrating && !starting) {
        cli_track_tell(track, CLI_PLAIN, TRUE,
            g_strdup_printf("%s is not on %s, and does not have to be migrated", move->vm, move->from));
        return FALSE;
    }
    if (migrating && !move->told)
        cli_track_tell(track, CLI_PLAIN, TRUE,
            g_strdup_printf("%s is on its way to %s; the drain waits until it has arrived, or its move is canceled",
                move->vm, move->from));
    move->told |= migrating;
    return TRUE;
}

void cli_track_before(CliTrack *track, const Hactl__View *view)
{
    for (guint i = 0; i < track->moves->len; i++) {
        CliTrackMove *move = track->moves->pdata[i];
        const Hactl__ViewVm *vm = cli_view_vm(view, move->vm);
        move->was_there |= vm && g_strcmp0(vm->node, move->from) == 0;
    }
    cli_track_learn_notes(track, view);
}

void cli_track_learn(CliTrack *track, const Hactl__View *view, gint64 now_ms)
{
    adopt_vms(track, view);
    cli_track_learn_notes(track, view);
    for (guint i = 0; i < track->moves->len;) {
        CliTrackMove *move = track->moves->pdata[i];
        const Hactl__ViewVm *vm = cli_view_vm(view, move->vm);
        gboolean was_there = move->was_there;
        if (track->kind == CLI_TRACK_RETURN && vm && vm->node && !g_str_equal(vm->node, track->subject) &&
            move->state != CLI_MOVE_LANDED)
            cli_track_set_text(&move->from, vm->node);
        if (vm && move->state != CLI_MOVE_LANDED)
            cli_track_observe(move, view, vm, now_ms);
        if (!move->was_there && !await_incoming(track, move, vm)) {
            g_ptr_array_remove_index(track->moves, i);
            continue;
        }
        if (move->was_there && !was_there)
            move->told = move->planned;
        if (move->was_there)
            update_move(track, move, vm, now_ms);
        i++;
    }
}
