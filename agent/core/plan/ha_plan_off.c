/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_off.h"

#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/core/plan/ha_suppose.h"

#define EFFORT 40000u /* steps of the engine a try: no annealing */
#define TRIES_MAX 24u

typedef struct {
    guint32 node;
    guint64 mem_mib; /* of its VMs */
} Candidate;

typedef struct {
    const HaView *view;
    HaCluster *cluster;
    guint spare;       /* nodes whose loss is to be made up for */
    guint n_up, n_all; /* nodes in service; in the cluster: each has a vote */
    GArray *left;      /* Candidate, to be tried */
    GArray *off;       /* guint32 */
    HaSolution *moves; /* nullable; those for off */
} Search;

/* ---- who could be switched off at all ---- */

/* Nothing runs there but VMs that may be moved. */
static gboolean can_be_empty(const Search *search, guint32 node)
{
    const HaReport *report = ha_view_report(search->view, ha_cluster_node(search->cluster, node));
    for (guint i = 0; i < report->vms->len; i++) {
        guint32 vm = ha_cluster_find_vm(search->cluster, ((const HaReportVm *)report->vms->pdata[i])->name);
        if (vm == HA_SOLVE_NONE || search->cluster->problem->vms[vm].node != node ||
            search->cluster->problem->vms[vm].fixed)
            return FALSE;
    }
    return TRUE;
}

static gint by_memory(gconstpointer a, gconstpointer b)
{
    const Candidate *one = a, *other = b;
    if (one->mem_mib != other->mem_mib)
        return one->mem_mib < other->mem_mib ? -1 : 1;
    return one->node < other->node ? -1 : one->node > other->node;
}

static void find_candidates(Search *search)
{
    const HaProblem *problem = search->cluster->problem;
    g_autofree guint64 *mem_mib = g_new0(guint64, problem->n_nodes + 1);
    for (guint32 vm = 0; vm < problem->n_vms; vm++)
        mem_mib[problem->vms[vm].node] += problem->vms[vm].cost;
    search->n_all = problem->n_nodes;
    for (guint32 node = 0; node < problem->n_nodes; node++) {
        const Candidate candidate = {node, mem_mib[node]};
        if (!ha_place_in_service(search->view, search->view->config->nodes->pdata[node]))
            continue;
        search->n_up++;
        if (can_be_empty(search, node))
            g_array_append_val(search->left, candidate);
    }
    g_array_sort(search->left, by_memory);
}

/* After the loss of as many as are to be spare, the others still have to be a majority. */
static guint most_off(const Search *search)
{
    guint needed = search->n_all / 2 + 1 + search->spare;
    return search->n_up > needed ? search->n_up - needed : 0;
}

/* ---- a try ---- */

static gboolean survives(const Search *search, const HaSolution *moves)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(search->view);
    for (guint i = 0; i < moves->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(moves->moves, HaSolveMove, i);
        ha_suppose_move(suppose, ha_cluster_vm(search->cluster, move->vm), ha_cluster_node(search->cluster, move->to));
    }
    for (guint i = 0; i < search->off->len; i++)
        ha_suppose_off(suppose, ha_cluster_node(search->cluster, g_array_index(search->off, guint32, i)));
    if (!search->spare)
        return TRUE;
    g_autoptr(HaCapacity) capacity = ha_capacity_check(ha_suppose_view(suppose), search->spare);
    return !capacity->n_bad;
}

/* Returns: (transfer full) the moves that empty all of search->off; NULL when there are none, or too much is lost by
 * them. */
static HaSolution *empty_all(const Search *search)
{
    HaProblem *problem = search->cluster->problem;
    for (guint32 node = 0; node < problem->n_nodes; node++)
        problem->nodes[node].leaves = FALSE;
    for (guint i = 0; i < search->off->len; i++)
        problem->nodes[g_array_index(search->off, guint32, i)].leaves = TRUE;
    guint32 mean = ha_problem_load(problem).mean_permille + 1; /* rounded up */
    if (mean > HA_PLAN_OFF_FULL_PERMILLE)
        return NULL;
    HaSolution *moves = ha_solve_level(problem, HA_PLAN_OFF_FULL_PERMILLE * 1000 / mean, EFFORT);
    if (moves->reached && survives(search, moves))
        return moves;
    ha_solution_free(moves);
    return NULL;
}

/* The next @n candidates too. Returns: FALSE when that can't be; all is as before. */
static gboolean add(Search *search, guint n)
{
    guint before = search->off->len;
    for (guint i = 0; i < n; i++)
        g_array_append_val(search->off, g_array_index(search->left, Candidate, i).node);
    HaSolution *moves = empty_all(search);
    if (!moves) {
        g_array_set_size(search->off, before);
        return FALSE;
    }
    ha_solution_free(search->moves);
    search->moves = moves;
    g_array_remove_range(search->left, 0, n);
    return TRUE;
}

