/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_updates.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/wire/wire_note.h"

#define PAUSES_SHOWN 10u
#define PACKAGES_SHOWN 20u

/* ---- planned ---- */

static char *remark_of(const Hactl__UpdateTurn *turn)
{
    if (turn->why)
        return g_strdup_printf("not ready: %s", turn->why);
    return g_strdup_printf("%s%s%s", turn->leads ? "ready (updated last because it is the leader)" : "ready",
        turn->costs ? "; " : "", turn->costs ? turn->costs : "");
}

void cli_updates_plan(const CliStyle *style, const Hactl__UpdatePlan *plan, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    gint64 all_s = 0;
    cli_table_column(table, "HOST", CLI_COLUMN_LEFT);
    cli_table_column(table, "VMS", CLI_COLUMN_RIGHT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "ESTIMATE", CLI_COLUMN_RIGHT);
    cli_table_column(table, "REMARK", CLI_COLUMN_BELOW);
    for (gsize i = 0; i < plan->n_turns; i++) {
        const Hactl__UpdateTurn *turn = plan->turns[i];
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, turn->node);
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", turn->n_vms));
        cli_table_take(table, CLI_PLAIN, cli_format_mib(turn->mem_mib));
        cli_table_take(table, CLI_PLAIN, cli_format_duration(turn->took_s * 1000));
        cli_table_take(table, turn->why ? CLI_WARN : CLI_PLAIN, remark_of(turn));
        all_s += turn->took_s;
    }
    cli_table_append(table, out, 0);
    g_autofree char *all = cli_format_duration(all_s * 1000);
    g_string_append_printf(
        out, "\nThe hosts are updated one at a time in this order. Estimated total time: %s.\n", all);
}

void cli_updates_plan_json(JsonBuilder *json, const Hactl__UpdatePlan *plan)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < plan->n_turns; i++) {
        const Hactl__UpdateTurn *turn = plan->turns[i];
        json_builder_begin_object(json);
        cli_json_text(json, "node", turn->node);
        cli_json_bool(json, "ready", turn->why == NULL);
        cli_json_text(json, "why", turn->why);
        cli_json_text(json, "costs", turn->costs);
        cli_json_int(json, "vms", turn->n_vms);
        cli_json_int(json, "memory_mib", (gint64)turn->mem_mib);
        cli_json_int(json, "about_s", turn->took_s);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

/* ---- past ---- */

GPtrArray *cli_updates_notes(Hactl__Note *const *notes, gsize n)
{
    GPtrArray *taken = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (gsize i = 0; i < n; i++) {
        HaNote *note = wire_record_take(&wire_note, notes[i], NULL);
        if (note)
            g_ptr_array_add(taken, note);
    }
    return taken;
}

static const char *state_of(const HaUpdateRecord *record)
{
    return record->ended_s ? "ended" : record->halted ? "halted" : "in progress";
}

static char *lasted(gint64 from_s, gint64 to_s)
{
    return to_s ? cli_format_duration((to_s - from_s) * 1000) : NULL;
}

void cli_updates_list(const CliStyle *style, const GPtrArray *records, gint64 now_s, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "ID", CLI_COLUMN_RIGHT);
    cli_table_column(table, "STARTED", CLI_COLUMN_LEFT);
    cli_table_column(table, "DURATION", CLI_COLUMN_RIGHT);
    cli_table_column(table, "STATE", CLI_COLUMN_LEFT);
    cli_table_column(table, "REQUESTED BY", CLI_COLUMN_WRAP);
    cli_table_column(table, "RESULT", CLI_COLUMN_WRAP);
    for (guint i = 0; i < records->len; i++) {
        const HaUpdateRecord *record = records->pdata[i];
        cli_table_row(table);
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%" G_GINT64_FORMAT, record->id));
        cli_table_take(table, CLI_DIM, cli_format_clock(record->id, now_s));
        cli_table_take(table, CLI_PLAIN, lasted(record->id, record->ended_s));
        cli_table_cell(table, record->halted ? CLI_WARN : CLI_PLAIN, state_of(record));
        cli_table_cell(table, CLI_PLAIN, record->text);
        cli_table_cell(table, CLI_PLAIN, record->end);
    }
    cli_table_append(table, out, 0);
}

static void show_pauses(const CliStyle *style, const HaUpdatedHost *host, GString *out)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < MIN(host->pauses->len, PAUSES_SHOWN); i++) {
        const HaUpdatePause *pause = host->pauses->pdata[i];
        g_string_append_printf(text, "%s%s", i ? ", " : "", pause->vm);
        if (pause->known)
            g_string_append_printf(text, " %u ms", pause->pause_ms);
    }
    if (host->pauses->len > PAUSES_SHOWN)
        g_string_append_printf(text, ", and %u more with the same or less downtime", host->pauses->len - PAUSES_SHOWN);
    if (text->len)
        cli_show_field_at(style, out, 16, "  Max downtime", text->str);
    g_string_free(text, TRUE);
}

