/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM has moved, and the network does not know its new place: the host that it left has heard nothing of it from
 * elsewhere, or still keeps it for its own guest. Others will not reach it either.
 */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_reach.h"
#include "agent/core/model/ha_vm_name.h"

/* @fact: subject the VM, text where it was looked for, value since when it runs elsewhere, by the clock of that host.
 */
static void say(const HaGround *self, const HaView *view, const HaReport *host, const HaFact *fact, GPtrArray *concerns)
{
    HaWhere where = ha_view_where(view, fact->subject);
    if (host->time_s - fact->value < HA_REACH_PATIENCE_S || !where.node || g_str_equal(where.node, host->node) ||
        where.state != HA_VM_RUNNING)
        return;
    g_autofree char *typed = ha_vm_name_typed(fact->subject);
    g_autofree char *remedy = g_strdup_printf(
        "make the guest send traffic: ping from inside it, or on %s run 'virsh qemu-monitor-command %s --hmp "
        "announce_self' (if that does not help, the switch is blocking the port of %s: check spanning tree and VLANs)",
        where.node, typed, where.node);
    ha_ground_say(concerns, self, HA_GROUND_WARNING, fact->subject, remedy,
        "may be unreachable since it migrated to %s: %s on the source host %s has seen no traffic from the VM's new "
        "location",
        where.node, fact->text ? fact->text : "a bridge", host->node);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = report ? ha_facts_of(report->facts, self->id, &first) : 0;
        for (guint j = first; j < first + n; j++)
            say(self, view, report, report->facts->pdata[j], concerns);
    }
}

const HaGround ha_ground_reach = {
    .id = HA_REACH,
    .title = "the network has not learned a VM's new location",
    .who = "the host that it left",
    .every_s = 2,
    .judge = judge,
};
