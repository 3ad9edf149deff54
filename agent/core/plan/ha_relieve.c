/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_relieve.h"

#include <string.h>

#define STEPS_MAX 2000000u
#define MOVE_SHARE 0.1 /* of a node's risk, which a precautionary move must remove */

typedef struct {
    const HaProblem *problem;
    const HaRelieveTerms *terms;
    HaContention *contention;
    gboolean *given_up; /* [node], nullable */
    guint64 steps;
    HaScarcity scarcity;
    guint32 tier; /* VMs of a lower tier, which has a higher number, stay for now */
} State;

/* Core-seconds. */
typedef struct {
    guint32 vm, to;
    HaResource resource;
    double gain, cost, net;
} Choice;

static gboolean takes_part(const HaSolveNode *node)
{
    return node->takes && !node->leaves && node->cores;
}

static guint32 worst_node(const State *state)
{
    guint32 worst = HA_SOLVE_NONE;
    double most = -1;
    for (guint32 node = 0; node < state->problem->n_nodes; node++) {
        double lost = ha_contention_lost(state->contention, node).sum;
        if (takes_part(&state->problem->nodes[node]) && !(state->given_up && state->given_up[node]) && lost > most) {
            worst = node;
            most = lost;
        }
    }
    return worst;
}

static HaShortage shortage_of(const HaContention *contention, guint32 node, HaResource resource)
{
    return (HaShortage){node, resource, ha_contention_demand(contention, node, resource),
        ha_contention_capacity(contention, node, resource), (guint64)ha_contention_lost(contention, node).sum};
}

HaShortage ha_relieve_worst(const HaProblem *problem)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    guint32 node = worst_node(&(State){.problem = problem, .contention = contention});
    if (node == HA_SOLVE_NONE)
        return (HaShortage){.node = node};
    return shortage_of(contention, node, ha_contention_lost(contention, node).most);
}

static double lost_by_all(const HaProblem *problem, const HaContention *contention)
{
    double lost = 0;
    for (guint32 node = 0; node < problem->n_nodes; node++)
        if (takes_part(&problem->nodes[node]))
            lost += ha_contention_lost(contention, node).sum;
    return lost;
}

guint64 ha_relieve_gain(const HaProblem *problem, const HaSolution *solution)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    double before = lost_by_all(problem, contention);
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        ha_contention_move(contention, move->vm, move->to);
    }
    double after = lost_by_all(problem, contention);
    return before > after ? (guint64)(before - after) : 0;
}

/* ---- the search ---- */

static gboolean is_short(const State *state, guint32 node, HaResource resource)
{
    return ha_contention_demand(state->contention, node, resource) >
           ha_contention_capacity(state->contention, node, resource);
}

/* One shortage is not traded for another, except that a slow VM is better than one that the kernel kills. */
static gboolean shifts_shortage(const State *state, const Choice *choice)
{
    const HaContention *contention = state->contention;
    guint32 from = ha_contention_at(contention, choice->vm);
    if (ha_contention_overloads(contention, choice->vm, choice->to, HA_RESOURCE_MEMORY))
        return TRUE;
    if (choice->resource == HA_RESOURCE_MEMORY && is_short(state, from, HA_RESOURCE_MEMORY))
        return FALSE;
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        if (resource != choice->resource && ha_contention_overloads(contention, choice->vm, choice->to, resource))
            return TRUE;
    return FALSE;
}

static gboolean is_near_oom(const State *state, guint32 node, HaResource resource)
{
    return state->problem->nodes[node].supply[resource].margin > 0 && is_short(state, node, resource);
}

/* Without this, the risk that one bursty VM brings would drive its many small neighbors away, one by one. On a node
 * that is short already, any VM may go whose saving is not mostly lost again on the target. */
static double least_gain(const State *state, guint32 vm, const HaLostWork *saved)
{
    guint32 node = ha_contention_at(state->contention, vm);
    double scarce = state->scarcity.least_core_s[saved->most];
    if (!is_short(state, node, saved->most))
        return MAX(MOVE_SHARE * ha_contention_lost(state->contention, node).of[saved->most], scarce);
    return MAX(MAX(saved->sum, 0) / 2, is_near_oom(state, node, saved->most) ? 0 : scarce);
}

