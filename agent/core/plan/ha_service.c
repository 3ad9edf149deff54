/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_service.h"

#include "agent/core/plan/ha_plan.h"

/* @in_service: what only keeps new work off the node (a drain, a standby) is about to end, and does not count. */
HaBlock ha_service_state(const HaConfigNode *node, gboolean in_service)
{
    if (node->state != HA_NODE_ONLINE)
        return HA_BLOCK_NODE_OFFLINE;
    if (node->grade == HA_GRADE_FAILING || ha_node_wish(node)->hardware)
        return HA_BLOCK_NODE_FAILING;
    if (ha_node_wish(node)->kind == HA_WISH_DRAIN && !in_service)
        return HA_BLOCK_NODE_DRAINING;
    if (node->standby && !in_service)
        return HA_BLOCK_NODE_STANDBY;
    if (node->maintenance)
        return HA_BLOCK_NODE_MAINTENANCE;
    return HA_BLOCK_NONE;
}

HaBlock ha_service_agent(const HaView *view, const HaConfigNode *node)
{
    const HaReport *report = ha_view_report(view, node->node);
    if (!report)
        return HA_BLOCK_NODE_NO_AGENT;
    return report->libvirt == HA_LIBVIRT_OK ? HA_BLOCK_NONE : HA_BLOCK_NODE_LIBVIRT;
}

gboolean ha_place_is_last_resort(const HaView *view, const HaConfigNode *node)
{
    gboolean emptied = ha_node_wish(node)->kind == HA_WISH_DRAIN && !ha_node_wish(node)->leaving;
    return emptied && node->state == HA_NODE_ONLINE && !node->standby && !node->maintenance &&
           ha_service_agent(view, node) == HA_BLOCK_NONE;
}

gboolean ha_place_in_service(const HaView *view, const HaConfigNode *node)
{
    return ha_service_state(node, FALSE) == HA_BLOCK_NONE && ha_service_agent(view, node) == HA_BLOCK_NONE;
}
