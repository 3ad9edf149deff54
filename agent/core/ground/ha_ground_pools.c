/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_pools.h"

#include "agent/core/ground/ha_ground.h"

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    const HaFact *fact = ha_facts_find(report->facts, self->id, "");
    if (fact)
        ha_ground_say(concerns, self, HA_GROUND_ERROR, report->node,
            "put the images of several VMs into one directory with 'hactl storage move', or remove VMs",
            "the cluster's VMs need %" G_GINT64_FORMAT
            " more pools than the %u that this host can monitor; VMs on those "
            "pools cannot be moved here, and on_storage_loss does not act for them",
            fact->value, report->storage->len);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

const HaGround ha_ground_pools = {
    .id = HA_GROUND_POOLS,
    .title = "too many pools to monitor",
    .who = "every host",
    .every_s = 2,
    .judge = judge,
};
