/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_moves.h"

#include "agent/cli/cli_view.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/migration/ha_move_pairs.h"
#include "agent/core/history/ha_note_query.h"
#include "agent/io/io_record_json.h"
#include "agent/wire/wire_note.h"

#define BAR_CELLS 16
#define BRIEF_BAR_CELLS 10
#define DETAIL_COLUMN 16u

/* ---- under way ---- */

static gboolean is_shown(const Hactl__ViewVm *vm, const char *only)
{
    return cli_view_moving(vm) && (!only || g_str_equal(vm->name, only));
}

/* Until the memory flows nothing is known. Returns: borrowed, nullable. */
static const Hactl__Migration *flowing(const Hactl__ViewVm *vm)
{
    return vm->migration && vm->migration->total_bytes > 0 ? vm->migration : NULL;
}

guint32 cli_moves_progress(const Hactl__Migration *migration)
{
    guint64 left = MIN(migration->remaining_bytes, migration->total_bytes);
    return cli_format_share(migration->total_bytes - left, migration->total_bytes);
}

static char *mib(guint64 bytes)
{
    return cli_format_mib((bytes + (1 << 20) - 1) >> 20);
}

/* How far a move is, in words. Each is NULL while it is not known. */
typedef struct {
    char *bar, *pass, *sent, *left, *speed, *dirties, *time_left;
} Figures;

static void figures_clear(Figures *figures)
{
    g_free(figures->bar);
    g_free(figures->pass);
    g_free(figures->sent);
    g_free(figures->left);
    g_free(figures->speed);
    g_free(figures->dirties);
    g_free(figures->time_left);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Figures, figures_clear)

static Figures figures_of(const CliStyle *style, const Hactl__ViewVm *vm, guint bar_cells)
{
    const Hactl__Migration *migration = flowing(vm);
    if (!migration)
        return (Figures){0};
    guint32 permille = cli_moves_progress(migration);
    gint64 left_ms = cli_view_left_ms(migration);
    g_autofree char *bar = cli_format_bar(permille, bar_cells, style->utf8);
    return (Figures){
        .bar = g_strdup_printf("%s %3u %%", bar, permille / 10),
        .pass = migration->iteration ? g_strdup_printf("%u", migration->iteration) : NULL,
        .sent = mib(migration->processed_bytes),
        .left = mib(migration->remaining_bytes),
        .speed = cli_format_rate(migration->bandwidth_bytes_per_s),
        .dirties = cli_format_rate(migration->dirty_bytes_per_s),
        .time_left = left_ms >= 0 ? cli_format_duration(left_ms) : g_strdup("unknown"),
    };
}

/* What was done to make the migration converge. Returns: (transfer full), nullable. */
static char *ladder_step(const Hactl__ViewVm *vm)
{
    if (vm->migration && vm->migration->postcopy)
        return g_strdup("post-copy: the VM is already running on the target host");
    if (!vm->migration || !vm->migration->step)
        return NULL;
    GString *text = g_string_new(vm->migration->step); /* a value of the JSON interface */
    g_string_replace(text, "waits for its turn", "waiting for another migration", 1);
    g_string_replace(text, "longer pause", "higher downtime limit", 1);
    g_string_replace(text, "longest pause", "final downtime limit", 1);
    return g_string_free(text, FALSE);
}

static char *step_words(const Hactl__ViewVm *vm)
{
    g_autofree char *step = ladder_step(vm);
    return g_strjoin(", ", ha_move_wait_text((HaMoveState)vm->move, vm->move_wait), step, NULL);
}

