/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

/* What it waits for: a word of the target's, or the certainty that it is off. */
static HaRemedy remedy_for(const HaView *view, const char *target)
{
    const HaConfigNode *node = ha_config_find_node(view->config, target);
    if (node && node->state != HA_NODE_ONLINE)
        return ha_remedy("the VM restarts when %s has been fenced: if fencing is impossible, power that host off, then "
                         "run `hactl fence confirm %s`",
            target, target);
    return ha_remedy(
        "the VM continues when libvirt on %s responds: run `systemctl restart libvirtd` on that host", target);
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, fact->subject, remedy_for(view, fact->text),
        "paused on %s: its migration was interrupted at the last moment, and the VM may be running on %s", report->node,
        fact->text);
}

const HaGround ha_ground_held = {.id = HA_GROUND_HELD, .judge_fact = judge_fact};
