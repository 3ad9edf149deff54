/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_restarts.h"

#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_stay.h"
#include "agent/sim/sim_truth.h"

#define OVERDUE_MS 30000 /* after the boot, the end of the VM's move, and the leader's election */

static gboolean explains_restart(const HaNote *note)
{
    switch (note->kind) {
    case HA_NOTE_MOVE_BEGUN:
    case HA_NOTE_MOVE_LANDED:
        return note->mode == HA_MOVE_RESTART || note->reason == HA_REASON_STORAGE;
    case HA_NOTE_MOVE_LOST:
    case HA_NOTE_VM_STATE:
    case HA_NOTE_VM_RECOVERED:
    case HA_NOTE_VM_UNPLACED:
    case HA_NOTE_VM_PARKED:
    case HA_NOTE_VM_UNPARKED:
    case HA_NOTE_GUEST:
    case HA_NOTE_SHUTDOWN:
        return TRUE;
    default:
        return FALSE;
    }
}

void sim_restarts_note(Sim *sim, const HaNote *note)
{
    for (guint i = 0; explains_restart(note) && i < sim->n_vms; i++) {
        SimTruthVm *known = &sim->truth->vms[i];
        const SimStay *stay = sim_stay_now(sim, i);
        if (note->vm ? !g_str_equal(note->vm, sim->vms[i].name) : note->kind != HA_NOTE_SHUTDOWN)
            continue;
        /* These two tell of a boot that is over, and so explain no later one. */
        gboolean afterward = stay && (note->kind == HA_NOTE_VM_RECOVERED || note->kind == HA_NOTE_MOVE_LANDED);
        if (!known->boot_ms && !afterward)
            known->explained_ms = sim->now_ms;
        known->boot_ms = 0;
    }
}

void sim_restarts_down(Sim *sim, guint vm)
{
    guint node = sim_stay_nth(sim, vm, 0)->node;
    sim->truth->vms[vm].witness = sim->nodes[node].powered ? node : SIM_NOBODY;
}

/* Two gaps of the simulation: hosts report only those ends of a domain that sim_life_end() has caused, and a host can
 * be back so soon that Pacemaker does not fence it. */
static gboolean has_left_trace(const Sim *sim, guint vm, const SimStay *stay)
{
    if (sim->truth->vms[vm].witness == SIM_NOBODY)
        return sim->truth->nodes[stay->node].unclean_ms >= stay->until_ms;
    return sim->vms[vm].life.ended_ms > stay->from_ms;
}

void sim_restarts_boot(Sim *sim, guint vm)
{
    SimTruthVm *known = &sim->truth->vms[vm];
    const SimStay *before = sim_stay_nth(sim, vm, 1);
    gboolean explained = known->explained_ms != 0;

    known->explained_ms = 0;
    if (!before || explained || !has_left_trace(sim, vm, before))
        return;
    known->down_ms = before->until_ms;
    known->boot_ms = sim->now_ms;
}

void sim_restarts_look(Sim *sim)
{
    guint leader = sim_daemon_leader(sim);
    gboolean announced =
        ha_note_term(sim->truth->last_note) >= sim->term; /* the answer to the term's write may get lost */
    if (leader == SIM_NOBODY || g_strcmp0(sim->term_owner, sim_node_name(sim, leader)) != 0 || !announced)
        sim->truth->unled_ms = sim->now_ms;
    for (guint i = 0; sim->now_ms >= sim->truth->unled_ms + OVERDUE_MS && i < sim->n_vms; i++) {
        SimTruthVm *known = &sim->truth->vms[i];
        gint64 since_ms = known->down_ms - SIM_TRUTH_LAG_MS;
        if (known->boot_ms && sim->vms[i].act == SIM_ACT_START)
            known->moved_ms = sim->now_ms; /* the event is due when the guest is ready */
        if (!known->boot_ms || sim->vms[i].pin != SIM_NOBODY || !sim_stay_now(sim, i) ||
            sim->now_ms < MAX(known->boot_ms, known->moved_ms) + OVERDUE_MS)
            continue;
        if (sim_truth_sees(sim, leader, since_ms) &&
            (known->witness == SIM_NOBODY || sim_truth_sees(sim, known->witness, since_ms)))
            sim_fail(sim, SIM_UNTRUE, "%s went down at %.1f s and was booted at %.1f s, and no event reports that",
                sim->vms[i].name, (double)known->down_ms / 1000, (double)known->boot_ms / 1000);
        known->boot_ms = 0;
    }
}
