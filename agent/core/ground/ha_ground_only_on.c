/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A soft only_on stops no migration and no recovery, and nothing moves the VMs back. A license may depend on it. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/model/ha_group_members.h"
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

static HaRemedy remedy_of(const HaView *view, const HaGroup *group, const HaConfigVm *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);

    if (may_be_bound(view, vm))
        return ha_remedy(
            "add the VM's host to only_on, or see with `hactl explain %s` what it takes to move the VM", typed);
    for (guint i = 0; i < group->only_on->len; i++)
        if (takes(view, vm, group->only_on->pdata[i]))
            return ha_remedy("run `hactl migrate %s --to %s`, or add the host to only_on", typed,
                (const char *)group->only_on->pdata[i]);
    return ha_remedy("migrate the VM when one of those hosts can take it, or add its host to only_on");
}

static void judge_group(const HaGround *self, const HaView *view, const HaGroup *group, GPtrArray *concerns)
{
    const HaConfigVm *first = NULL;
    guint n = 0;

    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_config_group_of(view->config, vm) != group || vm->pin)
            continue;
        const char *node = ha_view_where(view, vm->name).node;
        if (node && !ha_rules_wants(group, node) && n++ == 0)
            first = vm;
    }
    if (first == NULL)
        return;
    g_autofree char *text = ha_rules_outside(group, first->name, "runs on", ha_view_where(view, first->name).node);
    g_autofree char *more = n > 1 ? g_strdup_printf(", like %u more of its VMs", n - 1) : g_strdup("");
    ha_finding_add(
        concerns, self->id, HA_FINDING_WARNING, group->name, remedy_of(view, group, first), "%s%s", text, more);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->groups->len; i++) {
        const HaGroup *group = view->config->groups->pdata[i];
        if (group->only_on->len && group->only_on_strength == HA_RULE_SOFT)
            judge_group(self, view, group, concerns);
    }
}

const HaGround ha_ground_only_on = {.id = "only-on", .judge = judge};
