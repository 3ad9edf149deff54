/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Moves take a network of their own only where both hosts have an address there: else the cluster's, with corosync. */
#include "agent/core/ground/ha_ground_route.h"

#include "agent/core/ground/ha_ground.h"

/* Returns: borrowed; NULL: it says nothing of such a network. */
static const HaFact *said(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    guint first = 0;
    return report && ha_facts_of(report->facts, HA_GROUND_ROUTE, &first) ? report->facts->pdata[first] : NULL;
}

const char *ha_ground_route_of(const HaView *view, const char *node)
{
    const HaFact *fact = said(view, node);
    return fact ? fact->text : NULL;
}

static const char *node_at(const HaView *view, guint i)
{
    return ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const HaFact *any = NULL;
    for (guint i = 0; i < view->config->nodes->len && !any; i++)
        any = said(view, node_at(view, i));
    for (guint i = 0; any && i < view->config->nodes->len; i++) {
        const char *node = node_at(view, i);
        const HaFact *fact = said(view, node);
        if (!ha_view_report(view, node) || (fact && fact->text))
            continue;
        if (fact)
            ha_ground_say(concerns, self, HA_GROUND_WARNING, node,
                "run 'ip -brief address' on that host, and correct network= in the [migration] section of "
                "/etc/hactl/hactl.conf",
                "the host has no address in the migration network %s, so its VMs migrate over the cluster network",
                fact->subject);
        else
            ha_ground_say(concerns, self, HA_GROUND_WARNING, node,
                "set network= in the [migration] section of /etc/hactl/hactl.conf on that host too",
                "other hosts use the migration network %s, but the host has none configured, so VMs migrate to it "
                "over the cluster network",
                any->subject);
    }
}

const HaGround ha_ground_route = {
    .id = HA_GROUND_ROUTE,
    .title = "a host is not in the migration network",
    .who = "every host",
    .every_s = 10,
    .judge = judge,
};
