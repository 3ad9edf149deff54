/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_room.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_apart.h"
#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/util/ha_sorted.h"

#define EFFORT 20000u /* it is asked at every step of a drain that is stuck */

#define CLEARINGS_MAX 16u

/* Only for others does it count that their group is not balanced: these have to leave. */
static void prepare(HaCluster *cluster, guint32 node)
{
    g_autofree gboolean *was = g_new(gboolean, cluster->vms->len + 1);
    for (guint32 vm = 0; vm < cluster->vms->len; vm++)
        was[vm] = cluster->problem->vms[vm].fixed;
    ha_balance_hold(cluster, HA_BALANCE_BY_ADMIN, NULL);
    for (guint32 vm = 0; vm < cluster->vms->len; vm++)
        if (cluster->problem->vms[vm].node == node)
            cluster->problem->vms[vm].fixed = was[vm];
    cluster->problem->nodes[node].leaves = TRUE;
    cluster->problem->nodes[node].takes = FALSE;
}

/* Without a migration between sites, if that can be done. */
static HaSolution *solve(HaCluster *cluster)
{
    if (ha_cluster_confine(cluster, TRUE)) {
        g_autoptr(HaSolution) inside = ha_solve_level(cluster->problem, 0, EFFORT);
        if (inside->reached)
            return g_steal_pointer(&inside);
        ha_cluster_confine(cluster, FALSE);
    }
    return ha_solve_level(cluster->problem, 0, EFFORT);
}

/* @wanted: only those that its soft rules about hosts allow too. */
static guint32 allowed_hosts(HaCluster *cluster, guint32 vm, gboolean wanted)
{
    const HaConfigVm *known = cluster->vms->pdata[vm];
    g_autoptr(HaRules) rules = ha_rules_of(cluster->view->config);
    guint32 set = ha_problem_add_set(cluster->problem);
    for (guint32 node = 0; node < cluster->problem->n_nodes; node++) {
        const char *name = ha_cluster_node(cluster, node);
        if ((!wanted || ha_rules_wants(cluster->view->config, known, name)) &&
            ha_place_allows(cluster->view, known->name, name) &&
            !ha_rules_exclude(rules, known->name, known->group, name, NULL))
            ha_problem_allow(cluster->problem, set, node);
    }
    return set;
}

static gboolean has_soft_hosts(const HaConfig *config, const HaConfigVm *vm)
{
    HaPlacementIter iter = ha_rules_for(config, vm);
    HA_EACH_PLACEMENT (rule, iter)
        if (rule->strength == HA_RULE_SOFT && (rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON))
            return TRUE;
    return FALSE;
}

/* The engine keeps soft rules as if they were hard. Returns: FALSE if no VM on @node has one. */
static gboolean drop_soft_rules(HaCluster *cluster, guint32 node)
{
    gboolean any = FALSE;
    for (guint32 i = 0; i < cluster->vms->len; i++) {
        HaSolveVm *vm = &cluster->problem->vms[i];
        const HaGroup *group = ha_config_group_of(cluster->view->config, cluster->vms->pdata[i]);
        if (vm->node != node || !group)
            continue;
        gboolean apart = vm->apart != HA_SOLVE_NONE && group->affinity_strength != HA_RULE_HARD;
        gboolean only_on = has_soft_hosts(cluster->view->config, cluster->vms->pdata[i]);
        if (apart)
            vm->apart = HA_SOLVE_NONE;
        if (only_on && !ha_rules_has(cluster->view->config, cluster->vms->pdata[i], HA_PLACEMENT_TOGETHER))
            vm->nodes = allowed_hosts(cluster, i, FALSE);
        apart |= ha_apart_fill(cluster->problem, cluster->view->config, cluster->vms->pdata[i], HA_RULE_HARD, vm);
        any |= !vm->fixed && (apart || only_on);
    }
    return any;
}