void cli_moves_now(const CliStyle *style, const Hactl__View *view, const char *only, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "PROGRESS", CLI_COLUMN_LEFT);
    cli_table_column(table, "PASS", CLI_COLUMN_RIGHT);
    cli_table_column(table, "SENT", CLI_COLUMN_RIGHT);
    cli_table_column(table, "REMAINING", CLI_COLUMN_RIGHT);
    cli_table_column(table, "SPEED", CLI_COLUMN_RIGHT);
    cli_table_column(table, "DIRTY RATE", CLI_COLUMN_RIGHT);
    cli_table_column(table, "TIME LEFT", CLI_COLUMN_RIGHT);
    cli_table_column(table, "STEP", CLI_COLUMN_BELOW);
    cli_table_optional(table, "SENT", "PASS", "DIRTY RATE", "REMAINING", "SPEED", "FROM", "TIME LEFT", NULL);
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (!is_shown(vm, only))
            continue;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, vm->name);
        cli_table_cell(table, CLI_PLAIN, vm->move_from);
        cli_table_cell(table, CLI_PLAIN, vm->move_to);
        g_auto(Figures) figures = figures_of(style, vm, BAR_CELLS);
        cli_table_cell(table, CLI_PLAIN, figures.bar);
        cli_table_cell(table, CLI_PLAIN, figures.pass);
        cli_table_cell(table, CLI_PLAIN, figures.sent);
        cli_table_cell(table, CLI_PLAIN, figures.left);
        cli_table_cell(table, CLI_PLAIN, figures.speed);
        cli_table_cell(table, CLI_PLAIN, figures.dirties);
        cli_table_cell(table, CLI_PLAIN, figures.time_left);
        cli_table_take(table, CLI_PLAIN, step_words(vm));
    }
    cli_table_append(table, out, 0);
}

static void add_remarks(CliTable *table, const Hactl__ViewVm *vm, const Figures *figures)
{
    if (figures->sent) {
        g_autofree char *pass = figures->pass ? g_strdup_printf("pass %s, ", figures->pass) : g_strdup("");
        g_autofree char *text = g_strdup_printf("%s%s sent at %s, %s remaining, dirty rate %s", pass, figures->sent,
            figures->speed, figures->left, figures->dirties);
        cli_table_remark(table, text);
    }
    g_autofree char *step = ladder_step(vm);
    if (step)
        cli_table_remark(table, step);
}

void cli_moves_brief(const CliStyle *style, const Hactl__View *view, guint indent, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "REASON", CLI_COLUMN_LEFT);
    cli_table_column(table, "STEP", CLI_COLUMN_LEFT);
    cli_table_column(table, "PROGRESS", CLI_COLUMN_LEFT);
    cli_table_column(table, "TIME LEFT", CLI_COLUMN_RIGHT);
    cli_table_optional(table, "REASON", "FROM", "TIME LEFT", "STEP", NULL);
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (!cli_view_moving(vm))
            continue;
        g_auto(Figures) figures = figures_of(style, vm, BRIEF_BAR_CELLS);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, vm->name);
        cli_table_cell(table, CLI_PLAIN, vm->move_from);
        cli_table_cell(table, CLI_PLAIN, vm->move_to);
        cli_table_cell(table, CLI_PLAIN, cli_view_reason(vm));
        cli_table_cell(table, CLI_PLAIN, ha_move_wait_text((HaMoveState)vm->move, vm->move_wait));
        cli_table_cell(table, CLI_PLAIN, figures.bar);
        cli_table_cell(table, CLI_PLAIN, figures.time_left);
        add_remarks(table, vm, &figures);
    }
    cli_table_append(table, out, indent);
}

static void add_now(JsonBuilder *json, const Hactl__ViewVm *vm)
{
    static const Hactl__Migration none = HACTL__MIGRATION__INIT;
    const Hactl__Migration *migration = flowing(vm);
    gboolean known = migration != NULL;
    gint64 left_ms = cli_view_left_ms(migration);
    migration = known ? migration : &none;
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm->name);
    cli_json_text(json, "from", vm->move_from);
    cli_json_text(json, "to", vm->move_to);
    cli_json_text(json, "reason", vm->has_move_reason ? ha_reason_word((HaReason)vm->move_reason) : NULL);
    cli_json_text(json, "alert", vm->move_alert);
    if (vm->move_failback)
        cli_json_bool(json, "failback", TRUE);
    cli_json_text(json, "mode", ha_move_mode_word((HaMoveMode)vm->move_mode));
    cli_json_text(json, "state", ha_move_state_word((HaMoveState)vm->move));
    cli_json_known(json, "progress_permille", known, known ? cli_moves_progress(migration) : 0);
    cli_json_known(json, "pass", known && migration->iteration, migration->iteration);
    cli_json_known(json, "sent_bytes", known, (gint64)migration->processed_bytes);
    cli_json_known(json, "remaining_bytes", known, (gint64)migration->remaining_bytes);
    cli_json_known(json, "total_bytes", known, (gint64)migration->total_bytes);
    cli_json_known(json, "bandwidth_bytes_per_s", known, (gint64)migration->bandwidth_bytes_per_s);
    cli_json_known(json, "dirty_bytes_per_s", known, (gint64)migration->dirty_bytes_per_s);
    cli_json_known(json, "elapsed_ms", known, migration->elapsed_ms);
    cli_json_known(json, "left_ms", left_ms >= 0, left_ms);
    cli_json_text(json, "step", vm->migration ? vm->migration->step : NULL);
    cli_json_bool(json, "postcopy", vm->migration && vm->migration->postcopy);
    json_builder_end_object(json);
}

