/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_claims.h"

#include <string.h>

#include "agent/core/history/ha_note_query.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_stay.h"
#include "agent/sim/sim_truth.h"

static void refute(Sim *sim, const HaNote *note, guint vm, const char *fact)
{
    g_autofree char *sentence = ha_note_sentence(note);
    sim_fail(sim, SIM_UNTRUE, "an event says \"%s\", but %s %s", sentence, sim->vms[vm].name, fact);
}

/* Returns: where @vm has run for so long that the leader must know it; SIM_NOBODY if there is no such host. */
static guint known_host(const Sim *sim, guint leader, guint vm)
{
    const SimStay *stay = sim_stay_now(sim, vm);
    gint64 since_ms = sim->now_ms - SIM_TRUTH_LAG_MS;
    if (!stay || stay->from_ms >= since_ms || !sim_truth_sees(sim, leader, since_ms))
        return SIM_NOBODY;
    return sim_truth_sees(sim, stay->node, since_ms) ? stay->node : SIM_NOBODY;
}

/* ---- moves ---- */

static void check_landed(Sim *sim, guint vm, const HaNote *note)
{
    guint to = sim_find_node(sim, note->to);
    gint64 since_ms = sim->truth->vms[vm].moved_ms - SIM_TRUTH_LAG_MS;
    if (!sim_stay_was_on(sim, vm, to, since_ms, FALSE))
        refute(sim, note, vm, "has not run there");
    else if (note->mode == HA_MOVE_LIVE && note->reason != HA_REASON_STORAGE && !ha_note_is_unconfirmed(note) &&
             !sim_stay_was_on(sim, vm, to, since_ms, TRUE))
        refute(sim, note, vm, "was booted there");
}

static void end_move(Sim *sim, const HaNote *note)
{
    guint vm = sim_find_vm(sim, note->vm), from = sim_find_node(sim, note->from);
    SimTruthVm *known = &sim->truth->vms[vm];
    gboolean landed = note->kind == HA_NOTE_MOVE_LANDED;
    if (landed)
        check_landed(sim, vm, note);
    known->moved_ms = sim->now_ms;
    known->drained_from = landed && note->reason == HA_REASON_DRAIN && from != SIM_NOBODY ? from + 1 : 0;
}

/* ---- hosts ---- */

/* docs/groups.md: the VMs of other groups stay on failing hardware by their admin's choice. */
static gboolean is_to_be_evacuated(const SimVm *vm)
{
    const HaGroup *policy = vm->group->policy;
    return vm->wanted_running && policy->alert == HA_ALERT_EVACUATE && policy->evacuation != HA_EVACUATE_STOP &&
           policy->evacuation != HA_EVACUATE_NEVER;
}

static void check_emptied(Sim *sim, guint leader, guint node, const HaNote *note)
{
    for (guint i = 0; i < sim->n_vms; i++)
        if (known_host(sim, leader, i) == node &&
            (note->kind == HA_NOTE_DRAIN_DONE || is_to_be_evacuated(&sim->vms[i])))
            refute(sim, note, i, "still runs there");
}

gboolean sim_claims_was_drained_away(const Sim *sim, guint vm, guint node)
{
    const SimTruthVm *known = &sim->truth->vms[vm];
    const SimStay *before = sim_stay_nth(sim, vm, 1);
    return known->drained_from == node + 1 && known->moved_ms > sim->truth->nodes[node].drained_ms && before &&
           before->node == node && !sim_stay_nth(sim, vm, 0)->booted && !sim->vms[vm].local_disk;
}

/* A return may leave VMs behind, if its event names them. */
static void check_returned(Sim *sim, guint leader, guint node, const HaNote *note)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        guint at = known_host(sim, leader, i);
        if (at == SIM_NOBODY || at == node || !vm->wanted_running || (note->text && strstr(note->text, vm->name)))
            continue;
        if (vm->home == node)
            refute(sim, note, i, "has not returned, and is not named");
    }
}

/* ---- failovers ---- */

/* Without a leader, a failover is announced long after it has happened. */
static gboolean ran_after(const Sim *sim, guint vm, guint to, guint lost)
{
    const SimStay *stay;
    gboolean ran = FALSE;
    for (guint i = 0; (stay = sim_stay_nth(sim, vm, i)) && stay->node != lost; i++)
        ran |= stay->node == to;
    return ran && stay;
}

