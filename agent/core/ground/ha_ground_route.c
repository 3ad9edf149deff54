/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Moves take a network of their own only where both hosts have an address there: else the cluster's, with corosync. */
#include "agent/core/ground/ha_ground_route.h"

#include "agent/core/ground/ha_ground.h"

/* Returns: borrowed; NULL: it says nothing of such a network. */
static const HaFact *said(const HaReport *report)
{
    guint first = 0;
    return report && ha_facts_of(report->facts, HA_GROUND_ROUTE, &first) ? report->facts->pdata[first] : NULL;
}

const char *ha_ground_route_of(const HaView *view, const char *node)
{
    const HaFact *fact = said(ha_view_report(view, node));
    return fact ? fact->text : NULL;
}

guint32 ha_ground_route_mibps(const HaView *view, const char *node, const char *subject)
{
    const HaReport *report = ha_view_report(view, node);
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_SPEED, subject) : NULL;
    return fact ? (guint32)CLAMP(fact->value, 0, G_MAXUINT32) : 0;
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    const HaFact *fact = said(host), *any = fact;
    for (guint i = 0; i < view->config->nodes->len && !any; i++)
        any = said(ha_ground_report(view, i));
    if (fact && !fact->text)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host->node,
            ha_remedy("run `ip -brief address` on that host, and correct network= in the [migration] section of "
                      "/etc/hactl/hactl.conf"),
            "the host has no address in the migration network %s, so its VMs migrate over the cluster network",
            fact->subject);
    else if (!fact && any)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host->node,
            ha_remedy("set network= in the [migration] section of /etc/hactl/hactl.conf on that host too"),
            "other hosts use the migration network %s, but the host has none configured, so VMs migrate to it over the "
            "cluster network",
            any->subject);
}

const HaGround ha_ground_route = {.id = HA_GROUND_ROUTE, .judge_host = judge_host};