void cli_moves_now_json(JsonBuilder *json, const Hactl__View *view, const char *only)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_vms; i++)
        if (is_shown(view->vms[i], only))
            add_now(json, view->vms[i]);
    json_builder_end_array(json);
}

/* ---- ended ---- */

GPtrArray *cli_moves_ended(Hactl__Note *const *notes, gsize n)
{
    GPtrArray *ended = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (gsize i = 0; i < n; i++) {
        HaNote *note =
            ha_note_is_move_end((HaNoteKind)notes[i]->kind) ? wire_record_take(&wire_note, notes[i], NULL) : NULL;
        if (note)
            g_ptr_array_add(ended, note);
    }
    return ended;
}

static const char *result_word(HaNoteKind kind)
{
    switch (kind) {
    case HA_NOTE_MOVE_LANDED:
        return "landed";
    case HA_NOTE_MOVE_FAILED:
        return "failed";
    case HA_NOTE_MOVE_CANCELLED:
        return "cancelled";
    default:
        return "lost";
    }
}

/* For people; result_word is the JSON's. */
static const char *result_text(const HaNote *note)
{
    gboolean restart = note->mode == HA_MOVE_RESTART;
    switch (note->kind) {
    case HA_NOTE_MOVE_LANDED:
        if (note->moves_on && !restart)
            return "did not stay";
        return restart ? "restarted" : ha_note_is_unconfirmed(note) ? "unconfirmed" : "completed";
    case HA_NOTE_MOVE_FAILED:
        return restart ? "restart failed" : "failed";
    case HA_NOTE_MOVE_CANCELLED:
        return restart ? "restart canceled" : "canceled";
    default:
        return restart ? "restart lost" : "lost";
    }
}

static CliColour result_colour(const HaNote *note)
{
    switch (note->kind) {
    case HA_NOTE_MOVE_LANDED:
        if (note->moves_on)
            return CLI_WARN;
        return ha_note_is_unconfirmed(note) || (note->transfer && note->transfer->amiss) ? CLI_WARN : CLI_GOOD;
    case HA_NOTE_MOVE_CANCELLED:
        return CLI_PLAIN;
    case HA_NOTE_MOVE_FAILED:
        return CLI_WARN;
    default:
        return CLI_BAD;
    }
}

static char *remark(const HaNote *note)
{
    g_autofree char *alert = note->alert ? g_strconcat("alert: ", note->alert, NULL) : NULL;
    const char *why = note->kind == HA_NOTE_MOVE_CANCELLED ? ha_note_cancel_reason(note) : note->text;
    g_autofree char *moves_on = ha_note_moves_on_text(note);
    const char *parts[] = {why, moves_on, note->transfer ? note->transfer->amiss : NULL, alert};
    g_autoptr(GString) text = g_string_new(NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++)
        if (parts[i])
            g_string_append_printf(text, "%s%s", text->len ? "; " : "", parts[i]);
    return text->len ? g_strdup(text->str) : NULL;
}

static char *pause_words(const HaTransfer *transfer)
{
    return transfer && transfer->pause_ms ? g_strdup_printf("%u ms", transfer->pause_ms) : NULL;
}