static HaPlanMove *helper(const HaCluster *cluster, const HaLimits *limits, const HaSolveMove *move, guint32 leaving,
    const HaSolveMove *evicted)
{
    guint32 from = evicted && move->from == leaving ? evicted->from : move->from;
    const HaSolveVm *vm = &cluster->problem->vms[move->vm];
    HaPlanMove *made = ha_plan_move_new(ha_cluster_vm(cluster, move->vm), ha_cluster_node(cluster, from));
    made->to = g_strdup(ha_cluster_node(cluster, move->to));
    made->reason = HA_REASON_BALANCE;
    made->mem_mib = vm->mem_mib;
    if (evicted)
        made->detail = g_strdup_printf("has to stay apart from %s, which needs %s for the drain of %s",
            ha_cluster_vm(cluster, evicted->to), made->from, ha_cluster_node(cluster, leaving));
    else
        made->detail = g_strdup_printf("frees %" G_GUINT64_FORMAT " MiB on %s for the VMs being drained from %s", vm->mem_mib,
            made->from, ha_cluster_node(cluster, leaving));
    ha_plan_foresee(cluster->view, limits, made);
    return made;
}

/* The solver moves VMs only for memory. So a VM that anti-affinity puts in the way is given to it as one more VM of the
 * host that is emptied. It takes no host that its opponent could have: the two would only change places. */
static void bar_origins(HaCluster *cluster, const GArray *evicted)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    if (evicted->len)
        ha_promises_obey(promises, cluster->view);
    for (guint i = 0; i < evicted->len; i++) {
        const HaSolveMove *one = &g_array_index(evicted, HaSolveMove, i);
        guint32 set = ha_problem_add_set(cluster->problem);
        for (guint32 node = 0; node < cluster->problem->n_nodes; node++)
            if (node != one->from && ha_problem_allows(cluster->problem, one->vm, node) &&
                ha_place_check(cluster->view, ha_cluster_vm(cluster, one->to), ha_cluster_node(cluster, node), promises,
                    NULL, NULL) != HA_BLOCK_NONE)
                ha_problem_allow(cluster->problem, set, node);
        cluster->problem->vms[one->vm].nodes = set;
    }
}

/* Returns: borrowed, nullable. */
static const HaSolveMove *find_evicted(const GArray *evicted, guint32 vm)
{
    for (guint i = 0; i < evicted->len; i++)
        if (g_array_index(evicted, HaSolveMove, i).vm == vm)
            return &g_array_index(evicted, HaSolveMove, i);
    return NULL;
}

/* @evicted: HaSolveMove: VMs that have to leave their host `from`, since they are apart from the VM `to`. */
static GPtrArray *make_room(
    HaCluster *cluster, const HaLimits *limits, guint32 leaving, const GArray *evicted, GHashTable *ret_aims)
{
    for (guint i = 0; i < evicted->len; i++)
        cluster->problem->vms[g_array_index(evicted, HaSolveMove, i).vm].node = leaving;
    bar_origins(cluster, evicted);
    g_autoptr(HaSolution) solution = solve(cluster);
    if (!solution->reached && drop_soft_rules(cluster, leaving)) {
        bar_origins(cluster, evicted);
        ha_solution_free(solution);
        solution = ha_solve_level(cluster->problem, 0, EFFORT);
    }
    if (!solution->reached)
        return NULL;
    GPtrArray *room = g_ptr_array_new_with_free_func((GDestroyNotify)ha_plan_move_free);
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        const HaSolveMove *opponent = find_evicted(evicted, move->vm);
        if (!opponent && cluster->problem->vms[move->vm].node == leaving) { /* the last of its moves counts */
            g_hash_table_insert(
                ret_aims, g_strdup(ha_cluster_vm(cluster, move->vm)), g_strdup(ha_cluster_node(cluster, move->to)));
            continue;
        }
        HaPlanMove *made = helper(cluster, limits, move, leaving, opponent);
        made->wave = room->len + 1;
        g_ptr_array_add(room, made);
    }
    return room;
}

static HaCluster *cluster_leaving(const HaView *view, const HaLimits *limits, const char *node, guint32 *ret_leaving)
{
    g_autoptr(HaCluster) cluster = ha_cluster_new(view, limits, HA_CLUSTER_STATIC);
    *ret_leaving = ha_cluster_find_node(cluster, node);
    if (*ret_leaving == HA_SOLVE_NONE)
        return NULL;
    prepare(cluster, *ret_leaving);
    return g_steal_pointer(&cluster);
}

