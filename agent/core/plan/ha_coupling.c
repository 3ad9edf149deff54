/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_coupling.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/util/ha_block_words.h"

char *ha_coupling_holds_standby(
    const HaView *view, const HaConfigVm *vm, const HaConfigNode *node, const HaPermit *permit)
{
    if (!vm->couplings->len || !vm->wanted_running || !vm->managed || node->standby || ha_node_wish(node)->hardware ||
        ha_node_wish(node)->leaving)
        return NULL;
    const char *here = ha_view_where(view, vm->name).node;
    gboolean on_node = g_strcmp0(here, node->node) == 0;
    if (!here || ha_plan_may_restart(view, vm->name, permit) ||
        (on_node && (node->grade == HA_GRADE_FAILING || ha_park_stops(view, vm, here))))
        return NULL;
    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *order = vm->couplings->pdata[i];
        if (order->kind == HA_COUPLING_AFTER && g_strcmp0(order->node, node->node) == 0)
            return g_strdup_printf("%s starts it after %s, which stops when %s enters standby", order->constraint,
                order->other, node->node);
    }
    return NULL;
}

static HaPlanMove *move_of(const HaView *view, HaPlan *plan, const char *vm)
{
    for (guint i = 0; i < plan->moves->len; i++)
        if (g_str_equal(((const HaPlanMove *)plan->moves->pdata[i])->vm, vm))
            return plan->moves->pdata[i];
    HaPlanMove *move = ha_plan_move_new(vm, ha_view_where(view, vm).node);
    move->reason = HA_REASON_DRAIN;
    move->mem_mib = ha_view_vm_mem_mib(view, vm);
    g_ptr_array_add(plan->moves, move);
    return move;
}

void ha_coupling_block_drain(const HaView *view, const HaConfigNode *node, const HaPermit *permit, HaPlan *plan)
{
    for (guint i = 0; node && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        g_autofree char *detail = ha_coupling_holds_standby(view, vm, node, permit);
        HaPlanMove *move = detail ? move_of(view, plan, vm->name) : NULL;
        if (!move || move->block != HA_BLOCK_NONE)
            continue;
        move->block = HA_BLOCK_ORDERED;
        move->detail = ha_block_words(move->block, detail, vm->name, NULL, &move->remedy);
    }
}

char *ha_coupling_way_out(const HaView *view, const HaConfigVm *vm)
{
    const char *here = ha_view_where(view, vm->name).node;
    const HaConfigCoupling *order = ha_coupling_find(vm, HA_COUPLING_ON_TOP);
    for (guint i = 0; !order && i < vm->couplings->len; i++) {
        const HaConfigCoupling *coupling = vm->couplings->pdata[i];
        if (coupling->kind == HA_COUPLING_AFTER && g_strcmp0(coupling->node, here) == 0)
            order = coupling;
    }
    if (!here || !order)
        return NULL;
    g_autofree char *removal = ha_bar_removal(vm, &(HaConfigTie){.constraint = order->constraint});
    return g_strdup_printf("run 'hactl drain %s --restart' to allow a stop and start, or run %s to remove the "
                           "constraint that starts the VM after %s",
        here, removal, order->other);
}
