/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM has moved, and the network does not know its new place: the host that it left has heard nothing of it from
 * elsewhere, or still keeps it for its own guest. Others will not reach it either.
 */
#include "agent/core/ground/ha_ground.h"

/* @fact: subject the VM, text where it was looked for, value since when it runs elsewhere, by the clock of that host.
 */
static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *host, const HaFact *fact, GPtrArray *concerns)
{
    HaWhere where = ha_view_where(view, fact->subject);
    if (host->time_s - fact->value < HA_REACH_PATIENCE_S || !where.node || g_str_equal(where.node, host->node) ||
        where.state != HA_VM_RUNNING)
        return;
    HaRemedy remedy = ha_remedy(
        "make the guest send traffic: ping from inside it, or on %s run `virsh qemu-monitor-command {} --hmp "
        "announce_self` (if that does not help, the switch is blocking the port of %s: check spanning tree and VLANs)",
        where.node, where.node);
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, fact->subject, remedy,
        "may be unreachable since it migrated to %s: %s on the source host %s has seen no traffic from the VM's new "
        "location",
        where.node, fact->text ? fact->text : "a bridge", host->node);
}

const HaGround ha_ground_reach = {.id = HA_REACH, .judge_fact = judge_fact};
