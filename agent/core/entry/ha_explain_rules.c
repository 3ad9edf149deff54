/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain_rules.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_override.h"

static void say_violation(const HaView *view, const HaConfigVm *vm, const HaGroup *group, GPtrArray *lines)
{
    g_autoptr(GArray) members = ha_violation_members(view, group);

    for (guint i = 0; i < members->len; i++) {
        gboolean own = g_array_index(members, HaViolationMember, i).vm == vm;
        g_autofree char *text = own ? ha_violation_of(view->config, group, members, i) : NULL;
        if (text)
            g_ptr_array_add(lines, g_strconcat(text, "; hactl restores the rule when a host can take the VMs", NULL));
    }
}

static void say_way_out(const HaView *view, const HaConfigVm *vm, const char *node, GPtrArray *lines)
{
    g_autofree char *remedy = ha_config_vm_to(vm) ? NULL : ha_plan_override_way_out(view, vm->name);

    if (remedy == NULL)
        return;
    g_autofree char *rule = ha_rules_affinity_text(ha_config_group_of(view->config, vm));
    g_ptr_array_add(lines, g_strdup_printf("%s keeps %s on %s; %s", rule, vm->name, node, remedy));
}

void ha_explain_rules_vm(const HaView *view, const HaConfigVm *vm, GPtrArray *lines)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    const char *node = ha_view_where(view, vm->name).node;

    if (!group || !node)
        return;
    g_autofree char *outside = ha_rules_outside(group, vm->name, "runs on", node);
    if (outside)
        g_ptr_array_add(
            lines, g_strconcat(outside, "; the rule is a preference unless only_on_strength is hard", NULL));
    say_violation(view, vm, group, lines);
    say_way_out(view, vm, node, lines);
}

static gboolean has_hard_affinity(const HaConfig *config)
{
    for (guint i = 0; i < config->groups->len; i++)
        if (ha_rules_hard_affinity(config->groups->pdata[i]))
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
