/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_loss.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_rest.h"
#include "agent/sim/sim_schedule.h"

#define NOTICED_MS 15000
#define RETRIED_MS 120000
#define PATIENCE_MS 600000

gboolean sim_loss_is_possible(Sim *sim, guint node)
{
    SimClass class;
    g_autofree char *unsettled = sim_rest_unsettled(sim, &class);
    guint others = (guint)__builtin_popcount(sim_group_quorum(sim) & ~(1U << node));
    if (unsettled || !sim->nodes[node].powered || others <= sim->n_nodes / 2)
        return FALSE;
    for (guint i = 0; i < sim->n_vms; i++) /* the simulated hosts would start such a VM anywhere */
        if (sim->vms[i].local_disk && sim_host_has(sim, node, i))
            return FALSE;
    return TRUE;
}

static gboolean runs(const Sim *sim, const char *vm)
{
    return sim_host_where(sim, sim_find_vm(sim, vm)) != SIM_NOBODY;
}

/* @ret_bans: for each VM, the hosts on which it has reached its failure limit, as bits. */
static void read_bans(const Sim *sim, guint *ret_bans)
{
    for (guint vm = 0; vm < sim->n_vms; vm++)
        for (guint node = 0; node < sim->n_nodes; node++)
            ret_bans[vm] |= sim_schedule_barred(sim, &sim->vms[vm], node) ? 1U << node : 0;
}

/* A ban expires after the group's restart window. A start that had to wait for that is no recovery. */
static gboolean is_recovered(const Sim *sim, const char *name, const guint *bans)
{
    guint vm = sim_find_vm(sim, name);
    return runs(sim, name) && !(bans[vm] & 1U << sim_host_where(sim, vm));
}

/* Where memory is short, it is open which VMs stay down, but not whether some do. */
static void compare(Sim *sim, const char *node, const HaCapacityLoss *loss, const guint *bans)
{
    const char *missing = NULL;
    gboolean some_down = FALSE;
    for (guint i = 0; i < loss->placed->len; i++) {
        const HaCapacityPlace *place = loss->placed->pdata[i];
        const HaCapacityVm *doubt = ha_sorted_find(loss->compromised, place->vm);
        if (!runs(sim, place->vm) && !(doubt && doubt->compromise == HA_COMPROMISE_ORDER))
            missing = place->vm;
    }
    for (guint i = 0; i < loss->down->len; i++) {
        const HaCapacityVm *vm = loss->down->pdata[i];
        some_down |= !is_recovered(sim, vm->vm, bans);
        if (vm->nowhere && is_recovered(sim, vm->vm, bans))
            sim_fail(sim, SIM_UNTRUE, "capacity said that %s stays down if %s fails (%s), but it was recovered", vm->vm,
                node, vm->why);
    }
    if (missing && !loss->down->len)
        sim_fail(
            sim, SIM_UNTRUE, "capacity said that all VMs are recovered if %s fails, but %s stays down", node, missing);
    if (loss->down->len && !loss->could_fit && !missing && !some_down)
        sim_fail(sim, SIM_UNTRUE, "capacity said that %s stays down if %s fails, but all VMs were recovered",
            ((const HaCapacityVm *)loss->down->pdata[0])->vm, node);
}

/* A VM whose image is still locked is started again later. */
static gint64 lock_wait_ms(const Sim *sim)
{
    gint64 until_ms = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        until_ms = MAX(until_ms, sim->vms[i].locked_until_ms);
    return until_ms > sim->now_ms ? until_ms - sim->now_ms + RETRIED_MS : 0;
}

static void trace_places(Sim *sim, const char *node, const HaCapacityLoss *loss)
{
    for (guint i = 0; i < loss->placed->len; i++) {
        const HaCapacityPlace *place = loss->placed->pdata[i];
        sim_trace(sim, "capacity without %s: %s (%" G_GUINT64_FORMAT " MiB) on %s", node, place->vm, place->mem_mib,
            place->node);
    }
}

void sim_loss_play(Sim *sim, guint node)
{
    if (!sim_loss_is_possible(sim, node))
        return;
    const char *name = sim_node_name(sim, node);
    g_autoptr(HaCapacity) capacity =
        ha_capacity_check_node(ha_core_view(sim_daemon_core(sim, sim_daemon_leader(sim))), name);
    SimClass class;
    guint bans[SIM_VMS_MAX] = {0};

    trace_places(sim, name, capacity->losses->pdata[0]);
    read_bans(sim, bans);
    sim->nodes[node].stays_off = TRUE;
    sim_power_off(sim, node);
    sim_run_until(sim, sim->now_ms + NOTICED_MS + lock_wait_ms(sim));
    g_free(sim_rest_await(sim, PATIENCE_MS, &class)); /* with a host off, some work may never end */
    if (!sim->failed)
        compare(sim, name, capacity->losses->pdata[0], bans);
}
