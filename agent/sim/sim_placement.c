/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_placement.h"

#include "agent/sim/sim_host.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_pool.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_schedule.h"

#define BEARABLE_SCORE (-5000) /* half of node-health-base: the sum of all scores stays positive */
#define ROOM_MOVES_MAX 2u
#define SEARCH_VMS_MAX 20u /* the search is exponential */

/* Where the VMs are after the migrations that the search has supposed so far. */
typedef struct {
    const Sim *sim;
    guint at[SIM_VMS_MAX];
    guint64 used_mib[SIM_NODES_MAX];
    guint open; /* bit mask: the hosts that accept VMs */
} Layout;

static gboolean is_open(const SimNode *node)
{
    gboolean drained = node->wish && g_str_has_prefix(node->wish, "drain");
    return node->powered && node->state == HA_NODE_ONLINE && !node->standby && !drained && !node->leaving_s &&
           node->ailed < HA_GRADE_DEGRADED;
}

guint64 sim_placement_used_mib(const Sim *sim, guint node)
{
    guint64 used_mib = 0;
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        if (sim_host_has(sim, node, i) || vm->pin == node || (vm->job && vm->job_to == node))
            used_mib += vm->mem_mib;
    }
    return used_mib;
}

static void layout_init(Layout *layout, const Sim *sim)
{
    layout->sim = sim;
    layout->open = 0;
    for (guint i = 0; i < sim->n_vms; i++)
        layout->at[i] = sim_host_where(sim, i);
    for (guint i = 0; i < sim->n_nodes; i++) {
        layout->used_mib[i] = sim_placement_used_mib(sim, i);
        layout->open |= is_open(&sim->nodes[i]) ? 1U << i : 0;
    }
}

static void suppose(Layout *layout, guint vm, guint to)
{
    layout->used_mib[layout->at[vm]] -= layout->sim->vms[vm].mem_mib;
    layout->used_mib[to] += layout->sim->vms[vm].mem_mib;
    layout->at[vm] = to;
}

/* ---- one VM and one target ---- */

static gboolean is_mobile(const Layout *layout, guint index, guint despite)
{
    const SimVm *vm = &layout->sim->vms[index];
    guint at = layout->at[index];
    if (at == SIM_NOBODY || !vm->wanted_running || vm->off || sim_pool_lost(layout->sim, at, index))
        return FALSE;
    return !vm->local_disk && !vm->host_device && (!vm->life.vetoed || (despite & SIM_DESPITE_HOOKS)) &&
           (!vm->life.disk_job || (despite & SIM_DESPITE_DISK_JOBS));
}

/* No constraint would draw the VM away from @to. */
static gboolean suits_constraints(const Sim *sim, const SimVm *vm, guint to, guint despite)
{
    gboolean must_leave = (despite & SIM_DESPITE_PREFERENCES) != 0;
    for (guint i = 0; i < sim->n_nodes; i++) {
        gint score = sim_life_location(vm, i);
        if (score > sim_life_location(vm, to) && (!must_leave || score == SIM_INFINITY))
            return FALSE;
    }
    return sim_life_location(vm, to) >= (must_leave ? BEARABLE_SCORE : 0);
}

static gboolean is_allowed(const Layout *layout, guint index, guint to, guint despite)
{
    const Sim *sim = layout->sim;
    const SimVm *vm = &sim->vms[index];
    if (!(layout->open & (1U << to)) || sim_schedule_barred(sim, vm, to) || sim_pool_lost(sim, to, index))
        return FALSE;
    if ((vm->life.vetoed_to & (1U << to)) && !(despite & SIM_DESPITE_HOOKS))
        return FALSE;
    if (!sim_named_allows(sim, vm, to))
        return FALSE;
    for (guint i = 0; !(despite & SIM_DESPITE_AFFINITY) && i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        SimApart apart = sim_named_apart(sim, vm, other);
        if (apart && (layout->at[i] == to || other->pin == to || apart == SIM_APART_SITES))
            return FALSE;
    }
    return (despite & SIM_DESPITE_LOCATIONS) || suits_constraints(sim, vm, to, despite);
}

