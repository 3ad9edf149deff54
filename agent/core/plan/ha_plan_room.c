/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_room.h"

#include "agent/core/plan/ha_balance_plan.h"

#define EFFORT 20000u /* it is asked at every step of a drain that is stuck */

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

static guint32 allowed_hosts(HaCluster *cluster, guint32 vm)
{
    guint32 set = ha_problem_add_set(cluster->problem);
    for (guint32 node = 0; node < cluster->problem->n_nodes; node++)
        if (ha_place_allows(cluster->view, ha_cluster_vm(cluster, vm), ha_cluster_node(cluster, node)))
            ha_problem_allow(cluster->problem, set, node);
    return set;
}

/* The engine keeps soft rules as if they were hard. Returns: FALSE if no VM on @node has one. */
static gboolean drop_soft_rules(HaCluster *cluster, guint32 node)
{
    gboolean any = FALSE;
    for (guint32 i = 0; i < cluster->vms->len; i++) {
        HaSolveVm *vm = &cluster->problem->vms[i];
        const HaGroup *group = ha_config_group_of(cluster->view->config, cluster->vms->pdata[i]);
        if (vm->node != node || vm->fixed || !group)
            continue;
        gboolean apart = vm->apart != HA_SOLVE_NONE && group->affinity_strength != HA_RULE_HARD;
        gboolean only_on = group->only_on->len && group->only_on_strength != HA_RULE_HARD;
        if (apart)
            vm->apart = HA_SOLVE_NONE;
        if (only_on)
            vm->nodes = allowed_hosts(cluster, i);
        any |= apart || only_on;
    }
    return any;
}

static HaPlanMove *helper(const HaCluster *cluster, const HaLimits *limits, const HaSolveMove *move, guint32 leaving)
{
    const HaSolveVm *vm = &cluster->problem->vms[move->vm];
    HaPlanMove *made = ha_plan_move_new(ha_cluster_vm(cluster, move->vm), ha_cluster_node(cluster, move->from));
    made->to = g_strdup(ha_cluster_node(cluster, move->to));
    made->reason = HA_REASON_BALANCE;
    made->mem_mib = vm->mem_mib;
    made->detail = g_strdup_printf("frees %" G_GUINT64_FORMAT " MiB on %s for the VMs being drained from %s", vm->mem_mib,
        made->from, ha_cluster_node(cluster, leaving));
    ha_plan_foresee(cluster->view, limits, made);
    return made;
}

GPtrArray *ha_plan_room(const HaView *view, const HaLimits *limits, const char *node, GHashTable *ret_aims)
{
    g_autoptr(HaCluster) cluster = ha_cluster_new(view, limits, HA_CLUSTER_STATIC);
    guint32 leaving = ha_cluster_find_node(cluster, node);
    if (leaving == HA_SOLVE_NONE)
        return NULL;
    prepare(cluster, leaving);
    g_autoptr(HaSolution) solution = solve(cluster);
    if (!solution->reached && drop_soft_rules(cluster, leaving)) {
        ha_solution_free(solution);
        solution = ha_solve_level(cluster->problem, 0, EFFORT);
    }
    if (!solution->reached)
        return NULL;
    GPtrArray *room = g_ptr_array_new_with_free_func((GDestroyNotify)ha_plan_move_free);
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        if (cluster->problem->vms[move->vm].node == leaving) { /* the last of its moves counts */
            g_hash_table_insert(
                ret_aims, g_strdup(ha_cluster_vm(cluster, move->vm)), g_strdup(ha_cluster_node(cluster, move->to)));
            continue;
        }
        HaPlanMove *made = helper(cluster, limits, move, leaving);
        made->wave = room->len + 1;
        g_ptr_array_add(room, made);
    }
    if (room->len)
        return room;
    g_ptr_array_unref(room);
    return NULL;
}
