/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_site_leave.h"

#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/settings/ha_grading.h"

#define WARNING_HOSTS_MIN 2u /* one host's warning says nothing about its site */

static gboolean is_shared(const HaAlert *alert)
{
    static const char *const shared[] = {"power supply", "temperature", "voltage", NULL};
    const char *part = ha_health_part(alert->component);
    return part && g_strv_contains(shared, part);
}

gint64 ha_site_leave_since_s(const HaView *view, const HaConfigNode *node)
{
    if (node->grade < HA_GRADE_DEGRADED)
        return 0;
    g_autoptr(GPtrArray) gradings = ha_gradings_read(view->config);
    gint64 since_s = 0, decay_s = (gint64)ha_option_of(view->config, HA_OPTION_ALERT_DECAY);
    for (guint i = 0; i < node->alerts->len; i++) {
        const HaAlert *alert = node->alerts->pdata[i];
        HaHealthGrade least = is_shared(alert) ? HA_GRADE_DEGRADED : HA_GRADE_FAILING;
        if (ha_alert_counts(alert, view->now_s, decay_s) && ha_grading_of(gradings, alert, view->now_s) >= least)
            since_s = since_s ? MIN(since_s, alert->since_s) : alert->since_s;
    }
    return since_s;
}

/* Unlike ha_place_in_service, this does not depend on hactld: a silent host may well be sound. */
static gboolean could_take_vms(const HaConfigNode *node)
{
    return node->state == HA_NODE_ONLINE && !node->standby && !node->maintenance &&
           ha_node_wish(node)->kind != HA_WISH_DRAIN;
}

gboolean ha_site_leave_warns(const HaView *view, const char *site)
{
    guint n_warning = 0;
    for (guint i = 0; site && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        if (g_strcmp0(node->site, site) != 0)
            continue;
        if (ha_site_leave_since_s(view, node))
            n_warning++;
        else if (could_take_vms(node))
            return FALSE;
    }
    return n_warning >= WARNING_HOSTS_MIN;
}

/* A VM that a hard rule or a local disk holds back would stay whatever the room, and does not keep the others. */
static gboolean lacks_memory(const HaPlanMove *move)
{
    for (guint i = 0; move->block == HA_BLOCK_NO_TARGET && i < move->candidates->len; i++)
        if (((const HaCandidate *)move->candidates->pdata[i])->block == HA_BLOCK_NODE_MEMORY)
            return TRUE;
    return FALSE;
}

gboolean ha_site_leave_has_room(const HaView *view, const HaLimits *limits)
{
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_autoptr(HaSuppose) suppose = ha_suppose_new(view);
    gboolean has_target = FALSE;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        gboolean leaves = ha_site_leave_warns(view, node->site);
        if (leaves)
            g_ptr_array_add(nodes, node->node);
        if (leaves || node->grade >= HA_GRADE_DEGRADED)
            ha_suppose_fail(suppose, node->node);
        else
            has_target |= ha_place_in_service(view, node);
    }
    if (!has_target || nodes->len == 0)
        return has_target;
    g_autoptr(HaPlan) plan = ha_plan_drain_all(ha_suppose_view(suppose), limits, nodes, NULL, NULL);
    for (guint i = 0; i < plan->moves->len; i++)
        if (lacks_memory(plan->moves->pdata[i]))
            return FALSE;
    return TRUE;
}
