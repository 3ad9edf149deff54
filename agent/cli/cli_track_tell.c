/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is told of a track as it goes on. */
#include "agent/cli/cli_track_private.h"
#include "agent/cli/cli_format.h"

void cli_track_tell(CliTrack *track, CliColour colour, gboolean lasting, char *text)
{
    CliNews *news = g_new0(CliNews, 1);
    news->text = text;
    news->colour = colour;
    news->lasting = lasting;
    g_ptr_array_add(track->news, news);
}

static const char *or_unknown(const char *text)
{
    return text ? text : "?";
}

static void tell_landed(CliTrack *track, const CliTrackMove *move)
{
    static const char *const verbs[] = {[CLI_ARRIVAL_UNKNOWN] = "now runs on",
        [CLI_ARRIVAL_MIGRATED] = "migrated to",
        [CLI_ARRIVAL_RESTARTED] = "restarted on"};
    gboolean as_planned =
        move->arrival == (move->mode == HA_MOVE_RESTART ? CLI_ARRIVAL_RESTARTED : CLI_ARRIVAL_MIGRATED);
    g_autofree char *time = as_planned && move->duration_ms >= 0 ? cli_format_duration(move->duration_ms) : NULL;
    cli_track_tell(track, as_planned ? CLI_GOOD : CLI_WARN, TRUE,
        g_strdup_printf("%s %s %s%s%s (%u of %u)", move->vm, verbs[move->arrival], or_unknown(move->to),
            time ? " in " : "", time ? time : "", cli_track_count(track, CLI_MOVE_LANDED), track->moves->len));
}

/* @vm, @reason: nullable. The resource agent's reasons say by themselves where the VM is. */
static const char *still_running(const Hactl__ViewVm *vm, const char *source, const char *reason)
{
    static const char remark[] = " (" HA_WORDING_ON_SOURCE ")";
    if (ha_wording_locates_vm(reason))
        return "";
    gboolean runs = vm && (vm->state == HA_VM_RUNNING || vm->state == HA_VM_MIGRATING) && vm->wanted_running &&
                    (!source || g_strcmp0(vm->node, source) == 0);
    return runs ? remark : "";
}

static void tell_retrying(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm)
{
    if (move->failures_told == move->failures) /* it is not counted yet, or was told */
        return;
    move->failures_told = move->failures;
    g_autofree char *delay = cli_format_duration(move->retry_in_ms);
    cli_track_tell(track, CLI_WARN, TRUE,
        g_strdup_printf("%s: %s to %s failed%s: %s%s%s", move->vm, ha_note_move_noun(move->mode), or_unknown(move->to),
            still_running(vm, move->from, move->detail), move->detail ? move->detail : "no reason given",
            move->retry_in_ms > 0 ? "; retrying in " : "", move->retry_in_ms > 0 ? delay : ""));
}

void cli_track_tell_move(CliTrack *track, CliTrackMove *move, const Hactl__ViewVm *vm)
{
    switch (move->state) {
    case CLI_MOVE_MOVING:
        cli_track_tell(track, CLI_PLAIN, FALSE,
            g_strdup_printf("%s is %s from %s to %s (%s)", move->vm,
                move->mode == HA_MOVE_RESTART ? "moving" : "migrating", or_unknown(move->from), or_unknown(move->to),
                ha_move_mode_word(move->mode)));
        break;
    case CLI_MOVE_LANDED:
        tell_landed(track, move);
        break;
    case CLI_MOVE_RETRYING:
        tell_retrying(track, move, vm);
        break;
    case CLI_MOVE_STAYS:
        if (!move->told)
            cli_track_tell(track, CLI_WARN, TRUE,
                g_strdup_printf("%s cannot be migrated: %s%s%s", move->vm, or_unknown(move->detail),
                    move->remedy ? "; " : "", move->remedy ? move->remedy : ""));
        move->told = TRUE;
        break;
    case CLI_MOVE_DOWN:
        if (vm && (vm->restarting || (move->mode == HA_MOVE_RESTART && move->to && !vm->failure && !vm->attempts)))
            cli_track_tell(track, CLI_PLAIN, TRUE, g_strdup_printf("%s is being restarted", move->vm));
        else
            cli_track_tell(
                track, CLI_BAD, TRUE, g_strdup_printf("%s is not running; run 'hactl events' to see why", move->vm));
        break;
    case CLI_MOVE_GONE:
        cli_track_tell(track, CLI_PLAIN, TRUE, g_strdup_printf("%s was stopped or removed in the meantime", move->vm));
        break;
    case CLI_MOVE_PARKED:
        cli_track_tell(track, CLI_GOOD, TRUE,
            g_strdup_printf("%s was shut down; 'hactl undrain %s' starts it again", move->vm, track->subject));
        break;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_STATES:
        break;
    }
}

void cli_track_tell_called_back(CliTrack *track, const Hactl__Note *note, const Hactl__ViewVm *vm)
{
    const char *reason = ha_note_cancel_reason(&(HaNote){.text = note->text});
    cli_track_tell(track, CLI_PLAIN, TRUE,
        g_strdup_printf("%s: %s to %s was canceled%s%s%s", note->vm, ha_note_move_noun((HaMoveMode)note->mode),
            or_unknown(note->to), still_running(vm, note->from, reason), reason ? ": " : "", reason ? reason : ""));
}
