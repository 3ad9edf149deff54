/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_failback.h"

#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/plan/ha_promises_private.h"
#include "agent/core/util/ha_block_words.h"

GPtrArray *ha_plan_failback_unit(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    const char *bond = ha_rules_bond(view->config, vm);
    GPtrArray *unit = g_ptr_array_new();

    g_ptr_array_add(unit, (gpointer)vm);
    for (guint i = 0; (bond || group->affinity == HA_AFFINITY_TOGETHER) && i < view->config->vms->len; i++) {
        HaConfigVm *other = view->config->vms->pdata[i];
        gboolean follows =
            bond ? ha_rules_bond(view->config, other) == bond : ha_config_group_of(view->config, other) == group;
        if (other != vm && follows && ha_view_where(view, other->name).node)
            g_ptr_array_add(unit, other);
    }
    return unit;
}

/* Returns: (transfer full), nullable. */
static char *obstacle_of(const HaView *view, const HaConfigVm *vm, const HaPlanMove *move, const HaPromises *promises)
{
    g_autofree char *detail = NULL, *remedy = NULL;
    HaBlock block = ha_plan_movable(view, vm->name, &detail);

    if (block == HA_BLOCK_NONE)
        block = ha_place_check(view, vm->name, move->to, promises, NULL, &detail);
    if (block == HA_BLOCK_NONE)
        block = ha_draw_check(view, vm, move->to, &detail);
    if (block != HA_BLOCK_NONE)
        return ha_block_words(block, detail, vm->name, move->to, &remedy);
    g_autofree char *rules = ha_rules_discourage(promises->rules, vm->name, vm->group, move->to);
    if (rules)
        return g_strdup_printf("that would violate %s", rules);
    if (ha_bar_score(view, vm, move->to) < ha_bar_score(view, vm, move->from))
        return g_strdup_printf("a location constraint favors %s", move->from);
    /* The other VM would follow, and perhaps fail back in turn. */
    const HaConfigCoupling *with = ha_coupling_find(vm, HA_COUPLING_WITH);
    return with ? g_strdup_printf("%s keeps it with %s", with->constraint, with->other) : NULL;
}

static HaPlan *gather(
    const HaView *view, const HaLimits *limits, const GPtrArray *unit, const char *to, GPtrArray *obstacles)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(HaPlan) plan = ha_plan_new(to);

    ha_promises_obey(promises, view);
    for (guint i = 0; i < unit->len; i++)
        ha_promises_move(promises, ((const HaConfigVm *)unit->pdata[i])->name, to);
    for (guint i = 0; i < unit->len; i++) {
        const HaConfigVm *vm = unit->pdata[i];
        const char *from = ha_view_where(view, vm->name).node;
        if (ha_failback_is_away(view->config, vm, to)) { /* the two would take turns for ever */
            g_ptr_array_add(
                obstacles, g_strdup_printf("%s has to run on the same host, but does not prefer %s", vm->name, to));
            return NULL;
        }
        if (g_str_equal(from, to))
            continue;
        HaPlanMove *move = ha_plan_move_new(vm->name, from);
        g_ptr_array_add(plan->moves, move);
        move->to = g_strdup(to);
        move->reason = HA_REASON_BALANCE;
        move->mem_mib = ha_view_vm_mem_mib(view, vm->name);
        move->wave = 1;
        g_autofree char *why = obstacle_of(view, vm, move, promises);
        why = why ? why : ha_plan_overrun(view, limits, vm->name, from, to, move->mem_mib);
        if (why) {
            g_ptr_array_add(obstacles, g_strdup_printf("%s cannot migrate to %s: %s", vm->name, to, why));
            return NULL;
        }
        move->detail = g_strdup_printf(
            "%s is a preferred host of group %s", to, ha_config_group_of(view->config, unit->pdata[0])->name);
        ha_plan_foresee(view, limits, move);
        ha_promises_add(promises, to, move->mem_mib);
    }
    return g_steal_pointer(&plan);
}

/* The fewest moves, so that a unit is completed where it has begun; then the most free memory. */
static gboolean is_better(const HaView *view, const HaPlan *plan, const HaPlan *best, const char *failed)
{
    guint64 capacity_mib[2], used_mib[2];

    if (plan->moves->len != best->moves->len)
        return plan->moves->len < best->moves->len;
    if (g_strcmp0(plan->node, failed) == 0 || g_strcmp0(best->node, failed) == 0)
        return g_strcmp0(best->node, failed) == 0;
    ha_view_node_mem(view, plan->node, &capacity_mib[0], &used_mib[0]);
    ha_view_node_mem(view, best->node, &capacity_mib[1], &used_mib[1]);
    return capacity_mib[0] + used_mib[1] > capacity_mib[1] + used_mib[0];
}

HaPlan *ha_plan_failback(const HaView *view, const HaLimits *limits, const GPtrArray *unit, const GPtrArray *hosts,
    const char *failed, GPtrArray *obstacles)
{
    HaPlan *best = NULL;

    for (guint i = 0; i < hosts->len; i++) {
        g_autoptr(HaPlan) plan = gather(view, limits, unit, hosts->pdata[i], obstacles);
        if (!plan || (best && !is_better(view, plan, best, failed)))
            continue;
        ha_plan_free(best);
        best = g_steal_pointer(&plan);
    }
    if (best && !ha_plan_bound(view, ((const HaConfigVm *)unit->pdata[0])->name))
        g_ptr_array_set_size(best->moves, 1);
    return best;
}
