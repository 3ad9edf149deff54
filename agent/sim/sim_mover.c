/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_mover.h"

#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/sim/sim_cib.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_schedule.h"

#define WATCH_MS 2000
#define LEADER_MS 30000
#define DEAD_MS 10000

static SimMover *find(const Sim *sim, guint node, guint vm)
{
    SimMover *all = sim->vms[vm].movers;

    return all && all[node].id ? &all[node] : NULL;
}

static gboolean is_unfinished(const SimMover *mover)
{
    return mover && ha_mark_has_mover(mover->phase);
}

gboolean sim_mover_works(const Sim *sim, guint node, guint vm)
{
    const SimMover *mover = find(sim, node, vm);

    return is_unfinished(mover) && !mover->died_ms;
}

gboolean sim_mover_died(const Sim *sim, guint node, guint vm)
{
    const SimMover *mover = find(sim, node, vm);

    return is_unfinished(mover) && mover->died_ms && mover->id == sim->vms[vm].mark;
}

static void set_phase(Sim *sim, guint node, guint vm, HaMarkPhase phase, const char *reason)
{
    SimMover *mover = &sim->vms[vm].movers[node];
    g_autofree char *text = ha_mark_phase_format(phase, reason);

    sim_trace(sim, "mover of %s on %s: %s", sim->vms[vm].name, sim_node_name(sim, node), text);
    mover->phase = phase;
    mover->reason = g_intern_string(reason);
    mover->ended_ms = sim->now_ms;
    sim_daemon_report_soon(sim, node);
}

static HaMoverSight look(const Sim *sim, guint node, const SimVm *vm)
{
    const SimMover *mover = &vm->movers[node];
    HaMoverSight sight = {
        .quorate = sim_group_quorate(sim, node),
        .target_lost = !(sim->nodes[node].members & (1U << mover->to)),
        .known = sim->nodes[node].cib && !sim->ring_forming,
    };

    if (!sight.known)
        return sight;
    sight.marked = vm->mark == mover->id;
    sight.stopped = !vm->wanted_running;
    sight.excluded = sim->nodes[mover->to].standby;
    sight.pending = sight.acting = vm->act != SIM_ACT_NONE || vm->partial;
    for (guint i = 0; i < sim->n_nodes; i++) {
        *(i == node ? &sight.on_source : &sight.elsewhere) |= vm->places[i].active;
        sight.refused |= vm->places[i].refused_ms > sim->now_ms;
    }
    return sight;
}

static gboolean batch_is_open(const Sim *sim, guint node)
{
    HaMoverBatch batch = {0};
    gboolean waits = FALSE;

    for (guint i = 0; i < sim->n_vms; i++) {
        const SimMover *one = find(sim, node, i);
        if (one)
            waits = ha_mover_batch(&batch, one->phase, sim->now_ms - one->ended_ms);
    }
    return waits;
}

static void adopt(Sim *sim, guint node, guint vm)
{
    SimMover *mover = &sim->vms[vm].movers[node];
    if (!mover->adoption.probed_ms && batch_is_open(sim, node))
        return;
    HaMoverSight sight = look(sim, node, &sim->vms[vm]);
    HaMoverStep step = ha_mover_adopt(&mover->adoption, &sight, sim_host_has(sim, node, vm), sim->now_ms);
    gboolean absent = !sim_host_has(sim, mover->to, vm) && sim->nodes[mover->to].state != HA_NODE_UNCLEAN;

    if (step == HA_MOVER_DONE || (step == HA_MOVER_PROBE_ALL && absent))
        set_phase(sim, node, vm, HA_MARK_DONE, NULL);
    else if (step == HA_MOVER_PROBE_SOURCE || step == HA_MOVER_PROBE_BOTH)
        sim_cib_probe(sim, vm, 1U << node | (step == HA_MOVER_PROBE_BOTH ? 1U << mover->to : 0));
    else if (step == HA_MOVER_PROBE_ALL && !sight.target_lost)
        sim_cib_probe(sim, vm, sim_everybody(sim));
}

static void plan(Sim *sim, guint node, guint vm, gint64 delay_ms, SimFn fn)
{
    SimEvent *event = sim_at(sim, delay_ms, fn);

    event->node = node;
    event->vm = vm;
    event->number = (guint64)sim->vms[vm].movers[node].id;
}

static SimMover *mover_of(const Sim *sim, const SimEvent *event)
{
    SimMover *mover = find(sim, event->node, event->vm);

    return mover && (guint64)mover->id == event->number && !mover->died_ms ? mover : NULL;
}

static void begin(Sim *sim, guint node, guint vm, const HaMoverSight *sight)
{
    const char *obstacle = ha_mover_obstacle(sight, FALSE);

    obstacle = obstacle ? obstacle : sim_host_move(sim, vm, node, sim->vms[vm].movers[node].to);
    set_phase(sim, node, vm, obstacle ? HA_MARK_FAILED : HA_MARK_COPYING, obstacle);
}

