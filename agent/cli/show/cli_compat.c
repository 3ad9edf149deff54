/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_compat.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_outlook.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/util/ha_types.h"

#include <string.h>

#define NAMES_SHOWN 4u

/* "node1 node2 node3 node4 and 28 more" */
static char *names(char *const *all, gsize n)
{
    GString *text = g_string_new(NULL);
    gsize shown = n <= NAMES_SHOWN + 1 ? n : NAMES_SHOWN; /* "and 1 more" is as long as a name */
    for (gsize i = 0; i < shown; i++)
        g_string_append_printf(text, "%s%s", i ? " " : "", all[i]);
    if (shown < n)
        g_string_append_printf(text, " and %u more", (guint)(n - shown));
    return g_string_free(text, FALSE);
}

static gboolean is_refused(const Hactl__Compat *compat, const char *node)
{
    for (gsize i = 0; i < compat->n_cases; i++) {
        const Hactl__CompatCase *one = compat->cases[i];
        if (one->block == HA_BLOCK_NONE)
            continue;
        if (one->n_nodes == 0)
            return TRUE;
        for (gsize k = 0; k < one->n_nodes; k++)
            if (strcmp(one->nodes[k], node) == 0)
                return TRUE;
    }
    return FALSE;
}

const Hactl__CompatCase *cli_compat_refusal(const Hactl__Compat *compat)
{
    for (gsize i = 0; i < compat->n_cases; i++)
        if (compat->cases[i]->block != HA_BLOCK_NONE)
            return compat->cases[i];
    return NULL;
}

gboolean cli_compat_has_target(const Hactl__Compat *compat)
{
    for (gsize i = 0; i < compat->n_nodes; i++)
        if (g_strcmp0(compat->nodes[i], compat->from) != 0 && !is_refused(compat, compat->nodes[i]))
            return TRUE;
    return FALSE;
}

/* ---- people ---- */

/* To the only host that was asked about, or to all: they differ little where hosts are alike. */
static void show_outlook(const CliStyle *style, const Hactl__Compat *compat, GString *out)
{
    const Hactl__Outlook *longest = NULL;
    for (gsize i = 0; i < compat->n_outlooks; i++)
        if (!longest || compat->outlooks[i]->high_ms > longest->high_ms)
            longest = compat->outlooks[i];
    if (!longest)
        return;
    g_autofree char *time = cli_outlook_time(longest), *pause = cli_outlook_pause(longest);
    g_string_append_printf(out, "  estimated migration time %s, downtime up to %s\n", time, pause);
    g_autofree char *disks = cli_outlook_disks(longest);
    if (disks)
        g_string_append_printf(out, "  %s of disk data is copied first, while the VM keeps running\n", disks);
    if (longest->may_not_end)
        cli_style_append(style, out, CLI_WARN,
            "  the migration may not converge: the guest's dirty rate is close to the available bandwidth\n");
}

static void show_one(const CliStyle *style, const Hactl__Compat *compat, const char *vm, GString *out)
{
    g_autoptr(GString) open = g_string_new(NULL);
    if (compat->from && compat->n_nodes == 1 && strcmp(compat->nodes[0], compat->from) == 0) {
        g_string_append_printf(out, "%s is already running on %s\n", vm, compat->from);
        return;
    }
    for (gsize i = 0; i < compat->n_nodes; i++)
        if (g_strcmp0(compat->nodes[i], compat->from) != 0 && !is_refused(compat, compat->nodes[i]))
            g_string_append_printf(open, " %s", compat->nodes[i]);
    g_autofree char *text = cli_format_wrap(open->str, 0, 2, style->width);
    cli_style_append(style, out, CLI_BOLD, "%s", vm);
    g_string_append_printf(out, ", %s%s: ", compat->from ? "on " : "not running", compat->from ? compat->from : "");
    if (!open->len)
        cli_style_append(
            style, out, CLI_BAD, "%s", compat->from ? "cannot migrate live to any host" : "cannot start on any host");
    else
        g_string_append_printf(out, "%s%s", compat->from ? "can migrate live to" : "can start on", text);
    g_string_append_c(out, '\n');
    show_outlook(style, compat, out);
}

