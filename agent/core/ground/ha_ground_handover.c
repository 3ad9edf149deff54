/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a reboot from killing VMs: two units of systemd. Without them it ends the VMs' QEMUs in any order. */
#include "agent/core/ground/ha_ground.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        guint first = 0, n = report && !report->leaving_s ? ha_facts_of(report->facts, self->id, &first) : 0;
        for (guint j = first; j < first + n; j++)
            ha_ground_say(concerns, self, HA_GROUND_ERROR, node,
                "run 'systemctl enable --now hactl-handover.service' on that host",
                "%s is not active: a reboot of the host would kill its VMs instead of migrating them",
                ((const HaFact *)report->facts->pdata[j])->subject);
    }
}

const HaGround ha_ground_handover = {
    .id = "handover",
    .title = "a reboot would kill VMs",
    .who = "every host",
    .every_s = 30,
    .judge = judge,
};
