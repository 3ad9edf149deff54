/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_events.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/cli_watch.h"
#include "agent/core/util/ha_types.h"

#include <stdio.h>

/* An hactld of before this version, which an upgrade leaves running, tells all that it knows. */
static GPtrArray *chosen(const WireResult *result, const Hactl__Call *call, const GPtrArray *names)
{
    GPtrArray *notes = g_ptr_array_new();
    const HaNoteQuery query = {.since_s = call->since_s, .until_s = call->until_s};
    for (gsize i = 0; i < result->n_notes; i++)
        if (ha_note_query_time(&query, result->notes[i]->time_s) && cli_events_is_about(result->notes[i], names))
            g_ptr_array_add(notes, result->notes[i]);
    if (notes->len > call->lines)
        g_ptr_array_remove_range(notes, 0, notes->len - call->lines);
    return notes;
}

static void print_json_list(const GPtrArray *notes)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "events");
    json_builder_begin_array(json);
    for (guint i = 0; i < notes->len; i++)
        cli_json_note(json, notes->pdata[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static void print_line(const CliRun *run, const Hactl__Note *note)
{
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_json_note(json, note);
        cli_json_print(json, FALSE);
        return;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_note(&run->style, note, 0, out); /* 0: with the date */
    fputs(out->str, stdout);
}

/* Nothing is an answer, and a cut list looks like a whole one. */
static void remark(const CliOptions *options, const GPtrArray *notes, const GPtrArray *names)
{
    if (!notes->len && (options->since_s || options->until_s || names->len))
        fputs("hactl: events: no matching events\n", stderr);
    else if (notes->len == HA_EVENTS_TOLD_MAX && !options->lines_given)
        fprintf(
            stderr, "hactl: events: showing only the latest %u events; use --until to see earlier ones\n", notes->len);
}

static CliExit list(CliRun *run, const Hactl__Call *call, const GPtrArray *names, GError **error)
{
    g_autoptr(WireResult) result = cli_client_call(call, "events", CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(GPtrArray) notes = chosen(result, call, names);
    if (run->options.json) {
        print_json_list(notes);
        return CLI_EXIT_DONE;
    }
    for (guint i = 0; i < notes->len; i++)
        print_line(run, notes->pdata[i]);
    fflush(stdout);
    remark(&run->options, notes, names);
    return CLI_EXIT_DONE;
}

/* After a reconnect hactld tells again what it told before: what was printed is passed over. */
static void print_new(const CliRun *run, const WireResult *result, const Hactl__Call *call, const GPtrArray *names,
    gboolean begun, guint64 *last_id)
{
    g_autoptr(GPtrArray) notes = chosen(result, call, names);
    for (guint i = 0; i < notes->len; i++) {
        const Hactl__Note *note = notes->pdata[i];
        if (note->id > *last_id || !begun)
            print_line(run, note);
        *last_id = MAX(*last_id, note->id);
    }
    fflush(stdout);
}

static CliExit follow(CliRun *run, const Hactl__Call *call, const GPtrArray *names, GError **error)
{
    g_autoptr(CliWatch) watch = cli_watch_call(call, CLI_WATCH_RECONNECT_MS);
    guint64 last_id = 0;
    gboolean begun = FALSE;
    cli_interrupt_catch();
    for (;;) {
        g_autoptr(WireResult) result = NULL;
        switch (cli_watch_next(watch, G_MAXINT64, &result, error)) {
        case CLI_WATCH_RESULT:
            print_new(run, result, call, names, begun, &last_id);
            begun = TRUE;
            if (ferror(stdout))
                return CLI_EXIT_FAILED;
            break;
        case CLI_WATCH_LOST:
            fputs("hactl: events: lost the connection to hactld; trying to reconnect for up to 60 s\n", stderr);
            break;
        case CLI_WATCH_INTERRUPTED:
            return CLI_EXIT_INTERRUPTED;
        case CLI_WATCH_TIMEOUT:
            break;
        case CLI_WATCH_FAILED:
            g_prefix_error(error, "events: ");
            return CLI_EXIT_FAILED;
        }
    }
}

static CliExit cmd_events(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    gboolean of_a_time = options->since_s || options->until_s;
    if (options->follow && options->until_s) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "events: --follow cannot be combined with --until; omit one of them");
        return CLI_EXIT_USAGE;
    }
    g_autoptr(GPtrArray) names = cli_events_names(options, error);
    if (!names)
        return CLI_EXIT_FAILED; /* @error has the exit code */
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.names = (char **)names->pdata;
    call.n_names = names->len;
    call.has_since_s = call.has_until_s = of_a_time;
    call.since_s = options->since_s;
    call.until_s = options->until_s;
    call.has_lines = TRUE;
    call.lines = of_a_time && !options->lines_given ? HA_EVENTS_TOLD_MAX : (guint32)options->lines;
    return options->follow ? follow(run, &call, names, error) : list(run, &call, names, error);
}

const CliVerb cmd_verb_events = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "events",
    .arguments = "[VM|NODE|GROUP...]",
    .args_max = G_MAXUINT,
    .summary = "Show the event log",
    .about = "Events are shown oldest first. Names select the events of those VMs, hosts and groups, even if they "
             "no longer exist. A group's events include those of its VMs.\n"
             "Every host keeps a year of events, up to 16 MiB, in /var/lib/hactl/events, and passes them on to "
             "hosts that were offline.",
    .options =
        (const CliOption[]){
            {"follow", CLI_VALUE_FLAG, CLI_AT(follow), NULL, "Keep printing new events", .letter = 'f'},
            {"lines", CLI_VALUE_COUNT, CLI_AT(lines), "N",
                "Show the latest N events, up to 20000 (default: 40, or all in the given period)",
                .max = HA_EVENTS_TOLD_MAX, .letter = 'n'},
            CLI_SINCE,
            CLI_UNTIL,
            {"vm", CLI_VALUE_TEXT, CLI_AT(vm), "VM", "Show only the events of this VM"},
            {"node", CLI_VALUE_NAME, CLI_AT(node), "NODE", "Show only the events of this host"},
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP", "Show only the events of this group"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl events -n 20\n"
                "hactl events web1 node2 --since 2d\n"
                "hactl events --since '2026-12-01 22:00' --until '2026-12-02 06:00'\n"
                "hactl events --follow\n",
    .run = cmd_events,
};
