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
    g_autofree char *time = move->duration_ms >= 0 ? cli_format_duration(move->duration_ms) : NULL;
    cli_track_tell(track, CLI_GOOD, TRUE,
        g_strdup_printf("%s %s %s%s%s (%u of %u)", move->vm,
            move->mode == HA_MOVE_RESTART ? "restarted on" : "migrated to", or_unknown(move->to), time ? " in " : "",
            time ? time : "", cli_track_count(track, CLI_MOVE_LANDED), track->moves->len));
}

static void tell_retrying(CliTrack *track, CliTrackMove *move)
{
    if (move->failures_told == move->failures) /* it is not counted yet, or was told */
        return;
    move->failures_told = move->failures;
    gboolean lost = move->detail && strstr(move->detail, HA_NOTE_NOWHERE);
    g_autofree char *delay = cli_format_duration(move->retry_in_ms);
    cli_track_tell(track, CLI_WARN, TRUE,
        g_strdup_printf("%s: migration to %s failed%s: %s%s%s", move->vm, or_unknown(move->to),
            lost ? "" : " (the VM is still running on the source host)",
            move->detail ? move->detail : "no reason given", move->retry_in_ms > 0 ? "; retrying in " : "",
            move->retry_in_ms > 0 ? delay : ""));
}

void cli_track_tell_move(CliTrack *track, CliTrackMove *move)
{
    switch (move->state) {
    case CLI_MOVE_MOVING:
        cli_track_tell(track, CLI_PLAIN, FALSE,
            g_strdup_printf("%s is migrating from %s to %s (%s)", move->vm, or_unknown(move->from),
                or_unknown(move->to), ha_move_mode_word(move->mode)));
        break;
    case CLI_MOVE_LANDED:
        tell_landed(track, move);
        break;
    case CLI_MOVE_RETRYING:
        tell_retrying(track, move);
        break;
    case CLI_MOVE_STAYS:
        if (!move->told)
            cli_track_tell(track, CLI_WARN, TRUE,
                g_strdup_printf("%s cannot be migrated: %s%s%s", move->vm, or_unknown(move->detail),
                    move->remedy ? "; " : "", move->remedy ? move->remedy : ""));
        move->told = TRUE;
        break;
    case CLI_MOVE_DOWN:
        cli_track_tell(
            track, CLI_BAD, TRUE, g_strdup_printf("%s is not running: Pacemaker is recovering it", move->vm));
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

void cli_track_tell_called_back(CliTrack *track, const Hactl__Note *note)
{
    cli_track_tell(track, CLI_PLAIN, TRUE,
        g_strdup_printf("%s: migration to %s was canceled (the VM is still running on the source host)%s%s", note->vm,
            or_unknown(note->to), note->text ? ": " : "", note->text ? note->text : ""));
}
