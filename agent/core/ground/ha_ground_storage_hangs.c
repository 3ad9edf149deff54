/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt calls a VM running whose disk requests no longer complete (ha_hang.h). */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_hang.h"

static char *remedy_for(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    if (group && group->on_storage_loss == HA_STORAGE_WAIT)
        return g_strdup_printf("restore the connection from %s to the pool; the VM waits (on_storage_loss=wait)", node);
    return g_strdup_printf("restore the connection from %s to the pool; if another host can reach the pool and has "
                           "capacity, the VM is restarted there after %" G_GINT64_FORMAT " s (see 'hactl events')",
        node, ha_hang_delay_ms(config, vm) / 1000);
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first = 0, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(view->config, fact->subject);
        if (!vm || !ha_hang_pool(view, vm->name, report->node) || !ha_view_is_on(view, vm, report->node))
            continue;
        g_autofree char *remedy = remedy_for(view->config, vm, report->node);
        ha_ground_say(concerns, self, HA_GROUND_ERROR, vm->name, remedy, "its disk I/O hangs: %s has lost the pool %s",
            report->node, fact->text);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

const HaGround ha_ground_storage_hangs = {
    .id = HA_HANG,
    .title = "a VM's disk I/O hangs",
    .who = "the VM's host",
    .every_s = 1,
    .judge = judge,
};