void cli_moves_history(const CliStyle *style, const GPtrArray *ended, gint64 now_s, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "WHEN", CLI_COLUMN_LEFT);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "REASON", CLI_COLUMN_LEFT);
    cli_table_column(table, "RESULT", CLI_COLUMN_LEFT);
    cli_table_column(table, "DURATION", CLI_COLUMN_RIGHT);
    cli_table_column(table, "EXPECTED", CLI_COLUMN_RIGHT);
    cli_table_column(table, "DOWNTIME", CLI_COLUMN_RIGHT);
    cli_table_column(table, "SENT", CLI_COLUMN_RIGHT);
    cli_table_column(table, "PASSES", CLI_COLUMN_RIGHT);
    cli_table_column(table, "REMARK", CLI_COLUMN_BELOW);
    cli_table_optional(table, "PASSES", "SENT", "EXPECTED", "DOWNTIME", "DURATION", "FROM", "REASON", NULL);
    for (guint i = 0; i < ended->len; i++) {
        const HaNote *note = ended->pdata[i];
        const HaTransfer *took = note->transfer;
        cli_table_row(table);
        cli_table_take(table, CLI_DIM, cli_format_clock(note->time_s, now_s));
        cli_table_cell(table, CLI_PLAIN, note->vm);
        cli_table_cell(table, CLI_PLAIN, note->from);
        cli_table_cell(table, CLI_PLAIN, note->to);
        cli_table_cell(table, CLI_PLAIN, ha_note_reason_text(note->reason, note->alert, note->failback));
        cli_table_cell(table, result_colour(note), result_text(note));
        cli_table_take(table, CLI_PLAIN, note->value ? cli_format_duration((gint64)note->value) : NULL);
        cli_table_take(table, CLI_PLAIN, took && took->forecast_ms ? cli_format_duration(took->forecast_ms) : NULL);
        cli_table_take(table, CLI_PLAIN, pause_words(took));
        cli_table_take(table, CLI_PLAIN, took && took->sent_bytes ? mib(took->sent_bytes) : NULL);
        cli_table_take(table, CLI_PLAIN, took && took->passes ? g_strdup_printf("%u", took->passes) : NULL);
        cli_table_take(table, CLI_PLAIN, remark(note));
    }
    cli_table_append(table, out, 0);
}

static void field(const CliStyle *style, GString *out, const char *name, char *value)
{
    cli_show_field_at(style, out, DETAIL_COLUMN, name, value);
    g_free(value);
}

static char *forecast_words(const HaTransfer *took)
{
    g_autofree char *low = cli_format_duration(took->forecast_low_ms);
    g_autofree char *high = cli_format_duration(took->forecast_high_ms);
    return took->forecast_high_ms ? g_strdup_printf("%s to %s", low, high) : NULL;
}

static void show_transfer(const CliStyle *style, const HaTransfer *took, GString *out)
{
    g_autofree char *time = cli_format_duration(took->took_ms), *setup = cli_format_duration(took->setup_ms);
    g_autofree char *sent = mib(took->sent_bytes), *rate = cli_format_rate(took->bandwidth_bytes_per_s);
    field(style, out, "Downtime", pause_words(took));
    field(style, out, "Transfer",
        took->took_ms ? g_strdup_printf("%s%s%s", time, took->setup_ms >= 100 ? ", including setup " : "",
                            took->setup_ms >= 100 ? setup : "")
                      : NULL);
    field(style, out, "Sent",
        took->sent_bytes
            ? g_strdup_printf("%s in %u pass%s, at %s", sent, took->passes, took->passes == 1 ? "" : "es", rate)
            : NULL);
    if (took->memory_bytes) {
        g_autofree char *all = mib(took->memory_bytes), *used = mib(took->used_bytes);
        field(style, out, "Memory", g_strdup_printf("%s (%s in use)", all, used));
    }
    field(style, out, "Path",
        took->path ? g_strdup_printf("%s, %s", took->path, took->transport ? took->transport : "tcp") : NULL);
    if (took->seen)
        cli_show_field_at(style, out, DETAIL_COLUMN, "Verified",
            "running on the target host with the right UUID, and gone from the source host");
}

void cli_moves_detail(const CliStyle *style, const HaNote *note, gint64 now_s, GString *out)
{
    g_autofree char *clock = cli_format_clock(note->time_s, now_s);
    field(style, out, note->mode == HA_MOVE_RESTART ? "Last move" : "Last migration",
        g_strdup_printf("%s -> %s, %s, %s at %s", note->from ? note->from : "?", note->to ? note->to : "?",
            ha_note_reason_text(note->reason, note->alert, note->failback), result_text(note), clock));
    field(style, out, "Duration", note->value ? cli_format_duration((gint64)note->value) : NULL);
    field(style, out, "Expected", note->transfer ? forecast_words(note->transfer) : NULL);
    if (note->transfer)
        show_transfer(style, note->transfer, out);
    field(style, out, "Remark", remark(note));
}

