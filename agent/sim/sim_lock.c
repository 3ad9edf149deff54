/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_lock.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/core/storage/ha_lock.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_disarm.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"

#define CREATE_MS 18000  /* the agent keeps this much of the start timeout for the creation */
#define HEALED_MS 180000 /* after the last fault: every host is back, and one leads */
#define LATE_MS 60000    /* far less than the time after which Pacemaker forgets a failed start */
#define ORDER_MS 60000   /* the longest wait for the locks of the groups named by after= */
#define CHECK_MS 10000

void sim_lock_leave(Sim *sim, guint vm)
{
    if (sim->vms[vm].lease_ms)
        sim->vms[vm].locked_until_ms = sim->now_ms + sim->vms[vm].lease_ms;
}

gboolean sim_lock_held(const Sim *sim, guint vm)
{
    return sim->now_ms < sim->vms[vm].locked_until_ms;
}

gboolean sim_lock_agent_waits(const Sim *sim, guint node, guint vm)
{
    return sim_lock_held(sim, vm) && !sim_daemon_running(sim, node) &&
           sim->now_ms - sim->vms[vm].act_since_ms < sim->vms[vm].group->policy->start_s * (gint64)1000 - CREATE_MS;
}

static gboolean is_barred(const Sim *sim, guint node, guint vm)
{
    const SimPlace *place = &sim->vms[vm].places[node];
    return place->refused_ms > sim->now_ms && ha_bar_is_lock(place->refusal);
}

void sim_lock_report(const Sim *sim, guint node, HaReport *report)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        if (!is_barred(sim, node, i))
            continue;
        g_autofree char *path = sim_lock_held(sim, i) ? g_strdup_printf("/srv/vms/%s.img", sim->vms[i].name) : NULL;
        g_ptr_array_add(
            report->facts, ha_fact_new(HA_LOCK_FACT, sim->vms[i].name, path, path ? HA_LOCK_HELD : HA_LOCK_FREE));
    }
}

static gint64 due_ms(const Sim *sim, const SimVm *vm)
{
    gint64 due = vm->locked_until_ms;
    for (guint i = 0; i < sim->n_vms; i++)
        if (ha_strings_find(vm->group->policy->after, sim->vms[i].group->policy->name))
            due = MAX(due, MIN(sim->vms[i].locked_until_ms, vm->locked_until_ms + ORDER_MS));
    return due;
}

static gboolean nothing_may_start(Sim *sim)
{
    return sim_disarm_holds(sim) || !sim_group_quorum(sim);
}

/* The event's number is the time from which VMs have been able to start for LATE_MS. */
static void on_check(Sim *sim, SimEvent *event)
{
    gint64 from_ms = nothing_may_start(sim) ? sim->now_ms + CHECK_MS + LATE_MS : (gint64)event->number;
    sim_at(sim, CHECK_MS, on_check)->number = (guint64)from_ms;
    if (sim->now_ms < from_ms)
        return;
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        if (!vm->wanted_running || sim_host_where(sim, i) != SIM_NOBODY || sim->now_ms < due_ms(sim, vm) + LATE_MS)
            continue;
        for (guint node = 0; node < sim->n_nodes; node++)
            if (is_barred(sim, node, i) && sim->nodes[node].powered && sim->nodes[node].state == HA_NODE_ONLINE)
                sim_fail(sim, SIM_NO_PROGRESS, "%s is down and barred from %s, long after its lock ended", vm->name,
                    sim_node_name(sim, node));
    }
}

void sim_lock_plan(Sim *sim, gint64 faults_end_ms)
{
    GRand *rand = g_rand_new_with_seed((guint32)sim->seed * 2654435761u + 37);
    gint64 lease_ms = g_rand_int_range(rand, 0, 5) == 0 ? g_rand_int_range(rand, 10000, 420000) : 0;
    gint64 from_ms = faults_end_ms + HEALED_MS;
    for (guint i = 0; lease_ms && i < sim->n_vms; i++)
        sim->vms[i].lease_ms = g_rand_int_range(rand, 0, 4) ? lease_ms : 0;
    if (lease_ms)
        sim_at(sim, from_ms - LATE_MS - sim->now_ms, on_check)->number = (guint64)from_ms;
    g_rand_free(rand);
}
