/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_solve_private.h"

HaProblem *ha_problem_new(guint n_nodes, guint n_vms)
{
    HaProblem *problem = g_new0(HaProblem, 1);
    problem->n_nodes = n_nodes;
    problem->n_vms = n_vms;
    problem->words = (n_nodes + 63) / 64;
    problem->lists = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    problem->nodes = g_new0(HaSolveNode, n_nodes + 1);
    problem->vms = g_new0(HaSolveVm, n_vms + 1);
    for (guint i = 0; i < n_nodes; i++)
        problem->nodes[i].takes = TRUE;
    for (guint i = 0; i < n_vms; i++)
        problem->vms[i].node = problem->vms[i].nodes = problem->vms[i].apart = HA_SOLVE_NONE;
    return problem;
}

void ha_problem_free(HaProblem *problem)
{
    if (!problem)
        return;
    g_free(problem->nodes);
    g_free(problem->vms);
    g_free(problem->sets);
    g_ptr_array_unref(problem->lists);
    g_free(problem);
}

const guint32 *ha_problem_keep_numbers(HaProblem *problem, GArray *numbers)
{
    guint32 end = HA_SOLVE_NONE;
    if (!numbers->len)
        return NULL;
    g_array_append_val(numbers, end);
    g_ptr_array_add(problem->lists, g_array_ref(numbers));
    return &g_array_index(numbers, guint32, 0);
}

gint ha_solve_vm_opposes(const HaSolveVm *vm, const HaSolveVm *other)
{
    gint n = vm->apart != HA_SOLVE_NONE && vm->apart == other->apart;
    for (const guint32 *avoided = vm->avoids; avoided && *avoided != HA_SOLVE_NONE; avoided++)
        for (const guint32 *joined = other->joins; joined && *joined != HA_SOLVE_NONE; joined++)
            n += *avoided == *joined;
    return n;
}

guint32 ha_problem_add_set(HaProblem *problem)
{
    gsize words = problem->words;
    problem->sets = g_renew(guint64, problem->sets, (problem->n_sets + 1) * words);
    for (gsize i = 0; i < words; i++)
        problem->sets[problem->n_sets * words + i] = 0;
    return problem->n_sets++;
}

void ha_problem_allow(HaProblem *problem, guint32 set, guint32 node)
{
    g_assert(set < problem->n_sets && node < problem->n_nodes);
    problem->sets[(gsize)set * problem->words + node / 64] |= (guint64)1 << (node % 64);
}

gboolean ha_problem_allows(const HaProblem *problem, guint32 vm, guint32 node)
{
    guint32 set = problem->vms[vm].nodes;
    return set == HA_SOLVE_NONE || (problem->sets[(gsize)set * problem->words + node / 64] >> (node % 64) & 1);
}

HaSolveLoad ha_problem_load(const HaProblem *problem)
{
    HaSolveLoad load = {.busiest = HA_SOLVE_NONE};
    g_autofree guint64 *on = g_new0(guint64, problem->n_nodes + 1);
    guint64 total = 0, cores = 0, squares = 0;
    guint n = 0;
    for (guint32 vm = 0; vm < problem->n_vms; vm++) {
        total += problem->vms[vm].load;
        if (problem->vms[vm].node != HA_SOLVE_NONE)
            on[problem->vms[vm].node] += problem->vms[vm].load;
    }
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        const HaSolveNode *it = &problem->nodes[node];
        total += it->load_fixed;
        if (!it->takes || it->leaves || !it->cores)
            continue;
        guint32 permille = (guint32)((on[node] + it->load_fixed) / (it->cores * 1000ull));
        cores += it->cores;
        n++;
        if (load.busiest == HA_SOLVE_NONE || permille > load.busiest_permille) {
            load.busiest = node;
            load.busiest_permille = permille;
        }
    }
    load.mean_permille = cores ? (guint32)(total / (cores * 1000)) : 0;
    for (guint32 node = 0; n && node < problem->n_nodes; node++) {
        const HaSolveNode *it = &problem->nodes[node];
        if (!it->takes || it->leaves || !it->cores)
            continue;
        gint64 off = (gint64)((on[node] + it->load_fixed) / (it->cores * 1000ull)) - load.mean_permille;
        squares += (guint64)(off * off);
    }
    for (guint64 mean = n ? squares / n : 0; (guint64)(load.spread_permille + 1) * (load.spread_permille + 1) <= mean;)
        load.spread_permille++;
    return load;
}
