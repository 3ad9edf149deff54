/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_off.h"

#include "agent/core/model/ha_forecast.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_named.h"

#define KNOWN_MS (HA_FORECAST_STEP_S * 1000 + 60000)

typedef struct {
    Sim *sim;
    guint at[SIM_VMS_MAX]; /* afterwards; SIM_NOBODY: it does not run */
    gboolean off[SIM_NODES_MAX];
    guint n_off;
} After;

static After carried_out(Sim *sim, const HaPlan *plan)
{
    After after = {.sim = sim, .n_off = plan->off->len};
    for (guint i = 0; i < sim->n_vms; i++)
        after.at[i] = sim_host_where(sim, i);
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        after.at[sim_find_vm(sim, move->vm)] = sim_find_node(sim, move->to);
    }
    for (guint i = 0; i < plan->off->len; i++)
        after.off[sim_find_node(sim, plan->off->pdata[i])] = TRUE;
    return after;
}

static void check_votes(const After *after, const HaConfig *config)
{
    guint up = 0;
    for (guint i = 0; i < after->sim->n_nodes; i++)
        up += after->sim->nodes[i].powered && !after->off[i];
    if (after->n_off && up < after->sim->n_nodes / 2 + 1 + ha_spare_hosts(config))
        sim_fail(after->sim, SIM_RULE_BROKEN, "%u nodes are said to be needless, and %u are left of %u", after->n_off,
            up, after->sim->n_nodes);
}

static void check_memory(const After *after)
{
    Sim *sim = after->sim;
    for (guint node = 0; node < sim->n_nodes; node++) {
        guint64 before_mib = 0, after_mib = 0;
        for (guint vm = 0; vm < sim->n_vms; vm++) {
            before_mib += sim_host_where(sim, vm) == node ? sim->vms[vm].mem_mib : 0;
            after_mib += after->at[vm] == node ? sim->vms[vm].mem_mib : 0;
        }
        if (after->off[node] && after_mib)
            sim_fail(sim, SIM_RULE_BROKEN, "%s is said to be needless, and VMs stay there", sim_node_name(sim, node));
        if (after_mib > sim->nodes[node].mem_mib && after_mib > before_mib)
            sim_fail(sim, SIM_RULE_BROKEN, "%s would be overfilled for nodes to be off", sim_node_name(sim, node));
    }
}

static void check_rules(const After *after, guint index)
{
    Sim *sim = after->sim;
    const SimVm *vm = &sim->vms[index];
    const HaGroup *policy = vm->group->policy;
    const char *to = sim_node_name(sim, after->at[index]);
    if (policy->balance == HA_BALANCE_NEVER || policy->evacuation == HA_EVACUATE_NEVER || vm->host_device ||
        vm->local_disk)
        sim_fail(sim, SIM_RULE_BROKEN, "%s may not be moved, and would be for nodes to be off", vm->name);
    if (!sim_named_allows(sim, vm, after->at[index]))
        sim_fail(sim, SIM_RULE_BROKEN, "%s would be moved to %s, where its group may not be", vm->name, to);
    for (guint i = 0; i < sim->n_vms; i++)
        if (after->at[i] == after->at[index] && sim_named_apart(sim, vm, &sim->vms[i]))
            sim_fail(sim, SIM_RULE_BROKEN, "%s would be moved to %s, where %s is, which is hard apart", vm->name, to,
                sim->vms[i].name);
}

void sim_off_plan(Sim *sim)
{
    guint leader = sim_run_until(sim, sim->now_ms + KNOWN_MS) ? sim_daemon_leader(sim) : SIM_NOBODY;
    if (leader == SIM_NOBODY)
        return;
    const HaCore *core = sim_daemon_core(sim, leader);
    g_autoptr(HaPlan) plan = ha_core_plan_off(core);
    sim_trace(sim, "off: %s", plan->why);
    const After after = carried_out(sim, plan);
    check_votes(&after, ha_core_view(core)->config);
    check_memory(&after);
    for (guint i = 0; i < sim->n_vms; i++)
        if (after.at[i] != sim_host_where(sim, i))
            check_rules(&after, i);
}
