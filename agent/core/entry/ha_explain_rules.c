/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain_rules.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_override.h"

static const char *consequence(const HaPlacement *rule)
{
    if (rule->strength == HA_RULE_HARD)
        return "hactl restores the rule when a host can take the VMs";
    return rule->of_group && rule->kind == HA_PLACEMENT_ONLY_ON
               ? "the rule is a preference unless only_on_strength is hard"
               : "a soft rule moves no running VM";
}

static void say_rule(const HaView *view, const HaConfigVm *vm, const HaPlacement *rule, GPtrArray *lines)
{
    g_autofree char *settings = ha_placement_text(rule);
    g_autoptr(GArray) members =
        rule->strength == HA_RULE_HARD ? ha_violation_members(view, rule) : ha_violation_running(view, rule);

    if (!rule->of_group)
        g_ptr_array_add(lines, g_strdup_printf("rule %s (%s)", rule->name, settings));
    for (guint i = 0; rule->kind != HA_PLACEMENT_PREFER && i < members->len; i++) {
        gboolean own = g_array_index(members, HaViolationMember, i).vm == vm;
        g_autofree char *text = own ? ha_violation_of(view->config, rule, members, i) : NULL;
        if (text)
            g_ptr_array_add(lines, g_strconcat(text, "; ", consequence(rule), NULL));
    }
}

static void say_way_out(const HaView *view, const HaConfigVm *vm, const char *node, GPtrArray *lines)
{
    g_autofree char *remedy = ha_config_vm_to(vm) ? NULL : ha_plan_override_way_out(view, vm->name);

    if (remedy == NULL)
        return;
    g_autofree char *rule = ha_rules_affinity_text(view->config, vm);
    g_ptr_array_add(lines, g_strdup_printf("%s keeps %s on %s; %s", rule, vm->name, node, remedy));
}

void ha_explain_rules_vm(const HaView *view, const HaConfigVm *vm, GPtrArray *lines)
{
    const char *node = ha_view_where(view, vm->name).node;
    HaPlacementIter iter = ha_rules_for(view->config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        say_rule(view, vm, rule, lines);
    if (node)
        say_way_out(view, vm, node, lines);
}

static gboolean has_hard_affinity(const HaConfig *config)
{
    HaPlacementIter iter = ha_placements_all(config->placements, config->groups);

    HA_EACH_PLACEMENT (rule, iter)
        if (ha_placement_relates(rule) && rule->strength == HA_RULE_HARD)
            return TRUE;
    return FALSE;
}

void ha_explain_rules_node(const HaView *view, const HaConfigNode *node, GPtrArray *lines)
{
    HaOverride override = ha_override_of(view->config, node->node);

    if (override != HA_OVERRIDE_NONE && has_hard_affinity(view->config)) {
        g_autofree char *cause = ha_override_cause(override, node->node);
        g_ptr_array_add(
            lines, g_strconcat(
                       "its VMs leave against hard affinity and anti-affinity if they have to, because ", cause, NULL));
    }
    for (guint i = 0; ha_node_wish(node)->kind == HA_WISH_DRAIN && i < view->config->vms->len; i++)
        if (ha_view_is_on(view, view->config->vms->pdata[i], node->node))
            say_way_out(view, view->config->vms->pdata[i], node->node, lines);
}