/* @packages: nullable. */
static void show_packages(const GPtrArray *packages, GString *out)
{
    guint n = packages ? packages->len : 0;
    for (guint i = 0; i < MIN(n, PACKAGES_SHOWN); i++) {
        g_autofree char *clean = cli_format_clean(packages->pdata[i]);
        g_string_append_printf(out, "    %s\n", clean);
    }
    if (n > PACKAGES_SHOWN)
        g_string_append_printf(out, "    and %u more (use --json to see all)\n", n - PACKAGES_SHOWN);
}

static void field(const CliStyle *style, GString *out, const char *name, char *value)
{
    if (value)
        cli_show_field_at(style, out, 16, name, value);
    g_free(value);
}

static void show_host(const CliStyle *style, const HaUpdatedHost *host, GString *out)
{
    g_string_append_c(out, '\n');
    cli_style_append(style, out, CLI_BOLD, "%s", host->node);
    g_string_append_c(out, '\n');
    field(style, out, "  Duration", lasted(host->begun_s, host->ended_s));
    field(style, out, "  Drained for", host->empty_ms ? cli_format_duration(host->empty_ms) : NULL);
    field(style, out, "  Installed", g_strdup(host->installed));
    show_packages(host->packages, out);
    field(style, out, "  Not upgraded",
        host->kept ? g_strdup("newer versions of these packages were not installed") : NULL);
    show_packages(host->kept, out);
    field(style, out, "  Halted", g_strdup(host->halted));
    show_pauses(style, host, out);
}

void cli_updates_show(const CliStyle *style, const HaUpdateRecord *record, gint64 now_s, GString *out)
{
    field(style, out, "Started", cli_format_clock(record->id, now_s));
    field(style, out, "Requested by", g_strdup(record->text));
    field(style, out, "State", g_strdup(record->end ? record->end : state_of(record)));
    field(style, out, "Duration", lasted(record->id, record->ended_s));
    for (guint i = 0; i < record->hosts->len; i++)
        show_host(style, record->hosts->pdata[i], out);
}

/* ---- JSON ---- */

/* @packages: nullable. */
static void add_packages(JsonBuilder *json, const char *name, const GPtrArray *packages)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (guint i = 0; packages && i < packages->len; i++)
        json_builder_add_string_value(json, packages->pdata[i]);
    json_builder_end_array(json);
}

static void add_pauses(JsonBuilder *json, const GPtrArray *pauses)
{
    json_builder_set_member_name(json, "vms");
    json_builder_begin_array(json);
    for (guint i = 0; i < pauses->len; i++) {
        const HaUpdatePause *pause = pauses->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "vm", pause->vm);
        cli_json_known(json, "worst_pause_ms", pause->known, pause->pause_ms);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

static void add_host(JsonBuilder *json, const HaUpdatedHost *host, gboolean whole)
{
    json_builder_begin_object(json);
    cli_json_text(json, "node", host->node);
    cli_json_int(json, "begun_s", host->begun_s);
    cli_json_known(json, "ended_s", host->ended_s > 0, host->ended_s);
    cli_json_text(json, "installed", host->installed);
    cli_json_text(json, "halted", host->halted);
    cli_json_known(json, "install_ms", host->installed != NULL, (gint64)host->install_ms);
    if (whole) {
        cli_json_known(json, "empty_ms", host->empty_ms > 0, host->empty_ms);
        add_packages(json, "packages", host->packages);
        add_packages(json, "packages_left_out", host->kept);
        add_pauses(json, host->pauses);
    }
    json_builder_end_object(json);
}

void cli_updates_json(JsonBuilder *json, const HaUpdateRecord *record, gboolean whole)
{
    json_builder_begin_object(json);
    cli_json_int(json, "id", record->id);
    cli_json_known(json, "ended_s", record->ended_s > 0, record->ended_s);
    cli_json_text(json, "state", record->ended_s ? "ended" : record->halted ? "halted" : "running");
    cli_json_text(json, "asked", record->text);
    cli_json_text(json, "end", record->end);
    json_builder_set_member_name(json, "hosts");
    json_builder_begin_array(json);
    for (guint i = 0; i < record->hosts->len; i++)
        add_host(json, record->hosts->pdata[i], whole);
    json_builder_end_array(json);
    json_builder_end_object(json);
}
