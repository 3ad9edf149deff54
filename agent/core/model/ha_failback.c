/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_failback.h"

#include "agent/core/model/ha_rules.h"

gboolean ha_failback_is_away(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    const HaGroup *group = ha_config_group_of(config, vm);

    return node && group && group->failback == HA_FAILBACK_YES && !ha_rules_prefers(config, vm, node);
}

gboolean ha_failback_moves(const HaConfigVm *vm)
{
    return vm && vm->pin && vm->pin_reason == HA_REASON_BALANCE && g_strcmp0(vm->pin_by, HA_FAILBACK_BY) == 0;
}

const char *ha_failback_placed(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    if (!vm->placed)
        return NULL;
    g_auto(GStrv) hosts = g_strsplit(vm->placed, " ", -1);
    const HaConfigNode *home = vm->home ? ha_config_find_node(config, vm->home) : NULL;
    if (home && !ha_node_wish(home)->stays && g_strv_contains((const char *const *)hosts, home->node))
        node = home->node;
    return ha_failback_is_away(config, vm, node) && g_strv_contains((const char *const *)hosts, node) ? node : NULL;
}

void ha_failback_place(
    const HaConfig *config, const HaConfigVm *vm, const char *from, const char *to, GPtrArray *changes)
{
    if (!ha_failback_is_away(config, vm, to))
        return;
    g_autofree char *hosts = g_strjoin(" ", to, ha_failback_placed(config, vm, from), NULL);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PLACED_SET, vm->name, NULL, hosts));
}
