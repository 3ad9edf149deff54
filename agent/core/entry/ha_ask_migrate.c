/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The plan of `hactl migrate`. Unlike the plans in ha_ask.c, no rule uses it, so it may ask the requests. */
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/requests/ha_cancel.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_vm_name.h"

/* Where it is now says nothing of where it will be. */
static void on_its_way(const HaView *view, const HaConfigVm *vm, HaPlan *plan)
{
    HaPlanMove *move = plan->moves->pdata[0];
    HaMoveState state = ha_move_state(view, vm);
    const char *from = ha_move_source(view, vm), *to = ha_config_vm_to(vm);
    gboolean goes = to && (state == HA_MOVE_PINNED || state == HA_MOVE_MOVING);
    if (state == HA_MOVE_NONE)
        return;
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    g_autofree char *cancel =
        goes && ha_cancel_is_possible(view, vm) ? g_strdup_printf(", or run 'hactl migrate cancel %s'", typed) : NULL;
    g_autofree char *detail =
        goes ? g_strdup_printf("the VM is already migrating from %s to %s; wait for the migration to end%s",
                   from ? from : "its host", to, cancel ? cancel : "")
             : g_strdup("Pacemaker is still finishing the VM's previous migration; " HA_BLOCK_SOON);
    move->block = HA_BLOCK_UNKNOWN;
    move->wave = move->estimate_ms = plan->estimate_ms = 0;
    move->outlook = (HaOutlook){0};
    plan->n_blocked = 1;
    g_clear_pointer(&move->to, g_free);
    g_free(move->detail);
    g_free(move->remedy);
    move->detail = ha_block_words(HA_BLOCK_UNKNOWN, detail, vm->name, NULL, &move->remedy);
}

HaPlan *ha_core_plan_migrate(const HaCore *core, const char *vm, const char *to, gboolean copies, const char *instead)
{
    HaLimits limits = ha_core_limits(core);
    limits.copies = copies;
    limits.instead = instead;
    HaPlan *plan = ha_plan_migrate(core->view, &limits, vm, to, ha_memory_tried(core->memory));
    const HaConfigVm *known = ha_config_find_vm(core->view->config, vm);
    if (known)
        on_its_way(core->view, known, plan);
    return plan;
}
