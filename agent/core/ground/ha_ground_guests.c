/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The distribution's unit that shuts down or saves VMs when it is stopped. hactl's drop-in hides the cluster's from it.
 */
#include "agent/core/ground/ha_ground.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        if (report && ha_facts_find(report->facts, self->id, ""))
            ha_ground_say(concerns, self, HA_GROUND_ERROR, node,
                "run 'systemctl daemon-reload' on that host, and reinstall the hactl package if the problem is still "
                "reported a minute later (do not stop or disable the unit until it is fixed)",
                "libvirt-guests.service has not loaded hactl's drop-in: when the unit stops, for example at a reboot, "
                "it also shuts down or saves the cluster's VMs");
    }
}

const HaGround ha_ground_guests = {
    .id = "libvirt-guests",
    .title = "libvirt-guests stops VMs of the cluster",
    .who = "every host",
    .every_s = 30,
    .judge = judge,
};
