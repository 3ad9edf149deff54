/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node,
        ha_remedy("put the images of several VMs into one directory with `hactl storage move VM --to STORAGE`, or "
                  "remove VMs"),
        "the cluster's VMs need %" G_GINT64_FORMAT
        " more pools than the %u that this host can monitor; VMs on those pools cannot be moved here, and "
        "on_storage_loss does not act for them",
        fact->value, report->storage->len);
}

const HaGround ha_ground_pools = {.id = HA_GROUND_POOLS, .judge_fact = judge_fact};
