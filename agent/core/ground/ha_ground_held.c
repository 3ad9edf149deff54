/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_held.h"

#include "agent/core/ground/ha_ground.h"

/* What it waits for: a word of the target's, or the certainty that it is off. */
static char *remedy_for(const HaView *view, const char *target)
{
    const HaConfigNode *node = ha_config_find_node(view->config, target);
    if (node && node->state != HA_NODE_ONLINE)
        return g_strdup_printf("the VM restarts when %s has been fenced: if fencing is impossible, power that host "
                               "off, then run 'hactl fence confirm %s'",
            target, target);
    return g_strdup_printf(
        "the VM continues when libvirt on %s responds: run 'systemctl restart libvirtd' on that host", target);
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        g_autofree char *remedy = remedy_for(view, fact->text);
        ha_ground_say(concerns, self, HA_GROUND_ERROR, fact->subject, remedy,
            "paused on %s: its migration was interrupted at the last moment, and the VM may be running on %s",
            report->node, fact->text);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

const HaGround ha_ground_held = {
    .id = HA_GROUND_HELD,
    .title = "a VM is held paused after an interrupted migration",
    .who = "the VM's host",
    .every_s = 2,
    .judge = judge,
};
