/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_site.h"

#include "agent/sim/sim_group.h"
#include "agent/sim/sim_net.h"

guint sim_site_hosts(const Sim *sim, const char *site)
{
    guint hosts = 0;
    for (guint i = 0; i < sim->n_nodes; i++)
        if (g_strcmp0(sim->nodes[i].site, site) == 0)
            hosts |= 1U << i;
    return hosts;
}

void sim_site_set(Sim *sim, guint node, const char *site)
{
    g_free(sim->nodes[node].site);
    sim->nodes[node].site = g_strdup(site);
}

void sim_site_cord(Sim *sim, guint node, gboolean plugged)
{
    SimNode *host = &sim->nodes[node];
    gboolean was_unplugged = host->unplugged;
    host->unplugged = !plugged || host->dark;
    if (host->unplugged)
        sim_power_off(sim, node);
    else if (was_unplugged)
        sim_power_on(sim, node);
}

void sim_site_power(Sim *sim, const char *site, gboolean on)
{
    guint hosts = sim_site_hosts(sim, site);
    sim_tell(sim, "site %s %s", site, on ? "has power again" : "loses power");
    for (guint i = 0; i < sim->n_nodes; i++) {
        if (!(hosts & (1U << i)))
            continue;
        sim->nodes[i].dark = !on;
        sim_site_cord(sim, i, on);
    }
    sim_group_disturb(sim); /* its hosts may have been off already, but not its quorum server */
}

void sim_site_cut(Sim *sim, const char *site, SimCut cut)
{
    guint hosts = sim_site_hosts(sim, site);
    sim_tell(sim, "%s to site %s is cut%s", cut == SIM_CUT_ALL ? "every link" : "the link", site,
        cut == SIM_CUT_FENCING ? ", also for fence devices" : "");
    for (guint i = 0; i < sim->n_nodes; i++)
        if (hosts & (1U << i))
            sim->nodes[i].cut = cut;
    sim_net_separate(sim, hosts);
}

SimCut sim_site_cut_between(const Sim *sim, guint a, guint b)
{
    const SimNode *one = &sim->nodes[a], *other = &sim->nodes[b];
    return g_strcmp0(one->site, other->site) == 0 ? SIM_CUT_NONE : MAX(one->cut, other->cut);
}

gboolean sim_site_has_device(const Sim *sim)
{
    return (sim->fence_methods & (SIM_FENCE_BMC | SIM_FENCE_OUTLET | SIM_FENCE_SITE_OUTLET)) != 0;
}

gboolean sim_site_device_responds(const Sim *sim, guint node)
{
    const SimNode *host = &sim->nodes[node];
    guint powered = host->unplugged ? 0 : SIM_FENCE_BMC;
    if (!host->bmc_only)
        powered |= SIM_FENCE_OUTLET | (host->dark ? 0 : SIM_FENCE_SITE_OUTLET);
    guint quorum = sim_group_quorum(sim);
    for (guint i = 0; (sim->fence_methods & powered) && i < sim->n_nodes; i++)
        if ((quorum & (1U << i)) && sim_site_cut_between(sim, i, node) < SIM_CUT_FENCING)
            return TRUE;
    return FALSE;
}
