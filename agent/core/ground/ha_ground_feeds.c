/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host with two power supplies keeps running when only one of its outlets is switched off. */
#include "agent/core/fencing/ha_power.h"
#include "agent/core/ground/ha_ground.h"

static void judge_node(const HaGround *self, const HaConfig *config, const char *node, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
    const char *first = NULL;

    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        if (ha_power_is_bmc(device) || device->access || device->asks)
            continue;
        if (first && !ha_power_is_combined(config, node, first, device->name)) {
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, node,
                ha_remedy("run `hactl fence combine %s %s`", first, device->name),
                "either of the devices %s and %s counts as having fenced the host; if they switch two power feeds, the "
                "host keeps running, and its VMs can run twice",
                first, device->name);
            return;
        }
        first = first ? first : device->name;
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->nodes->len; i++)
        judge_node(self, view->config, ((const HaConfigNode *)view->config->nodes->pdata[i])->node, concerns);
}

const HaGround ha_ground_feeds = {.id = "fence-feeds", .judge = judge};
