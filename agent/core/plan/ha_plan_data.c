/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan.h"

#include "agent/core/plan/ha_uplink_loss.h"

HaPlanMove *ha_plan_move_new(const char *vm, const char *from)
{
    HaPlanMove *move = g_new0(HaPlanMove, 1);
    move->vm = g_strdup(vm);
    move->from = g_strdup(from);
    move->candidates = g_ptr_array_new_with_free_func((GDestroyNotify)ha_candidate_free);
    return move;
}

void ha_plan_move_free(HaPlanMove *move)
{
    g_free(move->vm);
    g_free(move->from);
    g_free(move->to);
    g_free(move->detail);
    g_free(move->remedy);
    g_ptr_array_unref(move->candidates);
    g_free(move);
}

HaPlan *ha_plan_new(const char *node)
{
    HaPlan *plan = g_new0(HaPlan, 1);
    plan->node = g_strdup(node);
    plan->moves = g_ptr_array_new_with_free_func((GDestroyNotify)ha_plan_move_free);
    plan->stops = g_ptr_array_new_with_free_func(g_free);
    plan->off = g_ptr_array_new_with_free_func(g_free);
    return plan;
}

void ha_plan_free(HaPlan *plan)
{
    if (!plan)
        return;
    g_free(plan->node);
    g_free(plan->why);
    g_ptr_array_unref(plan->moves);
    g_ptr_array_unref(plan->stops);
    g_ptr_array_unref(plan->off);
    g_free(plan);
}

guint32 ha_plan_estimate_ms(const HaLimits *limits, guint64 mem_mib)
{
    guint64 bandwidth = MAX(limits->bandwidth_bytes_per_s, 1);
    return (guint32)MIN(limits->overhead_ms + (mem_mib << 20) * 1000 / bandwidth, G_MAXUINT32);
}

gboolean ha_plan_may_restart(const HaView *view, const char *vm, const HaPermit *permit)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaGroup *group = known ? ha_config_find_group(view->config, known->group) : NULL;
    return ha_permit_restart(permit, vm) || (group && group->evacuation == HA_EVACUATE_LIVE_RESTART);
}

gboolean ha_plan_leaves(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    if (node && ha_uplink_loss_spares(view, vm, node))
        return FALSE;
    return !node || !ha_node_wish(node)->hardware || !group ||
           (group->alert == HA_ALERT_EVACUATE && group->evacuation != HA_EVACUATE_STOP &&
               group->evacuation != HA_EVACUATE_NEVER);
}
