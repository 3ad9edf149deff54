/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How a VM has reached another host. A view only says where it runs, so the evidence is collected on the way. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_view.h"

/* During a switchover, the source can report that the VM has left before the target reports that it has come. */
#define SWITCHOVER_MS 1000

void cli_track_forget_evidence(CliTrackMove *move)
{
    g_free(move->evidence.target);
    g_free(move->evidence.confirmed);
    move->evidence = (CliEvidence){0};
}

static void observe_absence(CliEvidence *evidence, const Hactl__ViewVm *vm, gint64 now_ms)
{
    if (!evidence->absent_ms)
        evidence->absent_ms = now_ms;
    gboolean lasts = now_ms - evidence->absent_ms >= SWITCHOVER_MS;
    evidence->doubtful |= lasts || !evidence->copied || !cli_view_moving(vm);
    evidence->stopped |= !vm->wanted_running || (lasts && !vm->move_to);
}

void cli_track_observe(CliTrackMove *move, const Hactl__View *view, const Hactl__ViewVm *vm, gint64 now_ms)
{
    CliEvidence *evidence = &move->evidence;
    const Hactl__ViewNode *source = cli_view_node(view, move->from);
    gboolean on_source = vm->node && g_strcmp0(vm->node, move->from) == 0;
    if (on_source && vm->state != HA_VM_UNKNOWN) {
        evidence->doubtful = evidence->stopped = evidence->orphaned = evidence->recovered = evidence->lost = FALSE;
        evidence->arrived_ms = 0;
        if (!vm->move_to)
            cli_track_forget_evidence(move);
    }
    if (vm->move_to && g_strcmp0(vm->move_to, move->from) != 0) {
        cli_track_set_text(&evidence->target, vm->move_to);
        evidence->mode = (HaMoveMode)vm->move_mode;
        move->was_there |= g_strcmp0(vm->move_from, move->from) == 0;
    }
    move->was_there |= on_source;
    evidence->copied |= vm->state == HA_VM_MIGRATING;
    evidence->orphaned |= !source || source->state != HA_NODE_ONLINE;
    evidence->doubtful |= vm->state == HA_VM_UNKNOWN || evidence->orphaned;
    if (vm->state == HA_VM_ABSENT)
        observe_absence(evidence, vm, now_ms);
    else
        evidence->absent_ms = 0;
}

void cli_track_observe_note(CliTrackMove *move, const Hactl__Note *note)
{
    CliEvidence *evidence = &move->evidence;
    evidence->recovered |= note->kind == HA_NOTE_VM_RECOVERED;
    evidence->lost |= note->kind == HA_NOTE_MOVE_LOST;
    if (note->kind != HA_NOTE_MOVE_LANDED || g_strcmp0(note->from, move->from) != 0)
        return;
    move->was_there = TRUE;
    if (note->text) /* the leader has found it there, without seeing the move succeed */
        return;
    cli_track_set_text(&evidence->confirmed, note->to);
    if (note->has_mode) /* older leaders do not send it */
        evidence->mode = (HaMoveMode)note->mode;
}

CliArrival cli_track_arrival(const CliTrackMove *move, const char *node)
{
    const CliEvidence *evidence = &move->evidence;
    gboolean confirmed = g_strcmp0(evidence->confirmed, node) == 0, aimed = g_strcmp0(evidence->target, node) == 0;
    if (evidence->stopped || ((confirmed || aimed) && evidence->mode == HA_MOVE_RESTART))
        return CLI_ARRIVAL_RESTARTED;
    if (confirmed)
        return evidence->orphaned && !evidence->copied ? CLI_ARRIVAL_UNKNOWN : CLI_ARRIVAL_MIGRATED;
    if (evidence->recovered && (!aimed || evidence->lost))
        return CLI_ARRIVAL_RESTARTED;
    return aimed && !evidence->doubtful ? CLI_ARRIVAL_MIGRATED : CLI_ARRIVAL_UNKNOWN;
}

guint cli_track_arrivals(const CliTrack *track, CliArrival arrival)
{
    guint n = 0;
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        n += move->state == CLI_MOVE_LANDED && move->arrival == arrival;
    }
    return n;
}
