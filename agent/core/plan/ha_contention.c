/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_contention.h"

#include <math.h>

#define CORE_S_PER_GIB 20U /* 10 s to send it, a core busy at each end */
#define MICRO 1000000.0
/* Of the capacity, on a host so small that its margin is not capped (ha_host_load.h). */
#define MARGIN_SHARE (1.0 / 15)

static const struct {
    double weight; /* a host that swaps loses far more work than the share of memory that it lacks */
    double doubt;  /* times the deviation that was learned; chosen with tests/bench/balance */
} charges[HA_RESOURCES] = {
    [HA_RESOURCE_CPU] = {1, 2},
    [HA_RESOURCE_MEMORY] = {4, 0.5},
    [HA_RESOURCE_DISK] = {1, 1},
    [HA_RESOURCE_NET_IN] = {1, 1},
    [HA_RESOURCE_NET_OUT] = {1, 1},
};

/* Of a VM, or the sum of a node. */
typedef struct {
    HaExpected of[HA_RESOURCES];
    double growth_mib;   /* memory that guests have and do not use yet */
    double returned_mib; /* the part of it that they have used before, and returned */
} Demand;

typedef struct {
    Demand demand;
    double lost[HA_RESOURCES];
    guint64 mem_mib;
} Node;

struct HaContention {
    const HaProblem *problem;
    guint32 *at; /* [vm] */
    Node *nodes;
    guint16 *apart_on; /* [apart * n_nodes + node] */
    double cores;      /* of an average node: the same shortage must not look cheaper on a smaller one */
};

double ha_contention_capacity(const HaContention *contention, guint32 node, HaResource resource)
{
    const HaSolveNode *it = &contention->problem->nodes[node];
    return resource == HA_RESOURCE_CPU ? (double)it->cores : (double)it->supply[resource].capacity;
}

double ha_contention_demand(const HaContention *contention, guint32 node, HaResource resource)
{
    return contention->nodes[node].demand.of[resource].load;
}

guint64 ha_contention_allocated(const HaContention *contention, guint32 node)
{
    return contention->nodes[node].mem_mib;
}

guint32 ha_contention_at(const HaContention *contention, guint32 vm)
{
    return contention->at[vm];
}

static HaSolveCard card_on(const HaSolveVm *vm, guint32 node)
{
    return vm->cards ? (HaSolveCard)vm->cards[node] : HA_SOLVE_UPLINK;
}

static HaExpected use_on(const HaSolveVm *vm, guint32 node, HaResource resource)
{
    const HaSolveUse *use = &vm->use[resource];
    if (resource >= HA_RESOURCE_NET_IN && node != vm->node && card_on(vm, node) != HA_SOLVE_UPLINK)
        return (HaExpected){0, 0};
    if (resource != HA_RESOURCE_CPU)
        return (HaExpected){use->load + (node == vm->node ? 0 : use->extra), use->variance};
    double load = (double)vm->load / MICRO;
    return vm->variance > 0 ? (HaExpected){load, vm->variance} : ha_forecast_unknown(load);
}

/* @sign: 1 with the VM, -1 without it. */
static Demand demand_with(const HaContention *contention, guint32 node, guint32 vm, int sign)
{
    const HaSolveVm *it = &contention->problem->vms[vm];
    Demand demand = contention->nodes[node].demand;
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++) {
        HaExpected use = use_on(it, node, resource);
        demand.of[resource].load += sign * use.load;
        demand.of[resource].variance += sign * use.variance;
        if (resource == HA_RESOURCE_MEMORY)
            demand.growth_mib += sign * MAX((double)it->mem_mib - use.load, 0);
    }
    demand.returned_mib += sign * (double)it->use[HA_RESOURCE_MEMORY].returned;
    return demand;
}

/* The margin of a large host is a tiny share of its memory, but to use it up is as dangerous as on a small one.
 * Returns: the share of the capacity that the host is taken to lack for that, in addition. */
static double margin_lost(const HaSolveSupply *supply, double room)
{
    double margin = supply->margin;
    if (margin <= 0 || room >= 0)
        return 0;
    return MIN(-room / margin, 1) * MAX(MARGIN_SHARE - margin / (double)supply->capacity, 0);
}

static double lost_of(const HaContention *contention, guint32 node, const Demand *demand, HaResource resource)
{
    double capacity = ha_contention_capacity(contention, node, resource), room = capacity - demand->of[resource].load;
    if (capacity <= 0 || (resource == HA_RESOURCE_MEMORY && room >= demand->growth_mib))
        return 0;
    double fades = charges[resource].doubt * sqrt(MAX(demand->of[resource].variance, 0) / 2);
    double excess = (fades > 0 ? fades / 2 * exp(-fabs(room) / fades) : 0) + MAX(-room, 0);
    excess += capacity * margin_lost(&contention->problem->nodes[node].supply[resource], room);
    return ha_contention_worth(contention, resource, excess, capacity);
}

static void count(HaContention *contention, guint32 vm, guint32 node, int sign)
{
    const HaSolveVm *it = &contention->problem->vms[vm];
    Node *on = &contention->nodes[node];
    on->demand = demand_with(contention, node, vm, sign);
    on->mem_mib = sign > 0 ? on->mem_mib + it->mem_mib : on->mem_mib - it->mem_mib;
    ha_solve_vm_count(it, &contention->apart_on[node], contention->problem->n_nodes, sign);
}

static void charge(HaContention *contention, guint32 node)
{
    Node *on = &contention->nodes[node];
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        on->lost[resource] = lost_of(contention, node, &on->demand, resource);
}