static void on_watch(Sim *sim, SimEvent *event)
{
    const SimMover *mover = mover_of(sim, event);
    SimVm *vm = &sim->vms[event->vm];

    if (!mover || (!is_unfinished(mover) && vm->mark != mover->id))
        return;
    HaMoverSight sight = look(sim, event->node, vm);
    plan(sim, event->node, event->vm, WATCH_MS, on_watch);
    if (mover->phase == HA_MARK_ORDERED) {
        begin(sim, event->node, event->vm, &sight);
    } else if (mover->phase == HA_MARK_COPYING) {
        if (ha_mover_obstacle(&sight, TRUE))
            sim_host_abort(sim, event->node, event->vm, ha_mover_obstacle(&sight, TRUE));
    } else if (mover->phase == HA_MARK_LEFT) {
        adopt(sim, event->node, event->vm);
    } else if (sim->now_ms - mover->ended_ms >= LEADER_MS && sight.quorate && sight.marked && !sight.pending &&
               (!sim_daemon_running(sim, event->node) || sim_daemon_leader(sim) == SIM_NOBODY)) {
        sim_host_cancel(sim, event->node, event->vm, FALSE);
        sim_cib_unpin(vm);
        sim_pacemaker_changed(sim);
    }
}

static void on_left(Sim *sim, SimEvent *event)
{
    const SimMover *mover = mover_of(sim, event);

    if (mover && mover->phase == HA_MARK_LEFT)
        adopt(sim, event->node, event->vm);
}

void sim_mover_ended(Sim *sim, guint node, guint vm, const char *failure)
{
    if (!sim_mover_works(sim, node, vm))
        return;
    set_phase(sim, node, vm, failure ? HA_MARK_FAILED : HA_MARK_LEFT, failure);
    plan(sim, node, vm, sim_draw(sim, 20, 400), on_left);
}

void sim_mover_kill(Sim *sim, guint node, guint vm)
{
    sim_trace(sim, "the mover of %s is killed, its job goes on", sim->vms[vm].name);
    sim->vms[vm].movers[node].died_ms = sim->now_ms;
}

void sim_mover_lost(Sim *sim, guint node)
{
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim->vms[i].movers)
            sim->vms[i].movers[node] = (SimMover){0};
}

/* ---- hactld ---- */

static void take_turn(Sim *sim, guint node, const HaConfigVm *known)
{
    guint vm = sim_find_vm(sim, known->name);
    const SimMover *last = find(sim, node, vm);
    const char *why = HA_MOVE_CANCELLED_PREFIX;

    if ((last && last->id == known->mark.id) || sim_mover_works(sim, node, vm))
        return;
    HaQueueTurn turn =
        sim->nodes[node].cancel_marks[vm] ? HA_QUEUE_DROP : ha_queue_turn(sim_daemon_core(sim, node), known, &why);
    if (turn != HA_QUEUE_BEGIN && turn != HA_QUEUE_DROP)
        return;
    if (!sim->vms[vm].movers)
        sim->vms[vm].movers = g_new0(SimMover, sim->n_nodes);
    sim->vms[vm].movers[node] = (SimMover){.id = known->mark.id, .to = sim_find_node(sim, known->mark.to)};
    set_phase(sim, node, vm, turn == HA_QUEUE_BEGIN ? HA_MARK_ORDERED : HA_MARK_FAILED, why);
    if (turn == HA_QUEUE_BEGIN)
        plan(sim, node, vm, sim_draw(sim, 50, sim->nodes[node].slow ? 2000 : 200), on_watch);
}

/* hactld removes the record once its view has no mark, and the mover then ends. */
static void forget(Sim *sim, guint node, const HaConfigVm *known)
{
    SimMover *mover = find(sim, node, sim_find_vm(sim, known->name));

    if (mover && mover->id == known->kept_mark.id && !is_unfinished(mover))
        *mover = (SimMover){0};
}

void sim_mover_take_turns(Sim *sim, guint node)
{
    const HaConfig *config = ha_core_view(sim_daemon_core(sim, node))->config;

    for (guint i = 0; config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->mark.id && g_str_equal(vm->mark.from, sim_node_name(sim, node)))
            take_turn(sim, node, vm);
        if (vm->kept_mark.id)
            forget(sim, node, vm);
    }
}

void sim_mover_report(const Sim *sim, guint node, HaReport *report)
{
    if (!sim->no_movers)
        g_ptr_array_add(report->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, 0));
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimMover *mover = find(sim, node, i);
        if (!mover || (mover->id != sim->vms[i].mark && sim->now_ms - mover->ended_ms > LEADER_MS))
            continue;
        g_autofree char *text = mover->died_ms && sim->now_ms - mover->died_ms >= DEAD_MS
                                    ? ha_mark_phase_format(HA_MARK_FAILED, "the migration process crashed")
                                    : ha_mark_phase_format(mover->phase, mover->reason);
        g_ptr_array_add(report->facts, ha_fact_new(HA_MOVER_FACT, sim->vms[i].name, text, mover->id));
    }
}