static gboolean moves_with(const Layout *layout, guint index, guint other, guint despite)
{
    const SimVm *vms = layout->sim->vms;
    return other == index || (sim_named_bound(&vms[index], &vms[other]) && layout->at[other] != SIM_NOBODY &&
                                 !(despite & SIM_DESPITE_AFFINITY));
}

static gboolean can_move(const Layout *layout, guint index, guint to, guint despite)
{
    const Sim *sim = layout->sim;
    guint64 needed_mib = 0;
    if (layout->at[index] == to || layout->at[index] == SIM_NOBODY)
        return FALSE;
    for (guint i = 0; i < sim->n_vms; i++) {
        if (!moves_with(layout, index, i, despite) || layout->at[i] == to)
            continue;
        if (!is_mobile(layout, i, despite) || !is_allowed(layout, i, to, despite))
            return FALSE;
        if (sim->vms[i].group != sim->vms[index].group && sim->vms[i].group->policy->evacuation == HA_EVACUATE_NEVER)
            return FALSE;
        needed_mib += sim->vms[i].pin == to ? 0 : sim->vms[i].mem_mib;
    }
    return layout->used_mib[to] + needed_mib <= sim->nodes[to].mem_mib;
}

gboolean sim_placement_can_move(const Sim *sim, guint vm, guint targets, guint despite)
{
    Layout layout;
    layout_init(&layout, sim);
    for (guint to = 0; to < sim->n_nodes; to++)
        if ((targets & (1U << to)) && can_move(&layout, vm, to, despite))
            return TRUE;
    return FALSE;
}

/* ---- a whole host ---- */

/* Try every target for the first VM that is left on @node, and then the same for the rest. */
static gboolean places_all(const Layout *layout, guint node, guint despite) /* NOLINT(misc-no-recursion) */
{
    const Sim *sim = layout->sim;
    guint first = 0;
    while (first < sim->n_vms && layout->at[first] != node)
        first++;
    if (first == sim->n_vms)
        return TRUE;
    for (guint to = 0; to < sim->n_nodes; to++) {
        if (!can_move(layout, first, to, despite))
            continue;
        Layout next = *layout;
        for (guint i = 0; i < sim->n_vms; i++)
            if (moves_with(layout, first, i, despite))
                suppose(&next, i, to);
        if (places_all(&next, node, despite))
            return TRUE;
    }
    return FALSE;
}

static gboolean may_make_room(const Layout *layout, guint index)
{
    const SimVm *vm = &layout->sim->vms[index];
    guint at = layout->at[index];
    return at != SIM_NOBODY && (layout->open & (1U << at)) && vm->group->policy->balance != HA_BALANCE_NEVER &&
           !vm->bond && at == sim_host_where(layout->sim, index);
}

/* No VM leaves the hosts of a soft rule to make room for another. */
static gboolean empties(const Layout *layout, guint node, guint despite, guint moves) /* NOLINT(misc-no-recursion) */
{
    const Sim *sim = layout->sim;
    if (places_all(layout, node, despite))
        return TRUE;
    for (guint i = 0; moves && i < sim->n_vms; i++) {
        for (guint to = 0; may_make_room(layout, i) && to < sim->n_nodes; to++) {
            if (!can_move(layout, i, to, SIM_DESPITE_NOTHING) || !sim_named_wants(sim, &sim->vms[i], to))
                continue;
            Layout next = *layout;
            suppose(&next, i, to);
            if (empties(&next, node, despite, moves - 1))
                return TRUE;
        }
    }
    return FALSE;
}

gboolean sim_placement_can_empty(const Sim *sim, guint node, guint despite)
{
    Layout layout;
    guint64 free_mib = 0;
    if (sim->n_vms > SEARCH_VMS_MAX)
        return FALSE;
    layout_init(&layout, sim);
    for (guint i = 0; i < sim->n_vms; i++)
        if (layout.at[i] == node && !is_mobile(&layout, i, despite))
            return FALSE;
    for (guint i = 0; i < sim->n_nodes; i++)
        if (layout.open & (1U << i))
            free_mib += sim->nodes[i].mem_mib - MIN(layout.used_mib[i], sim->nodes[i].mem_mib);
    return free_mib >= layout.used_mib[node] && empties(&layout, node, despite, ROOM_MOVES_MAX);
}
