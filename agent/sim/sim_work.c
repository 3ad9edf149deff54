/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_work.h"

#include "agent/sim/sim_failback.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_placement.h"

#define URGENT (SIM_DESPITE_HOOKS | SIM_DESPITE_AFFINITY)

const char *sim_work_noun(SimWorkKind kind)
{
    static const char *const nouns[SIM_WORKS] = {"nothing", "drain", "evacuation", "migration for the host's shutdown",
        "return", "migration for a hard rule", "balancing", "failback", "end of the migration"};
    return nouns[kind];
}

static gboolean wishes(const SimNode *node, const char *word)
{
    return node->wish && g_str_has_prefix(node->wish, word);
}

/* ---- leaving a host ---- */

/* hactl waits for an admin if several hosts have alerts. */
static gboolean is_evacuated(const Sim *sim, guint node)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (i != node && sim->nodes[i].ailed >= HA_GRADE_DEGRADED)
            return FALSE;
    return sim->nodes[node].ailing == HA_GRADE_FAILING;
}

static gboolean leaves_live(const SimVm *vm)
{
    return vm->group->policy->evacuation == HA_EVACUATE_LIVE ||
           vm->group->policy->evacuation == HA_EVACUATE_LIVE_RESTART;
}

static SimWorkKind why_it_leaves(const Sim *sim, const SimVm *vm, guint at)
{
    const SimNode *node = &sim->nodes[at];
    if (!leaves_live(vm))
        return SIM_WORK_NONE;
    if (node->leaving_s)
        return SIM_WORK_SHUTDOWN;
    if (wishes(node, "drain") && strstr(node->wish, " deadline="))
        return SIM_WORK_NONE;
    if (is_evacuated(sim, at) && vm->group->policy->alert == HA_ALERT_EVACUATE)
        return SIM_WORK_EVACUATION;
    return wishes(node, "drain") ? SIM_WORK_DRAIN : SIM_WORK_NONE;
}

static guint despite_of(const SimNode *node, SimWorkKind kind)
{
    gboolean suspends = wishes(node, "drain") && strstr(node->wish, " suspend=1");
    return SIM_DESPITE_PREFERENCES | (suspends ? SIM_DESPITE_AFFINITY : 0) | (kind == SIM_WORK_DRAIN ? 0 : URGENT);
}

/* ---- hard rules ---- */

/* Returns: bit mask: the hosts on which the VM would no longer break a hard rule; 0 if it breaks none. */
static guint repairs(const Sim *sim, guint index, guint at)
{
    const SimVm *vm = &sim->vms[index];
    guint apart = 0, together = 0;
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        gboolean bound = sim_named_bound(vm, other);
        guint node = bound || sim_named_apart(sim, vm, other) ? sim_host_where(sim, i) : SIM_NOBODY;
        if (node != SIM_NOBODY)
            *(bound ? &together : &apart) |= 1U << node;
    }
    if (together & ~(1U << at))
        return together & ~(1U << at);
    return (apart & (1U << at)) || (sim->named->len && !sim_named_allows(sim, vm, at)) ? ~apart : 0;
}

/* ---- balancing ---- */

/* Nothing that hactl puts before balancing is going on, and no rule restricts it. */
static gboolean may_balance(const Sim *sim)
{
    if (!sim->balance_asked && (!sim->balance_memory || g_strcmp0(sim->balance_level, "aggressive") != 0))
        return FALSE;
    for (guint i = 0; i < sim->n_nodes; i++) {
        const SimNode *node = &sim->nodes[i];
        if (!node->powered || node->standby || wishes(node, "drain") || wishes(node, "return") ||
            node->ailed >= HA_GRADE_DEGRADED || node->mem_mib != sim->nodes[0].mem_mib)
            return FALSE;
    }
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim->vms[i].wanted_running && sim_host_where(sim, i) == SIM_NOBODY)
            return FALSE;
    return sim->groups->len == 1 && !sim->named->len;
}

/* How even is even enough is the balancer's decision. Only a gross case counts: the fullest host is half again as full
 * as the mean, and memory is plentiful. Returns: bit mask: the hosts that would still be emptier than @at after the
 * move. */
static guint evens(const Sim *sim, const SimVm *vm, guint at)
{
    guint64 used_mib[SIM_NODES_MAX], total_mib = 0, here_mib = sim_placement_used_mib(sim, at);
    guint targets = 0;
    for (guint i = 0; i < sim->n_nodes; i++) {
        used_mib[i] = sim_placement_used_mib(sim, i);
        total_mib += used_mib[i];
        if (i != at && used_mib[i] >= here_mib)
            return 0;
        targets |= used_mib[i] + 2 * vm->mem_mib <= here_mib ? 1U << i : 0;
    }
    return 2 * here_mib * sim->n_nodes >= 3 * total_mib && total_mib <= sim->nodes[at].mem_mib ? targets : 0;
}

/* ---- the whole ---- */

SimWork sim_work_of(const Sim *sim, guint index, gboolean returns)
{
    const SimVm *vm = &sim->vms[index];
    guint at = sim_host_where(sim, index), targets;
    if (at == SIM_NOBODY || !vm->wanted_running || vm->off)
        return (SimWork){SIM_WORK_NONE, at, 0, 0};
    SimWorkKind leaves = why_it_leaves(sim, vm, at);
    if (leaves != SIM_WORK_NONE)
        return (SimWork){leaves, at, sim_everybody(sim), despite_of(&sim->nodes[at], leaves)};
    if (sim_life_phase(sim, index) == SIM_PHASE_ARRIVED)
        return (SimWork){SIM_WORK_FINISH, at, 0, 0};
    if (vm->home != SIM_NOBODY && vm->home != at && (returns || wishes(&sim->nodes[vm->home], "return")))
        return (SimWork){SIM_WORK_RETURN, at, 1U << vm->home, 0};
    if ((targets = repairs(sim, index, at)))
        return (SimWork){SIM_WORK_REPAIR, at, targets, 0};
    if ((targets = sim_failback_targets(sim, vm, at)))
        return (SimWork){SIM_WORK_FAILBACK, at, targets, 0};
    if (may_balance(sim) && (targets = evens(sim, vm, at)))
        return (SimWork){SIM_WORK_BALANCE, at, targets, 0};
    return (SimWork){SIM_WORK_NONE, at, 0, 0};
}

static gboolean has_constraint(const Sim *sim, const SimVm *vm)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_life_location(vm, i))
            return TRUE;
    return FALSE;
}

/* Room is made only if that empties the host. */
static gboolean all_leave(const Sim *sim, const SimWork *work)
{
    for (guint i = 0; i < sim->n_vms; i++)
        if (sim_host_has(sim, work->from, i) && why_it_leaves(sim, &sim->vms[i], work->from) != work->kind)
            return FALSE;
    return TRUE;
}

gboolean sim_work_is_possible(const Sim *sim, guint vm, const SimWork *work, guint despite)
{
    despite |= work->despite;
    if (work->kind == SIM_WORK_NONE)
        return FALSE;
    if (work->kind == SIM_WORK_FINISH)
        return (despite & SIM_DESPITE_LOCATIONS) || !has_constraint(sim, &sim->vms[vm]);
    if (sim_placement_can_move(sim, vm, work->targets, despite))
        return TRUE;
    return (work->kind == SIM_WORK_DRAIN || work->kind == SIM_WORK_EVACUATION) && all_leave(sim, work) &&
           sim_placement_can_empty(sim, work->from, despite);
}
