/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that virsh has started while the cluster has it as stopped. */
#include "agent/core/ground/ha_ground.h"

static gboolean pacemaker_has(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->active || place->pending != HA_OP_NONE)
            return TRUE;
    }
    return FALSE;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (vm->wanted_running || !vm->managed || pacemaker_has(vm))
            continue;
        HaWhere where = ha_view_where(view, vm->name);
        if (where.state == HA_VM_RUNNING && where.report)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, vm->name,
                ha_remedy("run `hactl vm start {}`, which takes it over while it runs"),
                "is running on %s, but the cluster has it as stopped: it would not be recovered, and Pacemaker may "
                "stop it",
                where.node);
    }
}

const HaGround ha_ground_unprotected = {.id = "vm-unprotected", .judge = judge};
