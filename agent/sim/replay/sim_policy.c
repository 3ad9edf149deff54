/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/replay/sim_policy.h"

#include <string.h>

#include "agent/core/model/ha_forecast.h"
#include "agent/core/plan/ha_balance.h"
#include "agent/sim/replay/sim_traces.h"

#define FULL 0.8         /* of a host's capacity: above it the script looks for something better */
#define REST_STEPS 6u    /* a VM that it moved stays for half an hour */
#define MOVES_AT_ONCE 2u /* away from one host, in five minutes */
#define MICRO 1000000.0

gdouble sim_policy_use(const SimPolicyView *view, guint vm, HaResource resource)
{
    if (resource == HA_RESOURCE_CPU)
        return view->load[vm];
    return sim_traces_sample(view->traces, vm, view->step)->use[resource];
}

void sim_policy_host_load(const SimPolicyView *view, HaResource resource, gdouble *ret_load)
{
    memset(ret_load, 0, view->n_hosts * sizeof *ret_load);
    for (guint i = 0; i < view->n_vms; i++)
        ret_load[view->at[i]] += sim_policy_use(view, i, resource);
}

/* ---- never ---- */

static gpointer never_begin(const SimPolicySetup *setup)
{
    return NULL;
}

static void never_step(gpointer state, const SimPolicyView *view, GArray *moves)
{
}

/* ---- threshold: what a script of an admin's would do ---- */

typedef struct {
    guint *moved_at; /* 1 + the step of each VM's last move */
} Threshold;

static gpointer threshold_begin(const SimPolicySetup *setup)
{
    Threshold *threshold = g_new0(Threshold, 1);
    threshold->moved_at = g_new0(guint, setup->n_vms);
    return threshold;
}

static void threshold_end(gpointer state)
{
    Threshold *threshold = state;
    g_free(threshold->moved_at);
    g_free(threshold);
}

static guint idlest(const SimPolicyView *view, const gdouble *load)
{
    guint best = 0;
    for (guint i = 1; i < view->n_hosts; i++)
        if (load[i] < load[best])
            best = i;
    return best;
}

/* Its busiest VM that has rested. Returns: G_MAXUINT when there is none. */
static guint busiest_vm(const Threshold *threshold, const SimPolicyView *view, guint host, HaResource resource)
{
    guint best = G_MAXUINT;
    for (guint i = 0; i < view->n_vms; i++) {
        gboolean rested = !threshold->moved_at[i] || view->step >= threshold->moved_at[i] - 1 + REST_STEPS;
        if (view->at[i] == host && rested &&
            (best == G_MAXUINT || sim_policy_use(view, i, resource) > sim_policy_use(view, best, resource)))
            best = i;
    }
    return best;
}

/* @at: the view's, which follows the moves. */
static void threshold_relieve(
    Threshold *threshold, const SimPolicyView *view, guint *at, HaResource resource, GArray *moves)
{
    g_autofree gdouble *load = g_new(gdouble, view->n_hosts);
    gdouble full = FULL * view->capacity[resource];
    sim_policy_host_load(view, resource, load);
    for (guint host = 0; host < view->n_hosts; host++) {
        for (guint n = 0; n < MOVES_AT_ONCE && load[host] > full; n++) {
            guint vm = busiest_vm(threshold, view, host, resource), to = idlest(view, load);
            if (vm == G_MAXUINT || load[to] + sim_policy_use(view, vm, resource) > full)
                break;
            SimPolicyMove move = {vm, to};
            g_array_append_val(moves, move);
            threshold->moved_at[vm] = view->step + 1;
            at[vm] = to;
            load[host] -= sim_policy_use(view, vm, resource);
            load[to] += sim_policy_use(view, vm, resource);
        }
    }
}

static void threshold_step(gpointer state, const SimPolicyView *view, GArray *moves)
{
    g_autofree guint *at = g_memdup2(view->at, view->n_vms * sizeof *at);
    SimPolicyView moving = *view;
    moving.at = at;
    for (HaResource resource = 0; resource < HA_RESOURCES; resource++)
        if (view->capacity[resource] > 0)
            threshold_relieve(state, &moving, at, resource, moves);
}

/* ---- planner: hactl's own decision, as the leader takes it ---- */

typedef struct {
    guint level;
    HaBalanceState state;
    gint64 *moved_s; /* when each VM was moved last; 0 never */
    HaForecast *forecasts;
    HaTrend *trends; /* [vm * HA_RESOURCES + resource] */
} Planner;

