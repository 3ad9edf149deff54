/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/model/ha_bottleneck.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const HaReport *report = NULL; /* any will do: all hosts probe the same pools */
    for (guint i = 0; !report && i < view->config->nodes->len; i++)
        report = ha_ground_report(view, i);
    for (guint i = 0; report && i < report->storage->len; i++) {
        const char *key = ((const HaReportStorage *)report->storage->pdata[i])->key;
        guint delay_ms = ha_bottleneck_slow_for_all(view, key);
        if (delay_ms)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, key,
                ha_remedy("check the load of the storage server and of its network; `hactl pool list` shows the pools"),
                "the storage is slow for all hosts (requests wait %u ms or more), so migrating VMs would not "
                "help",
                delay_ms);
    }
}

const HaGround ha_ground_storage_slow = {.id = "storage-slow", .judge = judge};
