/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_uplink_loss.h"

#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/util/ha_sorted.h"

#define PART "network "
#define SENSOR "network"

typedef enum { USES_NONE, USES_IT, MAY_USE_IT } Use;

/* Returns: borrowed; NULL if the alert is of another kind. */
static const char *interface_of(const HaAlert *alert)
{
    gboolean is = alert->grade == HA_GRADE_FAILING && g_strcmp0(alert->source, SENSOR) == 0 &&
                  g_str_has_prefix(alert->component, PART);
    return is ? alert->component + strlen(PART) : NULL;
}

/* Returns: (transfer full) @interface, and all interfaces on top of it. */
static GStrv networks_on(const HaView *view, const char *node, const char *interface)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    const HaFact *above = last ? ha_facts_find(last->report->facts, HA_BOND_CARRIES, interface) : NULL;
    g_autofree char *names = g_strjoin(" ", interface, above ? above->text : NULL, NULL);
    return g_strsplit(names, " ", -1);
}

/* Where a libvirt network leads is not known. */
static Use use_of(const HaView *view, const HaConfigVm *vm, const char *node, char *const *networks)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    g_autoptr(HaNeeds) renamed = needs ? ha_networks_needs_on(view->config, node, needs) : NULL;
    if (!needs)
        return MAY_USE_IT;
    needs = renamed ? renamed : needs;
    for (; *networks; networks++) {
        g_autofree char *link = g_strconcat(HA_NEEDS_LINK, *networks, NULL);
        if (ha_strings_find(needs->bridges, *networks) || ha_strings_find(needs->storage, link))
            return USES_IT;
    }
    for (guint i = 0; i < needs->storage->len; i++)
        if (g_str_has_prefix(needs->storage->pdata[i], HA_NEEDS_NETWORK))
            return MAY_USE_IT;
    return USES_NONE;
}

gboolean ha_uplink_loss_is(const HaView *view, const HaConfigNode *node, const HaAlert *alert)
{
    const char *interface = interface_of(alert);
    const HaViewReport *last = ha_view_last_report(view, node->node);
    guint first = 0;
    if (!interface)
        return FALSE;
    /* A hactld that has just started has not said yet what lies on its bonds. */
    if (last && (ha_report_has_bridge(last->report, interface) || !ha_facts_of(last->report->facts, "uplink", &first)))
        return TRUE;
    g_auto(GStrv) networks = networks_on(view, node->node, interface);
    for (guint i = 0; i < view->config->vms->len; i++)
        if (use_of(view, view->config->vms->pdata[i], node->node, networks) == USES_IT)
            return TRUE;
    return FALSE;
}

static gboolean may_be_cut_off(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node)
{
    gint64 decay_s = (gint64)ha_option_of(view->config, HA_OPTION_ALERT_DECAY);
    for (guint i = 0; i < node->alerts->len; i++) {
        const HaAlert *alert = node->alerts->pdata[i];
        if (!interface_of(alert) || !ha_alert_counts(alert, view->now_s, decay_s))
            continue;
        g_auto(GStrv) networks = networks_on(view, node->node, interface_of(alert));
        if (use_of(view, vm, node->node, networks) != USES_NONE)
            return TRUE;
    }
    return FALSE;
}

gboolean ha_uplink_loss_spares(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node)
{
    if (!ha_node_wish(node)->uplinks || ha_coupling_find(vm, HA_COUPLING_WITH) || may_be_cut_off(view, vm, node))
        return FALSE;
    const char *bond = ha_rules_bond(view->config, vm);
    for (guint i = 0; bond && i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        if (ha_rules_bond(view->config, other) == bond && may_be_cut_off(view, other, node))
            return FALSE;
    }
    return TRUE;
}
