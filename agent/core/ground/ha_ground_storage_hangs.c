/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt calls a VM running whose disk requests no longer complete (ha_hang.h). */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/storage/ha_hang.h"

static HaRemedy remedy_for(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    if (group && group->on_storage_loss == HA_STORAGE_WAIT)
        return ha_remedy("restore the connection from %s to the pool; the VM waits (on_storage_loss=wait)", node);
    return ha_remedy("restore the connection from %s to the pool; if another host can reach the pool and has capacity, "
                     "the VM is restarted there after %" G_GINT64_FORMAT
                     " s in which no data moves (see `hactl events`)",
        node, ha_hang_delay_ms(config, vm) / 1000);
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, fact->subject);
    if (vm && ha_hang_pool(view, vm->name, report->node) && ha_view_is_on(view, vm, report->node))
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, vm->name, remedy_for(view->config, vm, report->node),
            "its disk I/O hangs: %s has lost the pool %s", report->node, fact->text);
}

const HaGround ha_ground_storage_hangs = {.id = HA_HANG, .judge_fact = judge_fact};
