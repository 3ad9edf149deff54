/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_group_members.h"

/* A start that Pacemaker has begun ends on its host, whatever rule comes meanwhile. */
static const char *host_of(const HaView *view, const char *vm, const HaConfigVm *known)
{
    const char *node = ha_view_where(view, vm).node;
    for (guint i = 0; !node && known && i < known->places->len; i++) {
        const HaConfigPlace *place = known->places->pdata[i];
        const HaConfigNode *host = ha_config_find_node(view->config, place->node);
        if (place->pending == HA_OP_START && host && host->state == HA_NODE_ONLINE)
            node = place->node;
    }
    return node;
}

HaRulesMember *ha_group_member(const HaView *view, const char *vm, const char *group)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    HaRulesMember *member = ha_rules_member_new(vm, group, host_of(view, vm, known));
    for (guint i = 0; known && i < known->places->len; i++) {
        const HaConfigPlace *place = known->places->pdata[i];
        if (g_strcmp0(place->node, member->node) == 0)
            member->failures = place->failures;
    }
    return member;
}

GPtrArray *ha_group_members(const HaView *view)
{
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_rules_member_free);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (vm->group)
            g_ptr_array_add(members, ha_group_member(view, vm->name, vm->group));
    }
    return members;
}

gboolean ha_group_forbids(const HaView *view, const HaConfigVm *vm, const char *node)
{
    g_autoptr(HaRules) rules = ha_rules_of(view->config);
    g_autoptr(GPtrArray) members = ha_group_members(view);
    for (guint i = 0; i < members->len; i++) {
        const HaRulesMember *member = members->pdata[i];
        ha_rules_put(rules, member->vm, member->group, member->node);
    }
    return ha_rules_forbid(rules, vm->name, vm->group, node, NULL);
}

GPtrArray *ha_group_nodes(const HaConfig *config)
{
    GPtrArray *nodes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < config->nodes->len; i++)
        g_ptr_array_add(nodes, g_strdup(((const HaConfigNode *)config->nodes->pdata[i])->node));
    return nodes;
}