static void show_all(const CliStyle *style, const Hactl__Compat *compat, GString *out)
{
    guint held = compat->n_vms - MIN(compat->n_free, compat->n_vms);
    g_autofree char *where = compat->n_nodes == 1 ? g_strdup(compat->nodes[0])
                                                  : g_strdup_printf("any of the %u hosts", (guint)compat->n_nodes);
    cli_style_append(style, out, held ? CLI_WARN : CLI_GOOD, "%u of %u VM%s can migrate to %s", compat->n_free,
        compat->n_vms, compat->n_vms == 1 ? "" : "s", where);
    g_string_append(out, held ? "; exceptions:\n" : "\n");
}

static void show_cases(const CliStyle *style, const Hactl__Compat *compat, const char *vm, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    if (!vm)
        cli_table_column(table, "VMS", CLI_COLUMN_WRAP);
    cli_table_column(table, "HOSTS", CLI_COLUMN_WRAP);
    cli_table_column(table, "", CLI_COLUMN_LEFT);
    cli_table_column(table, "REASON AND REMEDY", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < compat->n_cases; i++) {
        const Hactl__CompatCase *one = compat->cases[i];
        gboolean refused = one->block != HA_BLOCK_NONE;
        cli_table_row(table);
        if (!vm)
            cli_table_take(table, CLI_PLAIN, names(one->vms, one->n_vms));
        cli_table_take(table, CLI_PLAIN, one->n_nodes ? names(one->nodes, one->n_nodes) : g_strdup("any"));
        cli_table_cell(table, refused ? CLI_BAD : CLI_WARN, refused ? "blocked" : "warning");
        cli_table_take(table, CLI_PLAIN,
            g_strdup_printf("%s%s%s", one->reason ? one->reason : ha_block_text((HaBlock)one->block, NULL),
                one->remedy ? "; " : "", one->remedy ? one->remedy : ""));
    }
    cli_table_append(table, out, 2);
}

void cli_compat_show(const CliStyle *style, const Hactl__Compat *compat, const char *vm, GString *out)
{
    if (vm)
        show_one(style, compat, vm, out);
    else
        show_all(style, compat, out);
    show_cases(style, compat, vm, out);
}

/* ---- programs ---- */

static void put_names(JsonBuilder *json, const char *name, char *const *all, gsize n)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (gsize i = 0; i < n; i++)
        json_builder_add_string_value(json, all[i]);
    json_builder_end_array(json);
}

void cli_compat_json(JsonBuilder *json, const Hactl__Compat *compat, const char *vm)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm);
    cli_json_text(json, "from", compat->from);
    put_names(json, "nodes", compat->nodes, compat->n_nodes);
    cli_json_int(json, "vms", compat->n_vms);
    cli_json_int(json, "vms_free", compat->n_free);
    json_builder_set_member_name(json, "exceptions");
    json_builder_begin_array(json);
    for (gsize i = 0; i < compat->n_cases; i++) {
        const Hactl__CompatCase *one = compat->cases[i];
        json_builder_begin_object(json);
        cli_json_bool(json, "refused", one->block != HA_BLOCK_NONE);
        cli_json_text(json, "block", ha_block_word((HaBlock)one->block));
        cli_json_text(json, "reason", one->reason);
        cli_json_text(json, "remedy", one->remedy);
        put_names(json, "nodes", one->nodes, one->n_nodes);
        put_names(json, "vms", one->vms, one->n_vms);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_set_member_name(json, "moves");
    json_builder_begin_array(json);
    for (gsize i = 0; i < compat->n_outlooks; i++) {
        json_builder_begin_object(json);
        cli_json_text(json, "to", compat->outlooks[i]->node);
        cli_json_int(json, "estimate_ms", compat->outlooks[i]->likely_ms);
        cli_outlook_json(json, compat->outlooks[i]);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
}
