/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_fence.h"

#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_disarm.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_site.h"
#include "agent/sim/sim_watchdog.h"

#define EARLY_MS 10000
#define HELD_UP_MS 100 /* an action of the last transition runs: looked at again */

/* It arrived where an admin's standby came meanwhile: its agent said that it had not (ra_aim.h), and hactl has not made
 * that known yet. */
static gboolean arrived_unknown(const Sim *sim, guint index, guint from)
{
    const SimPlace *place = &sim->vms[index].places[from];
    return place->failed_migrate_to && sim->nodes[place->failed_to].standby_by_hand &&
           sim_host_has(sim, place->failed_to, index) && !sim->vms[index].places[place->failed_to].active;
}

void sim_fence_forget(Sim *sim, guint node)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        SimVm *vm = &sim->vms[i];
        vm->unsure |= arrived_unknown(sim, i, node);
        g_free(vm->places[node].reason);
        vm->places[node] = (SimPlace){0};
        if ((vm->act != SIM_ACT_NONE || vm->partial) && vm->act_to == node && vm->act != SIM_ACT_MIGRATE_TO) {
            vm->partial = FALSE;
            vm->act = SIM_ACT_NONE;
        } else if (vm->act != SIM_ACT_NONE && vm->act_from == node) {
            /* Without a pin to an eligible node Pacemaker starts it anywhere, though it may have arrived: nobody could
             * know. */
            vm->unsure |=
                vm->act == SIM_ACT_MIGRATE_TO && (vm->pin != vm->act_to || sim->nodes[vm->pin].standby_by_hand);
            vm->act = SIM_ACT_NONE;
        }
    }
}

static void on_reboot(Sim *sim, SimEvent *event)
{
    sim_power_on(sim, event->node);
}

static void assume_off(Sim *sim, guint index)
{
    sim->nodes[index].state = HA_NODE_OFFLINE;
    sim_fence_forget(sim, index);
    sim_pacemaker_look_again(sim);
}

static void fenced(Sim *sim, guint index)
{
    sim_power_off(sim, index);
    assume_off(sim, index);
}

static void on_fenced(Sim *sim, SimEvent *event);

static void try_later(Sim *sim, guint index, gint64 delay_ms)
{
    sim->nodes[index].fencing = TRUE;
    sim_at(sim, delay_ms, on_fenced)->node = index;
}

/* Nothing switches the host off here: if it has not reset itself in time, its VMs run twice. */
static void await_watchdog(Sim *sim, guint index)
{
    SimNode *node = &sim->nodes[index];
    if (sim->now_ms < node->watchdog.assumed_ms) {
        try_later(sim, index, node->watchdog.assumed_ms - sim->now_ms);
        return;
    }
    sim_tell(sim, "%s is fenced: its watchdog has had time to reset it", node->name);
    node->watchdog.assumed_ms = 0;
    assume_off(sim, index);
}

static void on_fenced(Sim *sim, SimEvent *event)
{
    SimNode *node = &sim->nodes[event->node];
    if (node->state == HA_NODE_UNCLEAN && sim_pacemaker_acts(sim)) {
        sim_at(sim, HELD_UP_MS, on_fenced)->node = event->node;
        return;
    }
    node->fencing = FALSE;
    if (node->state != HA_NODE_UNCLEAN || !sim_group_quorum(sim) || sim_disarm_holds(sim))
        return;
    if (node->watchdog.assumed_ms) {
        await_watchdog(sim, event->node);
        return;
    }
    if (!sim_site_device_responds(sim, event->node) || sim_chance(sim, sim->fence_fail_permille)) {
        if (sim_site_has_device(sim))
            sim_tell(sim, "the fence device of %s does not answer", node->name);
        if (sim_watchdog_fence(sim, event->node))
            await_watchdog(sim, event->node);
        else
            try_later(sim, event->node, sim_draw(sim, 5000, 30000));
        return;
    }
    sim_tell(sim, "%s is fenced", node->name);
    fenced(sim, event->node);
    if (!node->stays_off && !sim->fenced_stay_off)
        sim_at(sim, sim_draw(sim, 10000, 40000), on_reboot)->node = event->node;
}

void sim_fence_confirm(Sim *sim, guint node)
{
    if (sim->nodes[node].state != HA_NODE_UNCLEAN)
        return;
    sim_tell(sim, "an admin confirms that %s is off", sim->nodes[node].name);
    fenced(sim, node);
}

static void on_waited(Sim *sim, SimEvent *event)
{
    if (sim->nodes[event->node].state == HA_NODE_UNCLEAN) {
        sim_tell(sim, "Pacemaker stops waiting for the fencing of %s", sim_node_name(sim, event->node));
        assume_off(sim, event->node);
    }
    sim_fence_members(sim);
}