static gpointer planner_begin(const SimPolicySetup *setup)
{
    Planner *planner = g_new0(Planner, 1);
    planner->level = setup->level;
    planner->moved_s = g_new0(gint64, setup->n_vms);
    planner->forecasts = g_new0(HaForecast, setup->n_vms);
    planner->trends = g_new0(HaTrend, (gsize)setup->n_vms * HA_RESOURCES);
    return planner;
}

static void planner_end(gpointer state)
{
    Planner *planner = state;
    g_free(planner->moved_s);
    g_free(planner->forecasts);
    g_free(planner->trends);
    g_free(planner);
}

static guint32 vcpus_of(const SimPolicyView *view, guint vm)
{
    return MAX(sim_traces_sample(view->traces, vm, view->step)->vcpus, 1);
}

static void add_resources(const Planner *planner, const SimPolicyView *view, HaProblem *problem)
{
    for (guint i = 0; i < view->n_hosts; i++) {
        problem->nodes[i].mem_mib = G_MAXINT64;
        for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++)
            problem->nodes[i].supply[resource].capacity = (float)view->capacity[resource];
    }
    for (guint i = 0; i < view->n_vms; i++) {
        HaSolveVm *vm = &problem->vms[i];
        vm->mem_mib = vm->cost = sim_traces_sample(view->traces, i, view->step)->mem_mib;
        for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++) {
            HaTrend *trend = &planner->trends[(gsize)i * HA_RESOURCES + resource];
            ha_trend_put(trend, sim_policy_use(view, i, resource), SIM_TRACE_STEP_S);
            HaExpected expected = ha_trend_expect(trend, resource);
            vm->use[resource] = (HaSolveUse){(float)expected.load, (float)expected.variance, 0};
        }
        vm->fixed |= vm->mem_mib == 0; /* it is off */
    }
}

static HaProblem *problem_of(const Planner *planner, const SimPolicyView *view, gint64 now_s)
{
    HaProblem *problem = ha_problem_new(view->n_hosts, view->n_vms);
    HaForecastCommon common = {0};
    for (guint i = 0; i < view->n_vms; i++) {
        ha_forecast_put(&planner->forecasts[i], view->load[i]);
        ha_forecast_share(&planner->forecasts[i], vcpus_of(view, i), &common);
    }
    for (guint i = 0; i < view->n_hosts; i++) {
        problem->nodes[i].mem_mib = view->mem_mib;
        problem->nodes[i].cores = view->cores;
    }
    for (guint i = 0; i < view->n_vms; i++) {
        HaSolveVm *vm = &problem->vms[i];
        gint64 moved_s = planner->moved_s[i];
        vm->mem_mib = vm->cost = view->vm_mem_mib;
        HaExpected expected = ha_forecast_get(&planner->forecasts[i], vcpus_of(view, i), &common);
        vm->load = (guint64)(expected.load * MICRO);
        vm->variance = expected.variance;
        vm->vcpus = vcpus_of(view, i);
        vm->node = view->at[i];
        vm->fixed = moved_s && now_s - moved_s < ha_balance_level(planner->level)->cooldown_s;
    }
    if (view->traces->all_resources)
        add_resources(planner, view, problem);
    return problem;
}

static void planner_step(gpointer state, const SimPolicyView *view, GArray *moves)
{
    Planner *planner = state;
    gint64 now_s = (gint64)(view->step + 1) * SIM_TRACE_STEP_S;
    g_autoptr(HaProblem) problem = problem_of(planner, view, now_s);
    g_auto(HaBalanceDecision) decision = ha_balance_decide(problem, planner->level, NULL, &planner->state, now_s);
    if (decision.verdict != HA_BALANCE_MOVES)
        return;
    for (guint i = 0; i < decision.solution->moves->len; i++) {
        const HaSolveMove *planned = &g_array_index(decision.solution->moves, HaSolveMove, i);
        SimPolicyMove move = {planned->vm, planned->to};
        g_array_append_val(moves, move);
        planner->moved_s[planned->vm] = now_s;
    }
}

/* ---- the table ---- */

const SimPolicy *sim_policies(guint *ret_n)
{
    static const SimPolicy table[] = {
        {"never", "never migrates a VM", never_begin, never_step, g_free},
        {"threshold", "migrates the busiest VMs of a host above 80 % of a resource to the least loaded host",
            threshold_begin, threshold_step, threshold_end},
        {"planner", "hactl's own load balancing, at the given --level", planner_begin, planner_step, planner_end},
        {"foresight", "knows the next hour's CPU load in advance, and shows how little work could be lost", never_begin,
            sim_foresight_step, g_free},
    };
    *ret_n = G_N_ELEMENTS(table);
    return table;
}