/* Twice as many at a time while it goes well: large clusters need few tries. */
static void find(Search *search)
{
    guint most = most_off(search), at_once = 1;
    for (guint tries = 0; tries < TRIES_MAX && search->left->len && search->off->len < most; tries++) {
        guint n = MIN(at_once, MIN(search->left->len, most - search->off->len));
        if (add(search, n))
            at_once = 2 * n;
        else if (n > 1)
            at_once = n / 2;
        else
            g_array_remove_index(search->left, 0);
    }
}

/* ---- words ---- */

static char *none_sentence(const Search *search, gboolean any)
{
    if (!most_off(search))
        return g_strdup_printf("no host can be powered off: %u of %u are in service, and the cluster needs %u for "
                               "quorum plus %u spare (" HA_SPARE_PROPERTY ")",
            search->n_up, search->n_all, search->n_all / 2 + 1, search->spare);
    if (!any)
        return g_strdup(
            "no host can be powered off: each runs a VM that may not be migrated live or has less than 5 minutes of "
            "load history; run 'hactl drain NODE --dry-run' to see which VMs cannot be migrated");
    return g_strdup_printf(
        "no host can be powered off for the next %u hours: the other hosts would not have enough CPU or memory for its "
        "VMs, or for those of a failed host; run 'hactl capacity' to see the current capacity",
        HA_CLUSTER_AHEAD_HOURS);
}

static char *sentence(const Search *search, const HaPlan *plan)
{
    HaProblem *problem = search->cluster->problem;
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < search->moves->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(search->moves->moves, HaSolveMove, i);
        problem->vms[move->vm].node = move->to;
    }
    for (guint32 node = 0; node < problem->n_nodes; node++)
        problem->nodes[node].leaves = FALSE;
    for (guint i = 0; i < search->off->len; i++)
        problem->nodes[g_array_index(search->off, guint32, i)].leaves = TRUE;
    guint32 busiest = ha_problem_load(problem).busiest_permille;
    for (guint i = 0; i < plan->off->len; i++)
        g_string_append_printf(
            text, "%s%s", i ? i + 1 < plan->off->len ? ", " : " and " : "", (const char *)plan->off->pdata[i]);
    g_string_append_printf(text,
        " could be powered off for the next %u hours: the busiest remaining host would be at %u.%u %% CPU",
        HA_CLUSTER_AHEAD_HOURS, busiest / 10, busiest % 10);
    if (search->spare)
        g_string_append_printf(
            text, ", and any %u host%s could still fail", search->spare, search->spare == 1 ? "" : "s");
    if (search->cluster->n_no_day)
        g_string_append_printf(text, "; current load is assumed for %u VM%s less than a day of load history",
            search->cluster->n_no_day, search->cluster->n_no_day == 1 ? " with" : "s with");
    return g_string_free(g_steal_pointer(&text), FALSE);
}

static gint by_name(gconstpointer a, gconstpointer b)
{
    return g_strcmp0(*(const char *const *)a, *(const char *const *)b);
}

static HaPlan *plan_of(const Search *search, const HaLimits *limits)
{
    HaPlan *plan = ha_balance_plan_new(search->cluster, search->moves, limits);
    for (guint i = 0; i < search->off->len; i++)
        g_ptr_array_add(plan->off, g_strdup(ha_cluster_node(search->cluster, g_array_index(search->off, guint32, i))));
    g_ptr_array_sort(plan->off, by_name);
    plan->why = sentence(search, plan);
    return plan;
}

HaPlan *ha_plan_off(const HaView *view, const HaLimits *limits)
{
    g_autoptr(HaCluster) cluster = ha_cluster_new(view, limits, HA_CLUSTER_AHEAD);
    g_autoptr(GArray) left = g_array_new(FALSE, FALSE, sizeof(Candidate));
    g_autoptr(GArray) off = g_array_new(FALSE, FALSE, sizeof(guint32));
    Search search = {.view = view, .cluster = cluster, .spare = ha_spare_hosts(view->config), .left = left, .off = off};
    HaPlan *plan;
    ha_balance_hold(cluster, HA_BALANCE_BY_ADMIN, NULL);
    find_candidates(&search);
    gboolean any = left->len > 0;
    find(&search);
    if (search.moves) {
        plan = plan_of(&search, limits);
    } else {
        plan = ha_plan_new(NULL);
        plan->why = none_sentence(&search, any);
    }
    ha_solution_free(search.moves);
    return plan;
}

gboolean ha_plan_off_suggested(const HaConfig *config)
{
    return ha_option_of(config, HA_OPTION_BALANCE_CONSOLIDATE) != 0;
}
