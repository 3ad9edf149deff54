/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_scarcity.h"

#include <math.h>
#include <stdlib.h>

#define TYPICAL_SHARE 0.5 /* of a typical busy VM's use, which a move has to gain in a full cluster */
#define TREND_S 1800.0
#define GAP_MAX_S 300 /* of a longer time without a look, no more counts */
#define MICRO 1000000.0

/* The share of the cluster's capacity from which the demand on a move grows. Memory is steadier than CPU. */
static const double begins[] = {[HA_RESOURCE_CPU] = 0.8, [HA_RESOURCE_MEMORY] = 0.85};

static int descending(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x < y) - (x > y);
}

/* Half of all use is by VMs that use at least so much. */
static double typical_use(const HaProblem *problem, HaResource resource)
{
    g_autofree double *uses = g_new0(double, problem->n_vms + 1);
    double all = 0, sum = 0;
    for (guint i = 0; i < problem->n_vms; i++) {
        const HaSolveVm *vm = &problem->vms[i];
        uses[i] = resource == HA_RESOURCE_CPU ? (double)vm->load / MICRO : (double)vm->use[resource].load;
        all += uses[i];
    }
    qsort(uses, problem->n_vms, sizeof *uses, descending);
    guint i = 0;
    for (; i < problem->n_vms && sum + uses[i] < all / 2; i++)
        sum += uses[i];
    return uses[i];
}

/* @ret_capacity: nullable; of an average node. */
static double share_of(
    const HaProblem *problem, const HaContention *contention, HaResource resource, double *ret_capacity)
{
    double demand = 0, capacity = 0;
    guint n = 0;
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        double own = ha_contention_capacity(contention, node, resource);
        if (!problem->nodes[node].takes || problem->nodes[node].leaves || own <= 0)
            continue;
        demand += ha_contention_demand(contention, node, resource);
        capacity += own;
        n++;
    }
    if (ret_capacity)
        *ret_capacity = capacity / MAX(n, 1);
    return n ? demand / capacity : 0;
}

void ha_scarcity_learn(HaScarcityTrend *trend, const HaProblem *problem, gint64 now_s)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    double part = 1 - exp(-(double)CLAMP(now_s - trend->learned_s, 0, GAP_MAX_S) / TREND_S);
    for (HaResource resource = 0; resource <= HA_RESOURCE_MEMORY; resource++)
        trend->share[resource] += part * (share_of(problem, contention, resource, NULL) - trend->share[resource]);
    trend->learned_s = now_s;
}

/* A move for memory also shifts CPU load, so it has to gain more as soon as either is scarce. */
HaScarcity ha_scarcity_of(const HaProblem *problem, const HaContention *contention, const HaScarcityTrend *trend)
{
    HaScarcity scarcity = {0};
    double degree = 0;
    for (HaResource resource = 0; resource <= HA_RESOURCE_MEMORY; resource++) {
        double capacity = 0, now = share_of(problem, contention, resource, &capacity);
        double share = MIN(now, trend->share[resource]);
        degree = CLAMP((share - begins[resource]) / (1 - begins[resource]), degree, 1);
        scarcity.is_short |= now >= ha_resource_full(resource);
        if (degree > 0 && capacity > 0)
            scarcity.least_core_s[resource] = ha_contention_worth(
                contention, resource, degree * TYPICAL_SHARE * typical_use(problem, resource), capacity);
    }
    return scarcity;
}