/* The solver took the evicted VMs' places for free from the start. */
static gboolean is_in_order(const HaView *view, const GPtrArray *room)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    for (guint i = 0; i < room->len; i++) {
        const HaPlanMove *move = room->pdata[i];
        if (ha_place_check(view, move->vm, move->to, promises, NULL, NULL) != HA_BLOCK_NONE)
            return FALSE;
        ha_promises_add(promises, move->to, move->mem_mib);
        ha_promises_take(promises, move->from, move->mem_mib);
        ha_promises_move(promises, move->vm, move->to);
    }
    return TRUE;
}

/* ---- VMs that the solver would leave where they are, for an affinity or a soft rule ---- */

static void confine_to(HaCluster *cluster, guint32 vm, guint32 set)
{
    cluster->problem->vms[vm].nodes = set;
    if (cluster->sets)
        cluster->sets[2 * (gsize)vm] = cluster->sets[2 * (gsize)vm + 1] = set;
}

static gboolean is_held_by_affinity(const HaCluster *cluster, guint32 vm)
{
    const HaConfig *config = cluster->view->config;
    const HaConfigVm *known = cluster->vms->pdata[vm];
    const HaGroup *group = ha_config_group_of(config, known);
    return cluster->problem->vms[vm].fixed && ha_rules_has(config, known, HA_PLACEMENT_TOGETHER) && !known->pin &&
           !(group && group->evacuation == HA_EVACUATE_NEVER) &&
           ha_plan_movable(cluster->view, known->name, NULL) == HA_BLOCK_NONE;
}

/* Is @other one of the VMs that have to end up on one host with @vm, itself included? */
static gboolean is_in_unit(const HaCluster *cluster, guint32 vm, guint32 other)
{
    const char *bond = ha_rules_bond(cluster->view->config, cluster->vms->pdata[vm]);
    return other == vm || (bond && ha_rules_bond(cluster->view->config, cluster->vms->pdata[other]) == bond);
}

/* A member that runs on a host in service stays there, and the others have to join it. */
static gboolean suits_unit(HaCluster *cluster, guint32 vm, guint32 node)
{
    const HaProblem *problem = cluster->problem;
    for (guint32 one = 0; one < problem->n_vms; one++) {
        if (!is_in_unit(cluster, vm, one) || problem->vms[one].node == node)
            continue;
        if (problem->nodes[problem->vms[one].node].takes ||
            !ha_place_allows(cluster->view, ha_cluster_vm(cluster, one), ha_cluster_node(cluster, node)) ||
            ha_rules_ban(cluster->view->config, cluster->vms->pdata[one], ha_cluster_node(cluster, node)))
            return FALSE;
    }
    return TRUE;
}

/* The first VM of each unit on @leaving stands for all of it. Returns: FALSE if there is none. */
static gboolean release_units(HaCluster *cluster, guint32 leaving)
{
    HaProblem *problem = cluster->problem;
    g_autofree gboolean *merged = g_new0(gboolean, problem->n_vms + 1);
    gboolean any = FALSE;
    for (guint32 vm = 0; vm < problem->n_vms; vm++) {
        HaSolveVm *first = &problem->vms[vm];
        if (first->node != leaving || merged[vm] || !is_held_by_affinity(cluster, vm))
            continue;
        confine_to(cluster, vm, ha_problem_add_set(problem));
        for (guint32 node = 0; node < problem->n_nodes; node++)
            if (suits_unit(cluster, vm, node))
                ha_problem_allow(problem, first->nodes, node);
        for (guint32 other = vm + 1; other < problem->n_vms; other++) {
            if (problem->vms[other].node != leaving || !is_in_unit(cluster, vm, other))
                continue;
            first->mem_mib += problem->vms[other].mem_mib;
            problem->vms[other].mem_mib = 0;
            merged[other] = TRUE;
        }
        first->fixed = FALSE;
        any = TRUE;
    }
    return any;
}

/* A drain counts more than the soft affinities of the VMs that make room for it. They keep to their hosts, since nothing
 * would move them back. Returns: FALSE if none has such an affinity. */
