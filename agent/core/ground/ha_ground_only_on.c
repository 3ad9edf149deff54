/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A soft only-on or not-on rule stops no migration and no recovery, and nothing moves the VMs back. A license may
 * depend on it. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/model/ha_group_members.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/util/ha_vm_name.h"

static gboolean takes(const HaView *view, const HaConfigVm *vm, const char *name)
{
    const HaConfigNode *node = ha_config_find_node(view->config, name);
    guint64 capacity_mib = 0, used_mib = 0;

    if (!node || node->state != HA_NODE_ONLINE || node->standby || node->maintenance ||
        ha_node_wish(node)->kind == HA_WISH_DRAIN || !ha_view_report(view, name))
        return FALSE;
    ha_view_node_mem(view, name, &capacity_mib, &used_mib);
    return used_mib + ha_view_vm_mem_mib(view, vm->name) <= capacity_mib && !ha_group_forbids(view, vm, name);
}

/* Only the planner can tell which hosts a location constraint leaves open. */
static gboolean may_be_bound(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;

    return (needs && needs->host_device) || ha_ground_local_disk(view, vm) || vm->banned->len || vm->tied->len ||
           vm->scored->len;
}

static HaRemedy remedy_of(const HaView *view, const HaPlacement *rule, const HaConfigVm *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    const char *change = rule->of_group ? "add the VM's host to only_on" : "change the rule";

    if (may_be_bound(view, vm))
        return ha_remedy("%s, or see with `hactl explain %s` what it takes to move the VM", change, typed);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        if (ha_rules_wants(view->config, vm, node) && takes(view, vm, node))
            return ha_remedy("run `hactl migrate %s --to %s`, or %s", typed, node, change);
    }
    return ha_remedy("migrate the VM when an allowed host can take it, or %s", change);
}

static void judge_rule(const HaGround *self, const HaView *view, const HaPlacement *rule, GPtrArray *concerns)
{
    g_autoptr(GArray) members = ha_violation_running(view, rule);
    const HaConfigVm *first = NULL;
    g_autofree char *text = NULL;
    guint n = 0;

    for (guint i = 0; i < members->len; i++) {
        const HaConfigVm *vm = g_array_index(members, HaViolationMember, i).vm;
        g_autofree char *violation = vm->pin ? NULL : ha_violation_of(view->config, rule, members, i);
        if (violation && n++ == 0) {
            first = vm;
            text = g_steal_pointer(&violation);
        }
    }
    if (first == NULL)
        return;
    g_autofree char *more = n > 1 ? g_strdup_printf(", like %u more of its VMs", n - 1) : g_strdup("");
    ha_finding_add(
        concerns, self->id, HA_FINDING_WARNING, rule->name, remedy_of(view, rule, first), "%s%s", text, more);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    HaPlacementIter iter = ha_placements_all(view->config->placements, view->config->groups);

    HA_EACH_PLACEMENT (rule, iter)
        if (rule->strength == HA_RULE_SOFT && (rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON))
            judge_rule(self, view, rule, concerns);
}

const HaGround ha_ground_only_on = {.id = "only-on", .judge = judge};
