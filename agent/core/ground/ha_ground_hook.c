/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl's programs that others call, and can't: the one that libvirt asks before each start, without which a start past
 * the cluster makes a second copy of a VM; and the agent proper. Of that Pacemaker hears that the VMs are well, and
 * nothing else can be done with them (resource-agents/ra_front.h). */
#include "agent/core/ground/ha_ground.h"

static void say(const HaGround *self, const HaView *view, HaGroundSeverity severity, const char *remedy,
    const char *what, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        const HaFact *fact = report ? ha_facts_find(report->facts, self->id, "") : NULL;
        if (fact)
            ha_ground_say(
                concerns, self, severity, node, remedy, "%s: %s", what, fact->text ? fact->text : "no reason given");
    }
}

static void judge_hook(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    say(self, view, HA_GROUND_WARNING, "reinstall the hactl package on that host, then run 'systemctl reload libvirtd'",
        "hactl's libvirt hook cannot run on the host, so 'virsh start' is not refused for a VM that is running "
        "elsewhere",
        concerns);
}

static void judge_agent(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    say(self, view, HA_GROUND_ERROR,
        "finish the package upgrade in progress on that host (Debian: 'apt --fix-broken install'), then reinstall the "
        "hactl package",
        "hactl's resource agent cannot run on the host, so its VMs keep running but none can be started, stopped or "
        "migrated",
        concerns);
}

const HaGround ha_ground_hook = {
    .id = "hook",
    .title = "the libvirt hook cannot run",
    .who = "every host",
    .every_s = 60,
    .judge = judge_hook,
};

const HaGround ha_ground_agent = {
    .id = "agent",
    .title = "Pacemaker can't manage VMs",
    .who = "every host",
    .every_s = 60,
    .judge = judge_agent,
};