static gboolean release_helpers(HaCluster *cluster, guint32 leaving)
{
    const HaConfig *config = cluster->view->config;
    gboolean any = FALSE;
    for (guint32 i = 0; i < cluster->vms->len; i++) {
        const HaConfigVm *known = cluster->vms->pdata[i];
        const HaGroup *group = ha_config_group_of(config, known);
        HaSolveVm *vm = &cluster->problem->vms[i];
        gboolean together = !ha_rules_bond(config, known) && is_held_by_affinity(cluster, i);
        if (vm->node == leaving || (vm->fixed && !together))
            continue;
        gboolean apart = vm->apart != HA_SOLVE_NONE && group->affinity_strength != HA_RULE_HARD;
        vm->apart = apart ? HA_SOLVE_NONE : vm->apart;
        apart |= ha_apart_fill(cluster->problem, config, known, HA_RULE_HARD, vm);
        any |= apart || together;
        vm->fixed = FALSE;
        confine_to(cluster, i, allowed_hosts(cluster, i, TRUE));
    }
    prepare(cluster, leaving);
    return any;
}

static gboolean has_affinities(const HaConfig *config)
{
    HaPlacementIter iter = ha_placements_all(config->placements, config->groups);
    HA_EACH_PLACEMENT (rule, iter)
        if (ha_placement_relates(rule))
            return TRUE;
    return FALSE;
}

/* A unit may only need the target that a single VM has taken: then nobody else moves. @helpers: release_helpers too. */
static GPtrArray *try_released(const HaView *view, const HaLimits *limits, const HaRoomSought *sought, gboolean helpers)
{
    guint32 leaving = 0;
    g_autoptr(HaCluster) cluster = has_affinities(view->config) ? cluster_leaving(view, limits, sought->node, &leaving) : NULL;
    gboolean released = cluster && release_units(cluster, leaving);
    if (helpers)
        released = cluster && release_helpers(cluster, leaving);
    g_autoptr(GArray) none = g_array_new(FALSE, FALSE, sizeof(HaSolveMove));
    g_autoptr(GHashTable) aims = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GPtrArray) room = released ? make_room(cluster, limits, leaving, none, aims) : NULL;
    if (room && !room->len && helpers)
        return NULL;
    return room && is_in_order(view, room) && sought->helps(room, aims, helpers, sought->data) ? g_steal_pointer(&room)
                                                                                               : NULL;
}

/* ---- hosts that anti-affinity closes ---- */

/* Adds the VMs on @node that @vm is apart from. Returns: FALSE if one of them cannot be moved. */
static gboolean add_opponents(const HaCluster *cluster, guint32 vm, guint32 node, GArray *evicted)
{
    const HaProblem *problem = cluster->problem;
    for (guint32 other = 0; other < problem->n_vms; other++) {
        HaSolveMove one = {.vm = other, .from = node, .to = vm};
        if (problem->vms[other].node != node || !ha_solve_vm_opposes(&problem->vms[vm], &problem->vms[other]))
            continue;
        if (problem->vms[other].fixed)
            return FALSE;
        if (!find_evicted(evicted, other))
            g_array_append_val(evicted, one);
    }
    return TRUE;
}

/* Returns: (transfer full), may be empty: the VMs that have to leave @node for @vm and those that it is bound to. */
static GArray *clearing(const HaCluster *cluster, guint32 vm, guint32 node)
{
    const HaConfigVm *known = cluster->vms->pdata[vm];
    const char *bond = ha_rules_bond(cluster->view->config, known);
    GArray *evicted = g_array_new(FALSE, FALSE, sizeof(HaSolveMove));
    if (!cluster->problem->nodes[node].takes || ha_rules_ban(cluster->view->config, known, ha_cluster_node(cluster, node)))
        return evicted;
    for (guint32 one = 0; one < cluster->vms->len; one++)
        if ((one == vm || (bond && ha_rules_bond(cluster->view->config, cluster->vms->pdata[one]) == bond)) &&
            !add_opponents(cluster, one, node, evicted))
            return g_array_set_size(evicted, 0);
    return evicted;
}