HaContention *ha_contention_new(const HaProblem *problem)
{
    HaContention *contention = g_new0(HaContention, 1);
    guint n_known = 0;
    contention->problem = problem;
    contention->at = g_new0(guint32, problem->n_vms + 1);
    contention->nodes = g_new0(Node, problem->n_nodes + 1);
    contention->apart_on = g_new0(guint16, ((gsize)problem->n_apart + 1) * problem->n_nodes);
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        const HaSolveNode *it = &problem->nodes[node];
        Node *on = &contention->nodes[node];
        on->demand.of[HA_RESOURCE_CPU] = (HaExpected){(double)it->load_fixed / MICRO, it->variance_fixed};
        for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++)
            on->demand.of[resource].load = it->supply[resource].fixed;
        on->mem_mib = it->mem_fixed_mib;
        contention->cores += it->cores;
        n_known += it->cores > 0;
    }
    contention->cores /= MAX(n_known, 1);
    for (guint32 vm = 0; vm < problem->n_vms; vm++) {
        contention->at[vm] = problem->vms[vm].node;
        if (contention->at[vm] != HA_SOLVE_NONE)
            count(contention, vm, contention->at[vm], 1);
    }
    for (guint32 node = 0; node < problem->n_nodes; node++)
        charge(contention, node);
    return contention;
}

void ha_contention_free(HaContention *contention)
{
    g_free(contention->at);
    g_free(contention->nodes);
    g_free(contention->apart_on);
    g_free(contention);
}

void ha_contention_move(HaContention *contention, guint32 vm, guint32 to)
{
    guint32 from = contention->at[vm];
    if (from != HA_SOLVE_NONE) {
        count(contention, vm, from, -1);
        charge(contention, from);
    }
    count(contention, vm, to, 1);
    charge(contention, to);
    contention->at[vm] = to;
}

static void add(HaLostWork *work, HaResource resource, double core_s)
{
    work->of[resource] = core_s;
    work->sum += core_s;
    if (core_s > work->of[work->most])
        work->most = resource;
}

HaLostWork ha_contention_lost(const HaContention *contention, guint32 node)
{
    HaLostWork work = {0};
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        if (!contention->problem->nodes[node].supply[resource].assumed)
            add(&work, resource, contention->nodes[node].lost[resource]);
    return work;
}

HaLostWork ha_contention_saved(const HaContention *contention, guint32 vm)
{
    guint32 node = contention->at[vm];
    Demand demand = demand_with(contention, node, vm, -1);
    HaLostWork work = {0};
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        if (!contention->problem->nodes[node].supply[resource].assumed)
            add(&work, resource, contention->nodes[node].lost[resource] - lost_of(contention, node, &demand, resource));
    return work;
}

HaLostWork ha_contention_added(const HaContention *contention, guint32 vm, guint32 to)
{
    Demand demand = demand_with(contention, to, vm, 1);
    HaLostWork work = {0};
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        add(&work, resource, lost_of(contention, to, &demand, resource) - contention->nodes[to].lost[resource]);
    return work;
}

double ha_contention_worth(const HaContention *contention, HaResource resource, double amount, double capacity)
{
    double cores = resource == HA_RESOURCE_CPU ? amount : amount / capacity * contention->cores;
    return cores * charges[resource].weight * HA_CONTENTION_HORIZON_S;
}

guint64 ha_contention_cost(guint64 mib)
{
    return mib * CORE_S_PER_GIB / 1024;
}

/* A migration takes what is free of a link, and at least half of it. Guests lose the part that was theirs. */
static double displaced(const HaContention *contention, guint32 node, HaResource direction, guint64 mib)
{
    double capacity = ha_contention_capacity(contention, node, direction);
    if (capacity <= 0 || !contention->problem->nodes[node].shares_uplink)
        return 0;
    double share = CLAMP(ha_contention_demand(contention, node, direction) / capacity - 0.5, 0, 0.5);
    return share * contention->cores * (double)mib / (capacity / 2);
}

double ha_contention_move_cost(const HaContention *contention, guint32 vm, guint32 to)
{
    guint64 mib = contention->problem->vms[vm].cost;
    return (double)ha_contention_cost(mib) + displaced(contention, contention->at[vm], HA_RESOURCE_NET_OUT, mib) +
           displaced(contention, to, HA_RESOURCE_NET_IN, mib);
}

gboolean ha_contention_may_go(const HaContention *contention, guint32 vm, guint32 to)
{
    const HaProblem *problem = contention->problem;
    const HaSolveVm *it = &problem->vms[vm];
    const HaSolveNode *node = &problem->nodes[to];
    return to != contention->at[vm] && node->takes && !node->leaves && node->cores &&
           contention->nodes[to].mem_mib + it->mem_mib <= node->mem_mib && ha_problem_allows(problem, vm, to) &&
           !ha_solve_vm_opponents(it, &contention->apart_on[to], problem->n_nodes);
}

gboolean ha_contention_overloads(const HaContention *contention, guint32 vm, guint32 to, HaResource resource)
{
    double capacity = ha_contention_capacity(contention, to, resource);
    const HaSolveVm *it = &contention->problem->vms[vm];
    double use = use_on(it, to, resource).load;
    if (resource >= HA_RESOURCE_NET_IN && card_on(it, to) == HA_SOLVE_OTHER_CARD_FULL)
        return TRUE;
    if (resource == HA_RESOURCE_MEMORY)
        use += (double)it->use[resource].returned + contention->nodes[to].demand.returned_mib;
    return capacity > 0 && (resource == HA_RESOURCE_MEMORY || use > HA_RESOURCE_NEGLIGIBLE * capacity) &&
           ha_contention_demand(contention, to, resource) + use > capacity;
}
