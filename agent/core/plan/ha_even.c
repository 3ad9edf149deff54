/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_even.h"

#define CPU_ATTEMPTS 4U

/* Would it be worth a migration to undo this move? @first: the resources before it do not count. */
static gboolean harms(
    const HaProblem *problem, const HaContention *contention, guint32 vm, guint32 to, HaResource first)
{
    HaLostWork saved = ha_contention_saved(contention, vm), added = ha_contention_added(contention, vm, to);
    double harm = 0;
    for (HaResource resource = first; resource < HA_RESOURCES; resource++) {
        if (ha_contention_overloads(contention, vm, to, resource))
            return TRUE;
        harm += added.of[resource] - saved.of[resource];
    }
    return harm > (double)ha_contention_cost(MAX(problem->vms[vm].cost, 1024));
}

/* ---- memory ---- */

/* @skipped: [node], nullable: not eligible as the busiest. */
static HaSolveLoad memory_load(const HaProblem *problem, const HaContention *contention, const gboolean *skipped)
{
    HaSolveLoad load = {.busiest = HA_SOLVE_NONE};
    guint64 allocated = 0, capacity = 0;
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        const HaSolveNode *it = &problem->nodes[node];
        if (!it->takes || it->leaves || !it->mem_mib)
            continue;
        guint32 permille = (guint32)(ha_contention_allocated(contention, node) * 1000 / it->mem_mib);
        allocated += ha_contention_allocated(contention, node);
        capacity += it->mem_mib;
        if (!(skipped && skipped[node]) && permille > load.busiest_permille) {
            load.busiest = node;
            load.busiest_permille = permille;
        }
    }
    load.mean_permille = (guint32)(allocated * 1000 / MAX(capacity, 1));
    return load;
}

HaSolveLoad ha_even_memory_load(const HaProblem *problem, const HaSolution *solution)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    for (guint i = 0; solution && i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        ha_contention_move(contention, move->vm, move->to);
    }
    return memory_load(problem, contention, NULL);
}

static double fullness(const HaProblem *problem, const HaContention *contention, guint32 node, double more_mib)
{
    return ((double)ha_contention_allocated(contention, node) + more_mib) /
           (double)MAX(problem->nodes[node].mem_mib, 1);
}

/* The move that lowers the sum of squares most. It must close a fair part of the gap for the memory that it copies. */
static HaSolveMove best_move(const HaProblem *problem, const HaContention *contention, guint32 from)
{
    HaSolveMove best = {HA_SOLVE_NONE, from, HA_SOLVE_NONE, HA_SOLVE_NONE, HA_RESOURCE_MEMORY};
    double most = 0;
    for (guint32 vm = 0; vm < problem->n_vms; vm++) {
        const HaSolveVm *it = &problem->vms[vm];
        double mib = (double)it->mem_mib;
        if (it->node != from || it->fixed || ha_contention_at(contention, vm) != from)
            continue;
        for (guint32 to = 0; to < problem->n_nodes; to++) {
            double gain =
                mib * (fullness(problem, contention, from, -mib / 2) - fullness(problem, contention, to, mib / 2));
            if (gain > most && fullness(problem, contention, to, mib) < fullness(problem, contention, from, -mib / 4) &&
                ha_contention_may_go(contention, vm, to) && !harms(problem, contention, vm, to, HA_RESOURCE_CPU)) {
                most = gain;
                best.vm = vm;
                best.to = to;
            }
        }
    }
    return best;
}

HaSolution *ha_even_memory(const HaProblem *problem, guint32 target_permille, guint moves_max)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    g_autofree gboolean *given_up = g_new0(gboolean, problem->n_nodes + 1);
    HaSolution *solution = g_new0(HaSolution, 1);
    solution->moves = g_array_new(FALSE, FALSE, sizeof(HaSolveMove));
    while (solution->moves->len < moves_max) {
        HaSolveLoad load = memory_load(problem, contention, given_up);
        if ((guint64)load.busiest_permille * 1000 <= (guint64)load.mean_permille * target_permille)
            break;
        HaSolveMove move = best_move(problem, contention, load.busiest);
        given_up[move.from] = move.vm == HA_SOLVE_NONE;
        if (given_up[move.from])
            continue;
        g_array_append_val(solution->moves, move);
        solution->cost += problem->vms[move.vm].cost;
        ha_contention_move(contention, move.vm, move.to);
    }
    solution->reached = solution->moves->len > 0;
    return solution;
}

/* ---- CPU ---- */

/* Gives each VM of @narrowed a set of its own, which has the VM's number. */
static void narrow(const HaProblem *problem, HaProblem *narrowed)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    narrowed->n_sets = problem->n_vms;
    narrowed->sets = g_new0(guint64, (gsize)problem->n_vms * problem->words + 1);
    for (guint32 vm = 0; vm < problem->n_vms; vm++) {
        narrowed->vms[vm].nodes = vm;
        for (guint32 to = 0; to < problem->n_nodes; to++)
            if (ha_problem_allows(problem, vm, to) &&
                (to == problem->vms[vm].node || !harms(problem, contention, vm, to, HA_RESOURCE_MEMORY)))
                ha_problem_allow(narrowed, vm, to);
    }
}

/* @ret_vms: nullable; those whose moves are harmful become fixed. */
static gboolean any_harms(const HaProblem *problem, const HaSolution *solution, HaSolveVm *ret_vms)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    gboolean any = FALSE;
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        gboolean harmful = harms(problem, contention, move->vm, move->to, HA_RESOURCE_MEMORY);
        any |= harmful;
        if (!harmful)
            ha_contention_move(contention, move->vm, move->to);
        else if (ret_vms)
            ret_vms[move->vm].fixed = TRUE;
    }
    return any;
}

/* The engine knows only the CPU, so its plan is checked, and made again with fewer choices. */
HaSolution *ha_even_cpu(const HaProblem *problem, guint32 target_permille)
{
    HaSolution *solution = ha_solve_quickest(problem, target_permille, 0);
    if (!solution->reached || !any_harms(problem, solution, NULL))
        return solution;
    g_autofree HaSolveVm *vms = g_memdup2(problem->vms, (problem->n_vms + 1) * sizeof *vms);
    HaProblem narrowed = *problem;
    narrowed.vms = vms;
    narrow(problem, &narrowed);
    gboolean harmful = TRUE;
    for (guint i = 1; harmful && solution->reached && i < CPU_ATTEMPTS; i++) {
        ha_solution_free(solution);
        solution = ha_solve_quickest(&narrowed, target_permille, 0);
        harmful = any_harms(problem, solution, vms);
    }
    solution->reached &= !harmful;
    g_free(narrowed.sets);
    return solution;
}
