/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_track.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"

const char *cli_track_state_word(CliTrackState state)
{
    static const char *const words[CLI_TRACK_STATES] = {
        [CLI_TRACK_RUNNING] = "running",
        [CLI_TRACK_DONE] = "done",
        [CLI_TRACK_PARTIAL] = "partial",
        [CLI_TRACK_FAILED] = "failed",
        [CLI_TRACK_CANCELLED] = "cancelled",
        [CLI_TRACK_TIMEOUT] = "timeout",
        [CLI_TRACK_INTERRUPTED] = "interrupted",
    };
    g_assert(state < CLI_TRACK_STATES);
    return words[state];
}

const char *cli_move_word(CliMoveState state)
{
    static const char *const words[CLI_MOVE_STATES] = {
        [CLI_MOVE_WAITING] = "waiting",
        [CLI_MOVE_MOVING] = "moving",
        [CLI_MOVE_RETRYING] = "retrying",
        [CLI_MOVE_STAYS] = "stays",
        [CLI_MOVE_LANDED] = "landed",
        [CLI_MOVE_DOWN] = "down",
        [CLI_MOVE_GONE] = "gone",
        [CLI_MOVE_PARKED] = "parked",
    };
    g_assert(state < CLI_MOVE_STATES);
    return words[state];
}

/* For people; the words above are those of the JSON. */
static const char *move_text(const CliTrackMove *move)
{
    static const char *const texts[CLI_MOVE_STATES] = {
        [CLI_MOVE_MOVING] = "in progress",
        [CLI_MOVE_STAYS] = "not migrated",
        [CLI_MOVE_LANDED] = "completed",
        [CLI_MOVE_DOWN] = "not running",
        [CLI_MOVE_GONE] = "stopped or removed",
        [CLI_MOVE_PARKED] = "shut down",
    };
    if (move->moves_on)
        return "will not stay";
    if (move->state == CLI_MOVE_LANDED && move->arrival != CLI_ARRIVAL_MIGRATED)
        return move->arrival == CLI_ARRIVAL_RESTARTED ? "restarted" : "moved";
    return texts[move->state] ? texts[move->state] : cli_move_word(move->state);
}

static const char *state_text(CliTrackState state)
{
    return state == CLI_TRACK_CANCELLED ? "canceled"
           : state == CLI_TRACK_TIMEOUT ? "timed out"
                                        : cli_track_state_word(state);
}

static const char *kind_word(CliTrackKind kind)
{
    static const char *const words[] = {
        [CLI_TRACK_DRAIN] = "drain",
        [CLI_TRACK_RETURN] = "undrain",
        [CLI_TRACK_UNDRAIN] = "undrain",
        [CLI_TRACK_MIGRATE] = "migrate",
        [CLI_TRACK_BALANCE] = "balance",
    };
    return words[kind];
}

char *cli_track_title(const CliTrack *track)
{
    if (track->kind == CLI_TRACK_BALANCE)
        return g_strdup(kind_word(track->kind));
    return g_strdup_printf("%s %s", kind_word(track->kind), track->subject);
}

static CliColour move_colour(CliMoveState state)
{
    switch (state) {
    case CLI_MOVE_LANDED:
    case CLI_MOVE_PARKED:
        return CLI_GOOD;
    case CLI_MOVE_STAYS:
    case CLI_MOVE_RETRYING:
        return CLI_WARN;
    case CLI_MOVE_DOWN:
        return CLI_BAD;
    case CLI_MOVE_WAITING:
    case CLI_MOVE_MOVING:
    case CLI_MOVE_GONE:
    case CLI_MOVE_STATES:
        break;
    }
    return CLI_PLAIN;
}

static const char *how_word(const CliTrackMove *move)
{
    if (move->state == CLI_MOVE_LANDED && move->arrival != CLI_ARRIVAL_UNKNOWN)
        return ha_move_mode_word(move->arrival == CLI_ARRIVAL_RESTARTED ? HA_MOVE_RESTART : HA_MOVE_LIVE);
    return move->state == CLI_MOVE_PARKED ? "stop" : ha_move_mode_word(move->mode);
}

static const char *arrival_word(const CliTrackMove *move)
{
    static const char *const words[] = {
        [CLI_ARRIVAL_UNKNOWN] = "unknown", [CLI_ARRIVAL_MIGRATED] = "migrated", [CLI_ARRIVAL_RESTARTED] = "restarted"};
    return move->state == CLI_MOVE_LANDED ? words[move->arrival] : NULL;
}

static void show_table(const CliStyle *style, const CliTrack *track, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "MODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "TIME", CLI_COLUMN_RIGHT);
    cli_table_column(table, "RESULT", CLI_COLUMN_LEFT);
    cli_table_optional(table, "MODE", "TIME", "FROM", NULL);
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, move->vm);
        cli_table_cell(table, CLI_PLAIN, move->from);
        cli_table_cell(table, CLI_PLAIN, move->state == CLI_MOVE_STAYS ? NULL : move->to);
        cli_table_cell(table, CLI_PLAIN,
            move->state == CLI_MOVE_LANDED && move->arrival == CLI_ARRIVAL_UNKNOWN ? NULL : how_word(move));
        cli_table_take(table, CLI_PLAIN, move->duration_ms >= 0 ? cli_format_duration(move->duration_ms) : NULL);
        cli_table_cell(table, move->moves_on ? CLI_WARN : move_colour(move->state), move_text(move));
    }
    cli_table_append(table, out, 2);
}

