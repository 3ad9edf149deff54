/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_placements.h"

#include "agent/core/util/ha_sorted.h"

static void vm_free(HaPlacedVm *vm)
{
    g_free(vm->vm);
    g_free(vm->group);
    g_ptr_array_unref(vm->rules);
    g_free(vm);
}

HaPlacements *ha_placements_new(GPtrArray *rules)
{
    HaPlacements *placements = g_new0(HaPlacements, 1);

    placements->rules = rules;
    placements->vms = g_ptr_array_new_with_free_func((GDestroyNotify)vm_free);
    placements->members = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    return placements;
}

void ha_placements_add_vm(HaPlacements *placements, const char *vm, const char *group)
{
    HaPlacedVm *placed = g_new0(HaPlacedVm, 1);

    *placed = (HaPlacedVm){g_strdup(vm), g_strdup(group ? group : HA_GROUP_DEFAULT), g_ptr_array_new()};
    g_ptr_array_add(placements->vms, placed);
}

void ha_placements_free(HaPlacements *placements)
{
    if (!placements)
        return;
    g_ptr_array_unref(placements->members);
    g_ptr_array_unref(placements->vms);
    g_ptr_array_unref(placements->rules);
    g_free(placements);
}

/* ---- the index ---- */

static GPtrArray *find_members(const HaPlacements *placements, const HaPlacement *rule)
{
    GPtrArray *members = g_ptr_array_new();
    gboolean by_group = rule->of_group || rule->groups->len;

    for (guint i = 0; rule->enabled && i < (by_group ? placements->vms : rule->vms)->len; i++) {
        HaPlacedVm *vm = by_group ? placements->vms->pdata[i] : ha_sorted_find(placements->vms, rule->vms->pdata[i]);
        if (vm && ha_placement_side(rule, vm->vm, vm->group) >= 0)
            g_ptr_array_add(members, vm);
    }
    return members;
}

/* Merges the bonds of @members. Those without one join it, or @fresh (nullable) if none has one. */
static void bind(const HaPlacements *placements, const GPtrArray *members, const char *fresh)
{
    const char *bond = NULL;

    for (guint i = 0; !bond && i < members->len; i++)
        bond = ((const HaPlacedVm *)members->pdata[i])->bond;
    bond = bond ? bond : fresh;
    for (guint i = 0; i < members->len; i++) {
        HaPlacedVm *member = members->pdata[i];
        const char *old = member->bond;
        member->bond = bond;
        for (guint j = 0; old && old != bond && j < placements->vms->len; j++) {
            HaPlacedVm *other = placements->vms->pdata[j];
            other->bond = other->bond == old ? bond : other->bond;
        }
    }
}

static void link_affinity(const HaPlacements *placements, const HaPlacement *rule)
{
    g_autoptr(GPtrArray) members = find_members(placements, rule);
    gboolean sticky = FALSE;

    for (guint i = 0; i < members->len; i++)
        sticky |= ((const HaPlacedVm *)members->pdata[i])->sticky;
    for (guint i = 0; i < members->len; i++)
        ((HaPlacedVm *)members->pdata[i])->sticky = sticky;
    if (ha_placement_binds(rule))
        bind(placements, members, NULL);
}

void ha_placements_link(HaPlacements *placements, const GPtrArray *groups)
{
    HaPlacement affinity;

    ha_sorted_sort(placements->vms);
    for (guint i = 0; i < placements->rules->len; i++) {
        HaPlacement *rule = placements->rules->pdata[i];
        GPtrArray *members = find_members(placements, rule);
        g_ptr_array_add(placements->members, members);
        for (guint j = 0; j < members->len; j++) {
            HaPlacedVm *vm = members->pdata[j];
            g_ptr_array_add(vm->rules, rule);
            vm->sticky |= !ha_placement_bans(rule);
        }
        if (ha_placement_binds(rule))
            bind(placements, members, rule->name);
    }
    for (guint i = 0; i < groups->len; i++)
        if (ha_placement_of_group(groups->pdata[i], 0, &affinity))
            link_affinity(placements, &affinity);
}

/* ---- reading it ---- */

GPtrArray *ha_placements_copy_rules(const HaPlacements *placements)
{
    GPtrArray *rules = ha_placement_list_new();

    for (guint i = 0; placements && i < placements->rules->len; i++)
        g_ptr_array_add(rules, ha_placement_copy(placements->rules->pdata[i]));
    return rules;
}

const HaPlacement *ha_placements_find(const HaPlacements *placements, const char *name)
{
    return placements ? ha_sorted_find(placements->rules, name) : NULL;
}

const HaPlacedVm *ha_placements_vm(const HaPlacements *placements, const char *vm)
{
    return placements ? ha_sorted_find(placements->vms, vm) : NULL;
}

gboolean ha_placements_is_sticky(const HaPlacements *placements, const char *vm)
{
    const HaPlacedVm *placed = ha_placements_vm(placements, vm);

    return placed && placed->sticky;
}

GPtrArray *ha_placements_members(const HaPlacements *placements, const HaPlacement *rule)
{
    guint index = 0;
    gboolean named = !rule->of_group && ha_sorted_index(placements->rules, rule->name, &index);
    GPtrArray *members =
        named ? g_ptr_array_copy(placements->members->pdata[index], NULL, NULL) : find_members(placements, rule);
    const char *bond = ha_placement_binds(rule) && members->len ? ((const HaPlacedVm *)members->pdata[0])->bond : NULL;

    if (bond)
        g_ptr_array_set_size(members, 0);
    for (guint i = 0; bond && i < placements->vms->len; i++)
        if (((const HaPlacedVm *)placements->vms->pdata[i])->bond == bond)
            g_ptr_array_add(members, placements->vms->pdata[i]);
    return members;
}

HaPlacementIter ha_placements_of_vm(const HaPlacements *placements, const HaGroup *group, const char *vm)
{
    const HaPlacedVm *placed = ha_placements_vm(placements, vm);

    return (HaPlacementIter){.group = group, .named = placed ? placed->rules : NULL};
}

HaPlacementIter ha_placements_all(const HaPlacements *placements, const GPtrArray *groups)
{
    return (HaPlacementIter){.groups = groups, .named = placements ? placements->rules : NULL};
}

const HaPlacement *ha_placements_next(HaPlacementIter *iter)
{
    guint n_groups = iter->groups ? iter->groups->len : iter->group != NULL;

    while (iter->next_own < n_groups * HA_PLACEMENTS_OF_GROUP) {
        guint at = iter->next_own++;
        const HaGroup *group = iter->groups ? iter->groups->pdata[at / HA_PLACEMENTS_OF_GROUP] : iter->group;
        if (ha_placement_of_group(group, at % HA_PLACEMENTS_OF_GROUP, &iter->own))
            return &iter->own;
    }
    while (iter->named && iter->next_named < iter->named->len) {
        const HaPlacement *rule = iter->named->pdata[iter->next_named++];
        if (rule->enabled)
            return rule;
    }
    return NULL;
}
