/* SPDX-License-Identifier: GPL-2.0-or-later */
/* node load: a host's load over the last day, and the migrations that changed it. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/history/ha_usage.h"

#include <stdio.h>

#define TITLE "node load"
#define HOUR_S 3600

static GPtrArray *fetch_moves(const char *node, gint64 now_s, GError **error)
{
    const char *names[] = {node};
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.has_only_moves = call.only_moves = TRUE;
    call.has_since_s = call.has_lines = TRUE;
    call.since_s = now_s - (gint64)HA_USAGE_STEPS * HA_USAGE_STEP_S;
    call.lines = HA_EVENTS_TOLD_MAX;
    call.names = (char **)names;
    call.n_names = 1;
    g_autoptr(WireResult) result = cli_client_call(&call, TITLE, CLI_CALL_TIMEOUT_MS, error);
    GPtrArray *ended = result ? cli_moves_ended(result->notes, result->n_notes) : NULL;
    for (guint i = ended ? ended->len : 0; i-- > 0;) {
        const HaNote *note = ended->pdata[i];
        if (note->kind != HA_NOTE_MOVE_LANDED || (g_strcmp0(note->from, node) != 0 && g_strcmp0(note->to, node) != 0))
            g_ptr_array_remove_index(ended, i);
    }
    return ended;
}

static void print_json(const char *node, const Hactl__Usage *usage, const GPtrArray *moves)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "node", node);
    cli_json_int(json, "time_s", usage->time_s);
    cli_json_int(json, "step_s", HA_USAGE_STEP_S);
    json_builder_set_member_name(json, "samples");
    json_builder_begin_array(json);
    for (gsize i = 0; i < usage->n_samples; i++) {
        const Hactl__UsageSample *sample = usage->samples[i];
        json_builder_begin_object(json);
        cli_json_int(json, "time_s", sample->time_s);
        cli_json_int(json, "cpu_permille", sample->cpu_permille);
        cli_json_int(json, "memory_permille", sample->memory_permille);
        cli_json_int(json, "disk_bytes_per_s", (gint64)sample->disk_kib_per_s * 1024);
        cli_json_int(json, "network_in_bytes_per_s", (gint64)sample->net_in_kib_per_s * 1024);
        cli_json_int(json, "network_out_bytes_per_s", (gint64)sample->net_out_kib_per_s * 1024);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_set_member_name(json, "moves");
    cli_moves_history_json(json, moves);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static char *moves_text(const GPtrArray *moves, const char *node, gint64 hour)
{
    guint arrived = 0, left = 0;
    for (guint i = 0; i < moves->len; i++) {
        const HaNote *note = moves->pdata[i];
        if (note->time_s / HOUR_S == hour)
            *(g_strcmp0(note->to, node) == 0 ? &arrived : &left) += 1;
    }
    return arrived || left ? g_strdup_printf("%u in, %u out", arrived, left) : NULL;
}

/* Returns: the index of the next hour's first sample. */
static gsize add_hour(CliTable *table, const Hactl__Usage *usage, gsize first)
{
    Hactl__UsageSample peak = *usage->samples[first];
    gsize next = first;
    for (; next < usage->n_samples && usage->samples[next]->time_s / HOUR_S == peak.time_s / HOUR_S; next++) {
        const Hactl__UsageSample *sample = usage->samples[next];
        peak.cpu_permille = MAX(peak.cpu_permille, sample->cpu_permille);
        peak.memory_permille = MAX(peak.memory_permille, sample->memory_permille);
        peak.disk_kib_per_s = MAX(peak.disk_kib_per_s, sample->disk_kib_per_s);
        peak.net_in_kib_per_s = MAX(peak.net_in_kib_per_s, sample->net_in_kib_per_s);
        peak.net_out_kib_per_s = MAX(peak.net_out_kib_per_s, sample->net_out_kib_per_s);
    }
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(peak.time_s);
    cli_table_row(table);
    cli_table_take(table, CLI_PLAIN, time ? g_date_time_format(time, "%H:%M") : NULL);
    cli_table_take(table, CLI_PLAIN, cli_format_permille(peak.cpu_permille));
    cli_table_take(table, CLI_PLAIN, cli_format_permille(peak.memory_permille));
    cli_table_take(table, CLI_PLAIN, cli_format_rate((guint64)peak.disk_kib_per_s << 10));
    cli_table_take(table, CLI_PLAIN, cli_format_rate((guint64)peak.net_in_kib_per_s << 10));
    cli_table_take(table, CLI_PLAIN, cli_format_rate((guint64)peak.net_out_kib_per_s << 10));
    return next;
}

static void print_table(const CliRun *run, const char *node, const Hactl__Usage *usage, const GPtrArray *moves)
{
    static const char *const figures[] = {"CPU", "MEMORY", "DISK", "NET IN", "NET OUT"};
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    for (gsize i = 0; i < G_N_ELEMENTS(figures); i++)
        cli_table_column(table, figures[i], CLI_COLUMN_RIGHT);
    cli_table_column(table, "MIGRATIONS", CLI_COLUMN_LEFT);
    for (gsize i = 0; i < usage->n_samples;) {
        gint64 hour = usage->samples[i]->time_s / HOUR_S;
        i = add_hour(table, usage, i);
        cli_table_take(table, CLI_PLAIN, moves_text(moves, node, hour));
    }
    cli_table_append(table, out, 0);
    fputs(out->len ? out->str : "this host has recorded no load of that host in the last day\n", stdout);
}

static CliExit cmd_node_load(CliRun *run, GError **error)
{
    const char *node = run->options.args[0];
    g_autoptr(WireResult) view = cli_client_view(TITLE, error);
    if (!view || !cli_view_check_node(view->view, node, error))
        return CLI_EXIT_FAILED; /* @error has the exit code */
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_USAGE;
    call.node = (char *)node;
    g_autoptr(WireResult) result = cli_client_call(&call, TITLE, CLI_CALL_TIMEOUT_MS, error);
    if (result && !result->usage)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            TITLE ": hactld sent no history; run 'systemctl restart hactld' if it is older than hactl");
    g_autoptr(GPtrArray) moves = result && result->usage ? fetch_moves(node, result->usage->time_s, error) : NULL;
    if (!moves)
        return CLI_EXIT_FAILED;
    if (run->options.json)
        print_json(node, result->usage, moves);
    else
        print_table(run, node, result->usage, moves);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_node_load = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node load",
    .arguments = "NODE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a host's load over the last day",
    .about = "Each row has the busiest five minutes of one hour, and the migrations to and from the host. Disk and "
             "network traffic are those of its VMs. --json has every five minutes.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl node load node3\n",
    .run = cmd_node_load,
};
