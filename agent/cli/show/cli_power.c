/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_power.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"

#define HEADING "Power loss"
#define INDENT 12u /* behind the heading */

HaPower cli_power_of(const Hactl__ViewNode *node)
{
    return (HaPower){node->power < HA_POWER_WAYS ? (HaPowerWay)node->power : HA_POWER_UNKNOWN, node->power_s};
}

gboolean cli_power_sbd(const Hactl__ViewNode *node, HaSbd *ret_sbd)
{
    g_autofree HaFact *facts = g_new0(HaFact, node->n_sbd);
    g_autoptr(GPtrArray) list = g_ptr_array_new();
    for (gsize i = 0; i < node->n_sbd; i++) {
        const Hactl__Fact *fact = node->sbd[i];
        facts[i] = (HaFact){fact->id, fact->subject ? fact->subject : (char *)"", fact->text, fact->value};
        g_ptr_array_add(list, &facts[i]);
    }
    return ha_sbd_read(list, ret_sbd);
}

gboolean cli_power_any_without_disk(const Hactl__View *view)
{
    HaSbd sbd;
    for (gsize i = 0; i < view->n_nodes; i++)
        if (cli_power_sbd(view->nodes[i], &sbd) && sbd.runs && !sbd.disk)
            return TRUE;
    return FALSE;
}

void cli_power_show(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(GPtrArray) groups = ha_power_groups_new();
    gboolean all = TRUE;
    for (gsize i = 0; i < view->n_nodes; i++) {
        all &= cli_power_of(view->nodes[i]).way != HA_POWER_UNKNOWN;
        ha_power_groups_add(groups, view->nodes[i]->node, cli_power_of(view->nodes[i]));
    }
    for (guint i = 0; i < groups->len; i++) {
        const HaPowerGroup *group = groups->pdata[i];
        g_autofree char *text = ha_power_text(group->power);
        g_autofree char *line = g_strconcat(all && groups->len == 1 ? "any host" : group->hosts->str, ": ", text, NULL);
        g_autofree char *wrapped = cli_format_wrap(line, INDENT, INDENT, style->width);
        cli_style_append(style, out, CLI_BOLD, "%-*s", (int)INDENT - 2, i == 0 ? HEADING : "");
        g_string_append(out, "  ");
        cli_style_append(style, out, ha_power_recovers(group->power.way) ? CLI_PLAIN : CLI_WARN, "%s", wrapped);
        g_string_append_c(out, '\n');
    }
}

void cli_power_json(JsonBuilder *json, const Hactl__ViewNode *node)
{
    HaPower power = cli_power_of(node);
    cli_json_text(json, "power_loss", ha_power_word(power.way));
    cli_json_known(json, "power_loss_recovery_s", power.recovery_s > 0, power.recovery_s);
}
