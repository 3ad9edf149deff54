/* SPDX-License-Identifier: GPL-2.0-or-later */
/* storage cancel, storage list: disks that are on their way to another storage. */
#include "agent/commands/cmd.h"

#include "agent/ops/vm/cli_disk.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/util/ha_vm_name.h"

#include <stdio.h>

#define END_MS 30000
#define LOOK_MS 100

/* Returns: borrowed, nullable. */
static const DkCopy *copy_of(const GPtrArray *copies, const char *vm)
{
    for (guint i = 0; i < copies->len; i++)
        if (g_str_equal(((const DkCopy *)copies->pdata[i])->vm, vm))
            return copies->pdata[i];
    return NULL;
}

/* Its host forgets it everywhere when nothing is left of it. Returns: FALSE: that takes longer, or Ctrl-C came. */
static gboolean has_ended(const char *vm, const DkCopy *copy)
{
    gint64 until_ms = cli_interrupt_now_ms() + END_MS;
    cli_interrupt_catch();
    for (;;) {
        g_autoptr(GPtrArray) copies = cli_disk_copies("storage cancel", NULL);
        const DkCopy *now = copies ? copy_of(copies, vm) : copy;
        if (!now || g_strcmp0(now->id, copy->id) != 0)
            return TRUE;
        if (cli_interrupt_now_ms() > until_ms || !cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS))
            return FALSE;
    }
}

static CliExit cmd_storage_cancel(CliRun *run, GError **error)
{
    const char *vm = run->options.args[0], *words[] = {"cancel", vm, NULL};
    g_autofree char *title = g_strdup_printf("storage cancel %s", vm);
    g_autoptr(GPtrArray) copies = cli_disk_copies(title, error);
    if (!copies)
        return cli_error_exit(*error);
    const DkCopy *copy = copy_of(copies, vm);
    if (!copy) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: no disk of this VM is being copied; run 'hactl storage list' to see the running disk copies", title);
        return CLI_EXIT_REFUSED;
    }
    g_autoptr(WireResult) result = cli_disk_order(copy->node, words, title, error);
    if (!result)
        return CLI_EXIT_FAILED;
    gboolean ended = has_ended(vm, copy);
    g_auto(DkState) end = {0};
    if (ended && !cli_disk_state(copy->node, vm, &end, error))
        return CLI_EXIT_FAILED;
    if (g_strcmp0(end.id, copy->id) == 0 ? end.kind == DK_STATE_MOVED : end.id != NULL) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: too late: disk %s was already moved to %s; run 'hactl job list' to see whether further disks are "
            "being copied",
            title, copy->disk, copy->to);
        return CLI_EXIT_REFUSED;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        json_builder_begin_object(json);
        cli_json_text(json, "vm", vm);
        cli_json_text(json, "disk", copy->disk);
        json_builder_end_object(json);
        cli_json_print(json, TRUE);
    } else {
        printf("the copy of disk %s of %s %s\n", copy->disk, vm,
            ended ? "was canceled; the disk stays where it is" : "is being canceled, unless it completes first");
    }
    return CLI_EXIT_DONE;
}

/* ---- list ---- */

static void add_json(JsonBuilder *json, const DkCopy *copy, const DkState *state)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", copy->vm);
    cli_json_text(json, "disk", copy->disk);
    cli_json_text(json, "node", copy->node);
    cli_json_text(json, "from", copy->from);
    cli_json_text(json, "to", copy->to);
    cli_json_text(json, "state", state->id ? dk_state_word(state->kind) : NULL);
    cli_json_known(json, "done_bytes", state->total_bytes > 0, (gint64)state->done_bytes);
    cli_json_known(json, "total_bytes", state->total_bytes > 0, (gint64)state->total_bytes);
    cli_json_text(json, "reason", state->why);
    json_builder_end_object(json);
}

static char *progress_of(const DkState *state)
{
    if (!state->id)
        return g_strdup("unknown (no report from the host)");
    if (state->why)
        return g_strdup_printf("%s: %s", state->kind == DK_STATE_FAILED ? "failed" : "waiting", state->why);
    return g_strdup_printf("%u %%", state->total_bytes ? (guint)(100 * state->done_bytes / state->total_bytes) : 0);
}

static void add_row(CliTable *table, const DkCopy *copy, const DkState *state)
{
    g_autofree char *progress = progress_of(state);
    cli_table_row(table);
    cli_table_cell(table, CLI_PLAIN, copy->vm);
    cli_table_cell(table, CLI_PLAIN, copy->disk);
    cli_table_cell(table, CLI_PLAIN, copy->node);
    cli_table_cell(table, CLI_PLAIN, copy->to);
    cli_table_cell(table, state->why ? CLI_WARN : CLI_PLAIN, progress);
}

static CliExit cmd_storage_list(CliRun *run, GError **error)
{
    g_autoptr(GPtrArray) copies = cli_disk_copies("storage list", error);
    if (!copies)
        return cli_error_exit(*error);
    g_autoptr(JsonBuilder) json = json_builder_new();
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "DISK", CLI_COLUMN_LEFT);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "COPIED", CLI_COLUMN_WRAP);
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "copies");
    json_builder_begin_array(json);
    for (guint i = 0; i < copies->len; i++) {
        const DkCopy *copy = copies->pdata[i];
        g_auto(DkState) state = {0};
        cli_disk_state(copy->node, copy->vm, &state, NULL); /* a lost host says nothing */
        add_json(json, copy, &state);
        add_row(table, copy, &state);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    if (run->options.json) {
        cli_json_print(json, TRUE);
    } else if (copies->len) {
        g_autoptr(GString) out = g_string_new(NULL);
        cli_table_append(table, out, 0);
        fputs(out->str, stdout);
    } else {
        printf("no disk is being copied\n");
    }
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_storage_cancel = {
    .subject = CLI_SUBJECT_VMS,
    .name = "storage cancel",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Cancel a disk copy",
    .about = "The VM keeps its old disk, and the unfinished copy is removed. The job of the storage move is "
             "canceled too, as by 'hactl job cancel'.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl storage cancel web1\n",
    .run = cmd_storage_cancel,
};

const CliVerb cmd_verb_storage_list = {
    .subject = CLI_SUBJECT_VMS,
    .name = "storage list",
    .arguments = "",
    .summary = "List the running disk copies and their progress",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl storage list\n",
    .run = cmd_storage_list,
};