static void try_places(State *state, guint32 vm, Choice *best)
{
    HaLostWork saved = ha_contention_saved(state->contention, vm);
    Choice choice = {.vm = vm, .resource = saved.most};
    double worth = state->terms->worth_permille / 1000.0;
    double least = least_gain(state, vm, &saved);
    state->steps++;
    /* No place can be better than harmless. */
    if (saved.sum - worth * (double)ha_contention_cost(state->problem->vms[vm].cost) <= best->net)
        return;
    for (choice.to = 0; choice.to < state->problem->n_nodes; choice.to++) {
        if (!ha_contention_may_go(state->contention, vm, choice.to) || shifts_shortage(state, &choice))
            continue;
        choice.gain = saved.sum - ha_contention_added(state->contention, vm, choice.to).sum;
        choice.cost = ha_contention_move_cost(state->contention, vm, choice.to);
        choice.net = choice.gain - worth * choice.cost;
        if (choice.gain > least && choice.net > best->net)
            *best = choice;
    }
    state->steps += state->problem->n_nodes;
}

/* Returns: its vm is HA_SOLVE_NONE when no VM of @node would gain anything anywhere. */
static Choice best_choice(State *state, guint32 node)
{
    Choice best = {.vm = HA_SOLVE_NONE, .net = -G_MAXDOUBLE};
    for (guint32 vm = 0; vm < state->problem->n_vms && state->steps < state->terms->steps_max; vm++) {
        const HaSolveVm *it = &state->problem->vms[vm];
        if (it->node == node && !it->fixed && it->tier <= state->tier &&
            ha_contention_at(state->contention, vm) == node)
            try_places(state, vm, &best);
    }
    return best;
}

static void make(State *state, const Choice *choice, HaRelief *relief)
{
    const HaSolveVm *vm = &state->problem->vms[choice->vm];
    HaSolveMove move = {choice->vm, vm->node, choice->to, HA_SOLVE_NONE, choice->resource};
    if (!relief->solution->moves->len)
        relief->shortage = shortage_of(state->contention, move.from, move.resource);
    g_array_append_val(relief->solution->moves, move);
    relief->solution->cost += vm->cost;
    ha_contention_move(state->contention, move.vm, move.to);
}

/* Admits the VMs of the next tier, and gives every node another turn. Returns: FALSE if all are admitted already. */
static gboolean admit_tier(State *state)
{
    guint32 next = G_MAXUINT32;
    for (guint32 vm = 0; vm < state->problem->n_vms; vm++)
        if (state->problem->vms[vm].tier > state->tier)
            next = MIN(next, state->problem->vms[vm].tier);
    state->tier = next;
    memset(state->given_up, 0, state->problem->n_nodes * sizeof *state->given_up);
    return next != G_MAXUINT32;
}

static void search(State *state, HaRelief *relief)
{
    Choice refused = {.net = -G_MAXDOUBLE};
    double gain = 0, cost = 0, least = (double)ha_contention_cost(1024) * state->terms->worth_permille / 1000;
    GArray *moves = relief->solution->moves;
    while (moves->len < state->terms->moves_max && state->steps < state->terms->steps_max) {
        guint32 node = worst_node(state);
        if (node == HA_SOLVE_NONE || ha_contention_lost(state->contention, node).sum <= least) {
            if (admit_tier(state))
                continue;
            break;
        }
        Choice choice = best_choice(state, node);
        if (choice.net > 0) {
            make(state, &choice, relief);
            gain += choice.gain;
            cost += choice.cost;
            continue;
        }
        state->given_up[node] = TRUE;
        if (choice.vm != HA_SOLVE_NONE && choice.net > refused.net)
            refused = choice;
    }
    relief->gain_core_s = (guint64)(moves->len ? gain : refused.gain);
    relief->cost_core_s = (guint64)(moves->len ? cost : refused.cost);
}

HaRelief ha_relieve(const HaProblem *problem, const HaRelieveTerms *terms)
{
    HaRelieveTerms bounded = *terms;
    bounded.steps_max = terms->steps_max ? terms->steps_max : STEPS_MAX;
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    g_autofree gboolean *given_up = g_new0(gboolean, problem->n_nodes + 1);
    State state = {problem, &bounded, contention, given_up, 0, ha_scarcity_of(problem, contention, &terms->trend)};
    state.tier = state.scarcity.is_short ? 0 : G_MAXUINT32;
    HaRelief relief = {.solution = g_new0(HaSolution, 1)};
    relief.solution->moves = g_array_new(FALSE, FALSE, sizeof(HaSolveMove));
    relief.scarce =
        state.scarcity.least_core_s[HA_RESOURCE_CPU] > 0 || state.scarcity.least_core_s[HA_RESOURCE_MEMORY] > 0;
    search(&state, &relief);
    relief.solution->reached = relief.solution->moves->len > 0;
    relief.solution->steps = state.steps;
    return relief;
}