gboolean sim_fence_boot_early(Sim *sim, guint node)
{
    SimNode *host = &sim->nodes[node];
    if (host->powered || host->unplugged || host->state != HA_NODE_UNCLEAN)
        return FALSE;
    host->state = HA_NODE_OFFLINE; /* so that Pacemaker keeps its history */
    sim_power_on(sim, node);
    host->state = HA_NODE_UNCLEAN;
    sim_at(sim, EARLY_MS, on_waited)->node = node;
    return TRUE;
}

typedef struct {
    guint asker;
    guint64 generation, effect_id;
} Asked;

/* Its fence device switches it off; that it is gone Pacemaker notices as always. */
static void on_asked(Sim *sim, SimEvent *event)
{
    const Asked *asked = event->data;
    sim_tell(sim, "%s is switched off, as hactl asked", sim_node_name(sim, event->node));
    sim_power_off(sim, event->node);
    sim_daemon_done(sim, asked->asker, asked->generation, asked->effect_id, HA_DONE_OK, NULL);
}

void sim_fence_ask(Sim *sim, guint asker, guint node, guint64 effect_id)
{
    Asked asked = {asker, sim_daemon_generation(sim, asker), effect_id};
    SimEvent *event = sim_at(sim, sim_draw(sim, 1000, 4000), on_asked);
    event->node = node;
    event->data = g_memdup2(&asked, sizeof asked);
    event->free = g_free;
}

static void on_joined(Sim *sim, SimEvent *event)
{
    SimNode *node = &sim->nodes[event->node];
    if (node->state != HA_NODE_OFFLINE || !node->powered || !(sim_group_quorum(sim) & (1u << event->node)))
        return;
    node->state = HA_NODE_ONLINE;
    sim_pacemaker_look_again(sim);
}

static void on_elected(Sim *sim, SimEvent *event)
{
    guint quorum = sim_group_quorum(sim);
    if (sim->dc != SIM_NOBODY || !quorum)
        return;
    sim->dc = (guint)__builtin_ctz(quorum);
    sim_trace(sim, "%s becomes DC", sim_node_name(sim, sim->dc));
    sim_pacemaker_look_again(sim);
}

/* Nobody has fenced it: its own account of its VMs counts. */
static void take_back(Sim *sim, guint index)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        SimPlace *place = &sim->vms[i].places[index];
        if (place->known)
            place->active = sim_host_has(sim, index, i);
    }
    sim->nodes[index].state = HA_NODE_ONLINE;
    sim->nodes[index].watchdog.assumed_ms = 0;
}

static void judge_node(Sim *sim, guint index, guint quorum)
{
    SimNode *node = &sim->nodes[index];
    gboolean in = quorum & (1u << index);
    if (in && node->state == HA_NODE_UNCLEAN && node->powered && sim_disarm_holds(sim))
        take_back(sim, index);
    if (!in && node->state == HA_NODE_ONLINE)
        node->state = HA_NODE_UNCLEAN;
    if (node->state == HA_NODE_UNCLEAN && !node->fencing && !sim_disarm_holds(sim)) {
        node->fencing = TRUE;
        sim_at(sim, sim_draw(sim, 1000, 4000), on_fenced)->node = index;
    }
    if (in && node->state == HA_NODE_OFFLINE)
        sim_at(sim, sim_draw(sim, 1000, 3000), on_joined)->node = index;
}

/* What was in flight is begun once more by the next DC, after it has ended. */
static void no_dc(Sim *sim)
{
    sim->dc = SIM_NOBODY;
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].again = sim->vms[i].act == SIM_ACT_MIGRATE_TO;
}

void sim_fence_lose_dc(Sim *sim)
{
    if (sim->dc == SIM_NOBODY)
        return;
    sim_tell(sim, "the controller of the DC, %s, dies", sim_node_name(sim, sim->dc));
    no_dc(sim);
    sim_at(sim, sim_draw(sim, 1500, 4000), on_elected);
}

void sim_fence_members(Sim *sim)
{
    guint quorum = sim_group_quorum(sim);
    if (sim->dc != SIM_NOBODY && !(quorum & (1u << sim->dc)))
        no_dc(sim);
    if (quorum && sim->dc == SIM_NOBODY)
        sim_at(sim, sim_draw(sim, 1500, 4000), on_elected);
    for (guint i = 0; quorum && i < sim->n_nodes; i++)
        judge_node(sim, i, quorum);
    sim_pacemaker_look_again(sim);
}
