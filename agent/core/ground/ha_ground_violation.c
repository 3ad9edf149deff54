/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recovery takes priority over hard affinity and anti-affinity. The leader repairs them as soon as it can. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_violation.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->groups->len; i++) {
        const HaGroup *group = view->config->groups->pdata[i];
        g_autofree char *text = ha_violation(view, group);
        if (text)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, group->name,
                ha_remedy(
                    "bring a host into service that can take the VMs, or free memory on one; hactl then migrates them"),
                "%s", text);
    }
}

const HaGround ha_ground_violation = {.id = "rule-violated", .judge = judge};