static void check_recovered(Sim *sim, guint node, const HaNote *note)
{
    guint vm = sim_find_vm(sim, note->vm), to = sim_find_node(sim, note->to);
    if (!sim_stay_was_on(sim, vm, to, sim->truth->nodes[node].lost_ms - SIM_TRUTH_LAG_MS, FALSE) &&
        !ran_after(sim, vm, to, node))
        refute(sim, note, vm, "has not run there");
}

static void check_failed_over(Sim *sim, guint leader, guint node, const HaNote *note)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimStay *last = sim_stay_nth(sim, i, 0);
        const SimTruthVm *known = &sim->truth->vms[i];
        if (!last || last->node != node || last->until_ms == SIM_STAY_LASTS || !sim->vms[i].wanted_running)
            continue;
        gboolean lost = known->witness == SIM_NOBODY && last->until_ms - last->from_ms > SIM_TRUTH_LAG_MS &&
                        last->until_ms > sim->truth->nodes[node].failed_over_ms &&
                        last->until_ms + SIM_TRUTH_LAG_MS / 2 >= sim->truth->nodes[node].heard_ms;
        if (lost && known->explained_ms < last->until_ms &&
            sim_truth_sees(sim, leader, last->until_ms - SIM_TRUTH_LAG_MS))
            refute(sim, note, i, "went down with that host and does not run");
    }
}

/* The timeline has no negative duration, and none is longer than the world has existed. */
static void check_duration(Sim *sim, const HaNote *note)
{
    if (note->value <= (guint64)sim->now_ms + SIM_TRUTH_LAG_MS && !(note->text && strstr(note->text, "after -")))
        return;
    g_autofree char *sentence = ha_note_sentence(note);
    sim_fail(sim, SIM_UNTRUE, "an event says \"%s\", which is no possible duration", sentence);
}

void sim_claims_note(Sim *sim, guint leader, const HaNote *note)
{
    guint node = sim_find_node(sim, note->node);
    if (ha_note_is_failover(note->kind))
        check_duration(sim, note);
    switch (note->kind) {
    case HA_NOTE_MOVE_LANDED:
    case HA_NOTE_MOVE_FAILED:
    case HA_NOTE_MOVE_LOST:
    case HA_NOTE_MOVE_CANCELLED:
        end_move(sim, note);
        break;
    case HA_NOTE_DRAIN_BEGUN:
    case HA_NOTE_EVACUATION_BEGUN:
        sim->truth->nodes[node].drained_ms = sim->now_ms;
        break;
    case HA_NOTE_DRAIN_DONE:
    case HA_NOTE_EVACUATION_DONE:
        check_emptied(sim, leader, node, note);
        break;
    case HA_NOTE_RETURN_DONE:
        check_returned(sim, leader, node, note);
        break;
    case HA_NOTE_FAILOVER_BEGUN:
        sim->truth->nodes[node].lost_ms = sim->now_ms;
        sim->truth->nodes[node].heard_ms = sim->now_ms - (gint64)note->age_ms;
        break;
    case HA_NOTE_VM_RECOVERED:
        check_recovered(sim, node, note);
        break;
    case HA_NOTE_FAILOVER_DONE:
        check_failed_over(sim, leader, node, note);
        sim->truth->nodes[node].failed_over_ms = sim->now_ms;
        break;
    case HA_NOTE_FAILOVER_PARTIAL:
        sim->truth->nodes[node].failed_over_ms = sim->now_ms;
        break;
    default:
        break;
    }
}

/* ---- drain states ---- */

void sim_claims_look(Sim *sim)
{
    guint leader = sim_daemon_leader(sim), asked = 0;
    const HaCore *core = leader == SIM_NOBODY ? NULL : sim_daemon_core(sim, leader);
    for (guint i = 0; core && ha_core_view(core)->config && i < sim->n_vms; i++) {
        guint node = known_host(sim, leader, i);
        if (node == SIM_NOBODY || !sim->nodes[node].standby || (asked & (1U << node)))
            continue;
        asked |= 1U << node;
        HaDrainState state = ha_core_drain(core, sim_node_name(sim, node));
        if (state == HA_DRAIN_DONE)
            sim_fail(sim, SIM_UNTRUE, "%s is shown as %s, but %s runs there", sim_node_name(sim, node),
                ha_drain_state_word(state), sim->vms[i].name);
    }
}