static void add_unions(GPtrArray *all)
{
    for (guint n = all->len, i = 0; i < n; i++) {
        for (guint j = 0; j < i && all->len < CLEARINGS_MAX; j++) {
            GArray *both = g_array_copy(all->pdata[i]);
            const GArray *second = all->pdata[j];
            for (guint k = 0; k < second->len; k++)
                if (!find_evicted(both, g_array_index(second, HaSolveMove, k).vm))
                    g_array_append_val(both, g_array_index(second, HaSolveMove, k));
            g_ptr_array_add(all, both);
        }
    }
}

static gint by_length(gconstpointer a, gconstpointer b)
{
    return (gint)(*(GArray *const *)a)->len - (gint)(*(GArray *const *)b)->len;
}

/* Returns: (transfer full) the clearings of one host for one of @stuck, and then pairs of those; the smallest first. */
static GPtrArray *clearings(const HaView *view, const HaLimits *limits, const HaRoomSought *sought, gboolean helpers)
{
    const GPtrArray *stuck = sought->stuck;
    GPtrArray *all = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    guint32 leaving = 0;
    gboolean ruled = FALSE;
    for (guint i = 0; view->config->placements && i < stuck->len; i++)
        ruled |= ha_rules_hard_affinity(view->config, ha_config_find_vm(view->config, stuck->pdata[i]));
    g_autoptr(HaCluster) cluster = ruled ? cluster_leaving(view, limits, sought->node, &leaving) : NULL;
    if (!cluster || (helpers && !release_helpers(cluster, leaving)))
        return all;
    drop_soft_rules(cluster, leaving);
    for (guint32 vm = 0; vm < cluster->vms->len; vm++)
        cluster->problem->vms[vm].fixed |= ha_plan_setback(limits, ha_cluster_vm(cluster, vm)).waits;
    for (guint32 vm = 0; vm < cluster->vms->len; vm++) {
        for (guint32 to = 0; ha_strings_find(stuck, ha_cluster_vm(cluster, vm)) && to < cluster->problem->n_nodes; to++) {
            g_autoptr(GArray) evicted = clearing(cluster, vm, to);
            if (evicted->len)
                g_ptr_array_add(all, g_steal_pointer(&evicted));
        }
    }
    g_ptr_array_sort(all, by_length);
    g_ptr_array_set_size(all, (gint)MIN(all->len, CLEARINGS_MAX));
    add_unions(all);
    return all;
}

static GPtrArray *try_clearing(const HaView *view, const HaLimits *limits, const HaRoomSought *sought, const GArray *evicted,
    gboolean helpers)
{
    guint32 leaving = 0;
    g_autoptr(HaCluster) cluster = cluster_leaving(view, limits, sought->node, &leaving);
    g_autoptr(GHashTable) aims = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (cluster && helpers)
        release_helpers(cluster, leaving);
    g_autoptr(GPtrArray) room = cluster ? make_room(cluster, limits, leaving, evicted, aims) : NULL;
    return room && room->len && (!evicted->len || is_in_order(view, room)) &&
                   sought->helps(room, aims, evicted->len > 0, sought->data)
               ? g_steal_pointer(&room)
               : NULL;
}

/* @helpers: release_helpers first. */
static GPtrArray *try_clearings(const HaView *view, const HaLimits *limits, const HaRoomSought *sought, gboolean helpers)
{
    g_autoptr(GPtrArray) all = clearings(view, limits, sought, helpers);
    GPtrArray *room = NULL;
    for (guint i = 0; !room && i < all->len; i++)
        room = try_clearing(view, limits, sought, all->pdata[i], helpers);
    return room;
}

GPtrArray *ha_plan_room(const HaView *view, const HaLimits *limits, const HaRoomSought *sought)
{
    g_autoptr(GArray) none = g_array_new(FALSE, FALSE, sizeof(HaSolveMove));
    GPtrArray *room = try_clearing(view, limits, sought, none, FALSE);
    room = room ? room : try_released(view, limits, sought, FALSE);
    room = room ? room : try_clearings(view, limits, sought, FALSE);
    room = room ? room : try_released(view, limits, sought, TRUE);
    return room ? room : try_clearings(view, limits, sought, TRUE);
}
