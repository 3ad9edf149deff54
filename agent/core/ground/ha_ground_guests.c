/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The distribution's unit that shuts down or saves VMs when it is stopped. hactl's drop-in hides the cluster's from it.
 */
#include "agent/core/ground/ha_ground.h"

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    if (ha_facts_find(report->facts, self->id, ""))
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
            ha_remedy("run `systemctl daemon-reload` on that host, and reinstall the hactl package if the problem is "
                      "still reported a minute later (do not stop or disable the unit until it is fixed)"),
            "libvirt-guests.service has not loaded hactl's drop-in: when the unit stops, for example at a reboot, it "
            "also shuts down or saves the cluster's VMs");
}

const HaGround ha_ground_guests = {.id = "libvirt-guests", .judge_host = judge_host, .alone = TRUE};