void cli_moves_history_json(JsonBuilder *json, const GPtrArray *ended)
{
    json_builder_begin_array(json);
    for (guint i = 0; i < ended->len; i++) {
        const HaNote *note = ended->pdata[i];
        json_builder_begin_object(json);
        cli_json_int(json, "id", (gint64)note->id);
        cli_json_int(json, "time_s", note->time_s);
        cli_json_text(json, "vm", note->vm);
        cli_json_text(json, "from", note->from);
        cli_json_text(json, "to", note->to);
        cli_json_text(json, "reason", ha_reason_word(note->reason));
        cli_json_text(json, "alert", note->alert);
        if (note->failback)
            cli_json_bool(json, "failback", TRUE);
        cli_json_text(json, "result", result_word(note->kind));
        if (note->mode == HA_MOVE_RESTART)
            cli_json_text(json, "mode", ha_move_mode_word(note->mode));
        if (note->moves_on) {
            cli_json_bool(json, "moves_on", TRUE);
            cli_json_text(json, "constraint", note->constraint);
        }
        cli_json_known(json, "move_ms", note->value > 0, (gint64)note->value);
        cli_json_text(json, "text", note->text);
        json_builder_set_member_name(json, "transfer");
        io_record_json(json, &ha_transfer_record, note->transfer, TRUE);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

/* ---- by hosts ---- */

static char *duration(guint64 ms)
{
    return ms ? cli_format_duration((gint64)ms) : NULL;
}

void cli_moves_pairs(const CliStyle *style, const GPtrArray *pairs, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "COMPLETED", CLI_COLUMN_RIGHT);
    cli_table_column(table, "FAILED", CLI_COLUMN_RIGHT);
    cli_table_column(table, "DURATION", CLI_COLUMN_RIGHT);
    cli_table_column(table, "TRANSFER", CLI_COLUMN_RIGHT);
    cli_table_column(table, "DOWNTIME", CLI_COLUMN_RIGHT);
    cli_table_column(table, "SPEED", CLI_COLUMN_RIGHT);
    cli_table_column(table, "ESTIMATE ERROR", CLI_COLUMN_RIGHT);
    cli_table_optional(table, "ESTIMATE ERROR", "TRANSFER", "SPEED", "DOWNTIME", NULL);
    for (guint i = 0; i < pairs->len; i++) {
        const HaMovePair *pair = pairs->pdata[i];
        guint64 speed = pair->bandwidth_bytes_per_s;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, pair->from);
        cli_table_cell(table, CLI_PLAIN, pair->to);
        cli_table_take(table, CLI_PLAIN, g_strdup_printf("%u", pair->landed));
        cli_table_take(table, pair->failed ? CLI_WARN : CLI_PLAIN, g_strdup_printf("%u", pair->failed));
        cli_table_take(table, CLI_PLAIN, duration(pair->move_ms));
        cli_table_take(table, CLI_PLAIN, duration(pair->transfer_ms));
        cli_table_take(
            table, CLI_PLAIN, pair->pause_ms ? g_strdup_printf("%" G_GUINT64_FORMAT " ms", pair->pause_ms) : NULL);
        cli_table_take(table, CLI_PLAIN, speed ? cli_format_rate(speed) : NULL);
        cli_table_take(table, CLI_PLAIN,
            pair->forecast_off_permille
                ? g_strdup_printf("%" G_GUINT64_FORMAT " %%", (pair->forecast_off_permille + 5) / 10)
                : NULL);
    }
    cli_table_append(table, out, 0);
}

static void add_median(JsonBuilder *json, const char *name, guint64 median)
{
    cli_json_known(json, name, median > 0, (gint64)median);
}

void cli_moves_pairs_json(JsonBuilder *json, const GPtrArray *pairs)
{
    json_builder_begin_array(json);
    for (guint i = 0; i < pairs->len; i++) {
        const HaMovePair *pair = pairs->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "from", pair->from);
        cli_json_text(json, "to", pair->to);
        cli_json_int(json, "landed", pair->landed);
        cli_json_int(json, "failed", pair->failed);
        add_median(json, "move_ms", pair->move_ms);
        add_median(json, "migration_ms", pair->transfer_ms);
        add_median(json, "pause_ms", pair->pause_ms);
        add_median(json, "bandwidth_bytes_per_s", pair->bandwidth_bytes_per_s);
        add_median(json, "forecast_off_permille", pair->forecast_off_permille);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}
