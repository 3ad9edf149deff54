/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_rule.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/requests/ha_placement_check.h"
#include "agent/io/io_record_json.h"
#include "agent/wire/wire_manifest.h"

const Hactl__ViewRule *cli_rule_find(const Hactl__View *view, const char *name)
{
    for (gsize i = 0; i < view->n_rules; i++)
        if (!view->rules[i]->of_group && g_str_equal(view->rules[i]->rule->name, name))
            return view->rules[i];
    return NULL;
}

HaPlacement *cli_rule_read(const Hactl__ViewRule *message)
{
    HaPlacement *rule = wire_record_read(&wire_placement, message->rule); /* wire_result_decode has checked it */

    rule->of_group = message->of_group;
    if (rule->of_group)
        g_ptr_array_add(rule->groups, g_strdup(rule->name));
    return rule;
}

gboolean cli_rule_bans(const Hactl__View *view, const char *vm, const char *group, const char *node)
{
    const Hactl__ViewNode *host = cli_view_node(view, node);

    for (gsize i = 0; i < view->n_rules; i++) {
        g_autoptr(HaPlacement) rule = cli_rule_read(view->rules[i]);
        if (rule->enabled && !rule->of_group && ha_placement_bans(rule) &&
            ha_placement_side(rule, vm ? vm : "", group) >= 0 &&
            !ha_placement_accepts(rule, node, host ? host->site : NULL))
            return TRUE;
    }
    return FALSE;
}

gboolean cli_rule_supported(const Hactl__View *view, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        if (!view->nodes[i]->report || view->nodes[i]->report->knows_rules)
            continue;
        g_autofree char *why = ha_placement_too_old(view->nodes[i]->node);
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, why);
        return FALSE;
    }
    return TRUE;
}

static const char *state_word(const Hactl__ViewRule *message)
{
    if (!message->rule->enabled)
        return "disabled";
    if (message->pending)
        return "pending";
    if (!message->violation)
        return "holds";
    return message->rule->strength == HA_RULE_HARD && message->rule->kind != HA_PLACEMENT_PREFER ? "violated" : "unmet";
}

static CliColour state_colour(const Hactl__ViewRule *message)
{
    if (!message->rule->enabled)
        return CLI_DIM;
    return message->violation || message->pending ? CLI_WARN : CLI_GOOD;
}

void cli_rule_show_list(const CliStyle *style, const Hactl__View *view, GString *out)
{
    static const char *const headings[] = {"RULE", "STATE", "STRENGTH", "PLACEMENT"};
    g_autoptr(CliTable) table = cli_table_new(style);

    for (gsize i = 0; i < G_N_ELEMENTS(headings); i++)
        cli_table_column(table, headings[i], CLI_COLUMN_LEFT);
    cli_table_column(table, "VMS", CLI_COLUMN_BELOW);
    for (gsize i = 0; i < view->n_rules; i++) {
        const Hactl__ViewRule *message = view->rules[i];
        g_autoptr(HaPlacement) rule = cli_rule_read(message);
        cli_table_row(table);
        cli_table_take(table, CLI_PLAIN, g_strconcat(rule->of_group ? "@" : "", rule->name, NULL));
        cli_table_cell(table, state_colour(message), state_word(message));
        cli_table_cell(table, CLI_PLAIN, ha_rule_strength_word(rule->strength));
        cli_table_take(table, CLI_PLAIN, ha_placement_demand(rule));
        cli_table_take(table, CLI_PLAIN, ha_placement_subjects(rule));
        if (message->violation && !style->no_headings)
            cli_table_remark(table, message->violation);
    }
    cli_table_append(table, out, 0);
    if (!view->n_rules && !style->no_headings)
        g_string_append(out, "no placement rules; see 'hactl help rule add'\n");
}

void cli_rule_show_unmet(const CliStyle *style, const Hactl__View *view, GString *out)
{
    for (gsize i = 0; i < view->n_rules; i++) {
        g_autoptr(HaPlacement) rule = view->rules[i]->violation ? cli_rule_read(view->rules[i]) : NULL;
        if (!rule || rule->strength != HA_RULE_SOFT || !ha_placement_relates(rule))
            continue;
        g_autofree char *line = cli_show_wrap(style, view->rules[i]->violation, 2);
        g_string_append_printf(out, "  %s\n", line);
    }
}

void cli_rule_json_all(JsonBuilder *json, const Hactl__View *view)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_rules; i++) {
        g_autoptr(HaPlacement) rule = cli_rule_read(view->rules[i]);
        json_builder_begin_object(json);
        io_record_json_members(json, &ha_placement_record, rule, TRUE);
        cli_json_bool(json, "of_group", rule->of_group);
        cli_json_text(json, "state", state_word(view->rules[i]));
        cli_json_text(json, "violation", view->rules[i]->violation);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}