static void show_reasons(const CliStyle *style, const CliTrack *track, GString *out)
{
    for (guint i = 0; i < track->moves->len; i++) {
        const CliTrackMove *move = track->moves->pdata[i];
        if ((move->state != CLI_MOVE_STAYS && move->state != CLI_MOVE_RETRYING && !move->moves_on) || !move->detail)
            continue;
        g_autofree char *clean = cli_format_clean(move->detail);
        g_autofree char *detail = cli_format_wrap(clean, 4 + cli_format_width(move->vm), 6, style->width);
        g_autofree char *remedy = move->remedy ? cli_show_wrap(style, move->remedy, 9) : NULL;
        g_string_append_printf(out, "  %s: %s\n", move->vm, detail);
        if (remedy)
            g_string_append_printf(out, "      -> %s\n", remedy);
    }
}

static void append_host_state(const CliTrack *track, GString *line)
{
    if (track->kind == CLI_TRACK_UNDRAIN || track->kind == CLI_TRACK_RETURN)
        g_string_append_printf(line, "; %s %s", track->subject,
            track->offline ? "is no longer drained, but is offline" : "is accepting VMs again");
    if (track->kind != CLI_TRACK_DRAIN)
        return;
    if (track->jobs->len)
        g_string_append_printf(line, "; %s has no VMs%s, but still runs %s", track->subject,
            track->standby ? " and is in standby" : "", track->jobs->len == 1 ? "a job" : "jobs");
    else
        g_string_append_printf(line, "; %s is empty%s%s", track->subject, track->standby ? " and in standby" : "",
            track->offline ? ", and offline" : "");
}

void cli_track_show(const CliStyle *style, const CliTrack *track, GString *out)
{
    g_autofree char *title = cli_track_title(track);
    g_autofree char *time = cli_format_duration(track->ended_ms - track->begun_ms);
    g_autofree char *head = g_strdup_printf("%s: %s", title, state_text(track->state));
    g_autoptr(GString) rest = g_string_new(NULL);
    gboolean done = track->state == CLI_TRACK_DONE;
    g_string_append_printf(rest, " after %s", time);
    if (track->failing && (track->kind == CLI_TRACK_UNDRAIN || track->kind == CLI_TRACK_RETURN))
        g_string_append_printf(rest, "; %s accepts no VMs, because its hardware is failing", track->subject);
    else if (done)
        append_host_state(track, rest);
    g_autofree char *wrapped = cli_format_wrap(rest->str, cli_format_width(head), 2, style->width);
    cli_style_append(style, out, done ? CLI_GOOD : CLI_WARN, "%s", head);
    g_string_append_printf(out, "%s\n", wrapped);
    show_table(style, track, out);
    show_reasons(style, track, out);
    cli_jobs_warn(style, track->jobs, out);
}

static void add_move(JsonBuilder *json, const CliTrackMove *move)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", move->vm);
    cli_json_text(json, "from", move->from);
    cli_json_text(json, "to", move->state == CLI_MOVE_STAYS ? NULL : move->to);
    cli_json_text(json, "mode", how_word(move));
    cli_json_text(json, "result", cli_move_word(move->state));
    cli_json_text(json, "arrival", arrival_word(move));
    cli_json_bool(json, "moves_on", move->moves_on);
    cli_json_known(json, "duration_ms", move->duration_ms >= 0, move->duration_ms);
    cli_json_int(json, "attempts_failed", move->failures);
    cli_json_text(json, "detail", move->detail);
    cli_json_text(json, "remedy", move->remedy);
    json_builder_end_object(json);
}

void cli_track_json(JsonBuilder *json, const CliTrack *track)
{
    json_builder_begin_object(json);
    cli_json_text(json, "verb", kind_word(track->kind));
    cli_json_text(json, "subject", track->subject);
    cli_json_text(json, "outcome", cli_track_state_word(track->state));
    cli_json_known(json, "duration_ms", track->state != CLI_TRACK_RUNNING, track->ended_ms - track->begun_ms);
    json_builder_set_member_name(json, "standby");
    if (track->kind == CLI_TRACK_MIGRATE || track->kind == CLI_TRACK_BALANCE)
        json_builder_add_null_value(json);
    else
        json_builder_add_boolean_value(json, track->standby);
    json_builder_set_member_name(json, "moves");
    json_builder_begin_array(json);
    for (guint i = 0; i < track->moves->len; i++)
        add_move(json, track->moves->pdata[i]);
    json_builder_end_array(json);
    if (track->kind == CLI_TRACK_DRAIN)
        cli_jobs_json(json, track->jobs);
    json_builder_end_object(json);
}
