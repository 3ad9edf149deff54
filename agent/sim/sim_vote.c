/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_vote.h"

#include "agent/sim/sim_group.h"
#include "agent/sim/sim_site.h"

gboolean sim_vote_reached(const Sim *sim, guint node)
{
    const SimNode *host = &sim->nodes[node];
    if (!sim->third_vote || !host->powered || host->alone)
        return FALSE;
    if (sim->vote_near == SIM_NOBODY)
        return host->cut != SIM_CUT_ALL;
    return !sim->nodes[sim->vote_near].dark && sim_site_cut_between(sim, node, sim->vote_near) == SIM_CUT_NONE;
}

/* Returns: higher for the half that the server prefers; 0 if @members cannot get the vote. */
static guint claim(const Sim *sim, guint members)
{
    guint clients = 0;
    for (guint i = 0; i < sim->n_nodes; i++)
        clients += (members & (1U << i)) && sim_vote_reached(sim, i);
    if (!clients || (guint)__builtin_popcount(members) * 2 != sim->n_nodes)
        return 0;
    return 2 * clients + ((members & sim->last_quorum) != 0);
}

void sim_vote_cast(Sim *sim)
{
    guint winner = 0;
    for (guint i = 0; i < sim->n_nodes; i++)
        if (claim(sim, sim->nodes[i].members) > claim(sim, winner))
            winner = sim->nodes[i].members;
    for (guint i = 0; i < sim->n_nodes; i++)
        sim->nodes[i].voted =
            sim->plant == SIM_PLANT_TWO_VOTES ? claim(sim, sim->nodes[i].members) > 0 : (winner & (1U << i)) != 0;
    if (sim_group_quorum(sim))
        sim->last_quorum = sim_group_quorum(sim);
}
