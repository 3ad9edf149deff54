/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl's programs that others call, and can't: the one that libvirt asks before each start, without which a start past
 * the cluster makes a second copy of a VM; and the agent proper. Of that Pacemaker hears that the VMs are well, and
 * nothing else can be done with them (resource-agents/vm/ra_front.h). */
#include "agent/core/ground/ha_ground.h"

static void judge_hook(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node,
        ha_remedy("reinstall the hactl package on that host, then run `systemctl reload libvirtd`"),
        "hactl's libvirt hook cannot run on the host, so 'virsh start' is not refused for a VM that is running "
        "elsewhere: %s",
        fact->text ? fact->text : "no reason given");
}

static void judge_agent(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
        ha_remedy("finish the package upgrade in progress on that host (Debian: `apt --fix-broken install`), then "
                  "reinstall the hactl package"),
        "hactl's resource agent cannot run on the host, so its VMs keep running but none can be started, stopped or "
        "migrated: %s",
        fact->text ? fact->text : "no reason given");
}

const HaGround ha_ground_hook = {.id = "hook", .judge_fact = judge_hook};

const HaGround ha_ground_agent = {.id = "agent", .judge_fact = judge_agent};
