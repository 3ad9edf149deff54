/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a track learns from the leader's events. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/wire/wire_note.h"

/* A drain has reached its goal wherever else the VM goes. */
static void learn_moves_on(const CliTrack *track, CliTrackMove *move, const Hactl__Note *note)
{
    move->contested_ms = 0;
    if (!note->moves_on || track->kind == CLI_TRACK_DRAIN || g_strcmp0(note->to, move->from) == 0 ||
        (track->kind == CLI_TRACK_RETURN && g_strcmp0(note->to, track->subject) != 0))
        return;
    g_autoptr(HaNote) event = wire_record_read(&wire_note, note);
    g_autofree char *detail = ha_note_moves_on_text(event);
    g_autofree char *removal = note->constraint ? ha_bar_removal(&(HaConfigVm){.name = move->vm},
                                                      &(HaConfigTie){.constraint = note->constraint})
                                                : NULL;
    g_autofree char *remedy =
        removal ? g_strdup_printf("run %s to remove the constraint, then run the command again", removal) : NULL;
    move->moves_on = TRUE;
    cli_track_set_text(&move->to, note->to);
    cli_track_set_text(&move->detail, detail);
    cli_track_set_text(&move->remedy, remedy ? remedy : CLI_TRACK_REMEDY_AGAIN);
}

/* The leader measured from the pin to the landing: better than what a watcher sees. */
static void learn_landed(CliTrack *track, CliTrackMove *move, const Hactl__Note *note)
{
    if (note->transfer && note->transfer->old_images)
        cli_track_tell(track, CLI_PLAIN, TRUE,
            g_strdup_printf("%s: the old disk images are kept on %s as %s; remove them when you no longer need them",
                note->vm, note->from ? note->from : "the source host", note->transfer->old_images));
    if (move->duration_ms < 0 && g_strcmp0(note->to, move->from) != 0)
        move->duration_ms = (gint64)note->value;
    learn_moves_on(track, move, note);
}

/* @note->text: why; without one somebody asked for it, and the end of the track says who. */
static void learn_called_back(CliTrack *track, CliTrackMove *move, const Hactl__Note *note, const Hactl__View *view)
{
    gboolean once = track->kind == CLI_TRACK_MIGRATE || track->kind == CLI_TRACK_BALANCE;
    move->called_back = move->tried = move->end_heard = TRUE;
    move->begun_ms = track->kind == CLI_TRACK_MIGRATE ? move->begun_ms : 0;
    const char *reason = ha_note_cancel_reason(&(HaNote){.text = note->text});
    g_autofree char *detail = reason ? g_strdup_printf("the migration was canceled: %s", reason) : NULL;
    cli_track_set_text(&move->detail, detail ? detail : "the migration was canceled");
    cli_track_set_text(&move->remedy, once ? "run the command again later ('hactl events' has the details)" : NULL);
    if (!once)
        cli_track_tell_called_back(track, note, cli_view_vm(view, note->vm));
}

/* A move can fail between two views. */
static void learn_failed(CliTrackMove *move, const Hactl__Note *note)
{
    move->tried = move->end_heard = TRUE;
    if (!note->text)
        return;
    cli_track_set_text(&move->detail, note->text);
    cli_track_set_text(&move->remedy, CLI_TRACK_REMEDY_AGAIN);
}

static void learn_of_vm(CliTrack *track, CliTrackMove *move, const Hactl__Note *note, const Hactl__View *view)
{
    cli_track_observe_note(move, note);
    if (note->kind == HA_NOTE_MOVE_LANDED)
        learn_landed(track, move, note);
    else if (move->state == CLI_MOVE_LANDED)
        return;
    else if (note->kind == HA_NOTE_MOVE_CANCELLED)
        learn_called_back(track, move, note, view);
    else if (((note->kind == HA_NOTE_MOVE_FAILED || note->kind == HA_NOTE_MOVE_LOST) &&
                 (track->kind == CLI_TRACK_MIGRATE || track->kind == CLI_TRACK_BALANCE)) ||
             (note->kind == HA_NOTE_BALANCE && track->kind == CLI_TRACK_BALANCE)) /* the leader has dropped the move */
        learn_failed(move, note);
}

/* Each of these requests for a host replaces the other two. */
static void learn_of_host(CliTrack *track, const Hactl__Note *note)
{
    static const HaNoteKind begins[] = {[CLI_TRACK_DRAIN] = HA_NOTE_DRAIN_BEGUN,
        [CLI_TRACK_RETURN] = HA_NOTE_RETURN_BEGUN,
        [CLI_TRACK_UNDRAIN] = HA_NOTE_DRAIN_CANCELLED};
    if (track->kind >= G_N_ELEMENTS(begins) ||
        (note->kind != HA_NOTE_DRAIN_BEGUN && note->kind != HA_NOTE_RETURN_BEGUN &&
            note->kind != HA_NOTE_DRAIN_CANCELLED))
        return;
    const char *by = note->text ? note->text : "another command";
    cli_track_set_text(&track->cancelled_by, note->kind == begins[track->kind] ? NULL : by);
}

static void learn_note(CliTrack *track, const Hactl__Note *note, const Hactl__View *view)
{
    CliTrackMove *move = note->vm ? cli_track_find_move(track, note->vm) : NULL;
    if (move)
        learn_of_vm(track, move, note, view);
    else if (note->kind == HA_NOTE_BALANCE && !track->expected)
        track->expected = (guint)note->value;
    else if (g_strcmp0(note->node, track->subject) == 0)
        learn_of_host(track, note);
}

void cli_track_learn_notes(CliTrack *track, const Hactl__View *view)
{
    guint64 newest = track->last_note;
    for (gsize i = 0; i < view->n_notes; i++) {
        const Hactl__Note *note = view->notes[i];
        if (track->note_seen && note->id > track->last_note)
            learn_note(track, note, view);
        newest = MAX(newest, note->id);
    }
    track->last_note = newest;
    track->note_seen = TRUE;
}

void cli_track_rejoin(CliTrack *track, Hactl__Note *const *notes, gsize n, gint64 since_s)
{
    for (gsize i = 0; i < n; i++) {
        const Hactl__Note *note = notes[i];
        if (note->kind != HA_NOTE_MOVE_LANDED || note->time_s < since_s || note->reason != HA_REASON_DRAIN ||
            g_strcmp0(note->from, track->subject) != 0)
            continue;
        CliTrackMove *move = cli_track_find_move(track, note->vm);
        gboolean planned = move && move->state != CLI_MOVE_LANDED; /* then its arrival is news */
        if (!move)
            move = cli_track_add_move(track, note->vm, note->from, NULL);
        cli_track_observe_note(move, note);
        move->duration_ms = (gint64)note->value;
        if (planned)
            continue;
        cli_track_set_text(&move->to, note->to);
        move->state = CLI_MOVE_LANDED;
        move->arrival = cli_track_arrival(move, note->to);
    }
}
