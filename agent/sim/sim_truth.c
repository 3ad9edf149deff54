/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_truth.h"

#include "agent/sim/sim_claims.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_dry_run.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_restarts.h"
#include "agent/sim/sim_stay.h"

#define LOOK_MS 1000

SimTruth *sim_truth_new(void)
{
    SimTruth *truth = g_new0(SimTruth, 1);
    truth->asked = sim_dry_run_list_new();
    return truth;
}

void sim_truth_free(SimTruth *truth)
{
    g_ptr_array_unref(truth->asked);
    g_free(truth);
}

gboolean sim_truth_sees(const Sim *sim, guint node, gint64 since_ms)
{
    return sim->truth->nodes[node].blind_ms < since_ms;
}

static gboolean is_blind(const Sim *sim, guint node)
{
    const SimNode *host = &sim->nodes[node];
    return !host->powered || !host->libvirt || !host->cib || !sim_daemon_running(sim, node) ||
           sim_daemon_hangs(sim, node) || !sim_group_quorate(sim, node);
}

static void watch_node(Sim *sim, guint node)
{
    if (is_blind(sim, node))
        sim->truth->nodes[node].blind_ms = sim->now_ms;
    if (sim->nodes[node].state == HA_NODE_UNCLEAN)
        sim->truth->nodes[node].unclean_ms = sim->now_ms;
}

static void watch_vm(Sim *sim, guint vm)
{
    gboolean ran = sim_stay_now(sim, vm) != NULL;
    if (sim_stay_record(sim, vm))
        sim_restarts_boot(sim, vm);
    else if (ran && !sim_stay_now(sim, vm))
        sim_restarts_down(sim, vm);
}

void sim_truth_step(Sim *sim)
{
    if (sim->imported)
        return;
    for (guint i = 0; i < sim->n_nodes; i++)
        watch_node(sim, i);
    for (guint i = 0; i < sim->n_vms; i++)
        watch_vm(sim, i);
    if (sim->now_ms < sim->truth->looked_ms + LOOK_MS)
        return;
    sim->truth->looked_ms = sim->now_ms;
    sim_claims_look(sim);
    sim_restarts_look(sim);
}

void sim_truth_effect(Sim *sim, guint node, const HaEffect *effect)
{
    if (sim->imported)
        return;
    sim_dry_run_effect(sim, node, effect);
    if (effect->kind != HA_EFFECT_NOTE || effect->note->id <= sim->truth->last_note)
        return;
    sim->truth->last_note = effect->note->id;
    sim_restarts_note(sim, effect->note);
    sim_claims_note(sim, node, effect->note);
}
