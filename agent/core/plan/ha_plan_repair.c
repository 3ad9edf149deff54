/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_repair.h"

#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/util/ha_block_words.h"

typedef struct {
    const HaView *view;
    const HaLimits *limits;
    const HaGroup *group;
    GHashTable *tried; /* nullable */
    GArray *members;   /* HaViolationMember */
    guint forgiven;    /* as in ha_plan_setback_avoided() */
} Repair;

static const HaViolationMember *member_at(const Repair *repair, guint index)
{
    return &g_array_index(repair->members, HaViolationMember, index);
}

/* Returns: (transfer container). */
static GPtrArray *avoided_by(const Repair *repair, const char *vm)
{
    return ha_plan_setback_avoided(repair->tried, vm, repair->forgiven);
}

static gboolean avoids_any(const Repair *repair)
{
    for (guint i = 0; i < repair->members->len; i++) {
        g_autoptr(GPtrArray) avoided = avoided_by(repair, member_at(repair, i)->vm->name);
        if (avoided->len)
            return TRUE;
    }
    return FALSE;
}

static gboolean add_move(const Repair *repair, HaPlan *plan, guint index, const char *to)
{
    const HaViolationMember *member = member_at(repair, index);
    const char *vm = member->vm->name;
    guint64 mem_mib = ha_view_vm_mem_mib(repair->view, vm);
    g_autofree char *overrun = ha_plan_overrun(repair->view, repair->limits, vm, member->node, to, mem_mib);

    if (overrun || !member->vm->wanted_running || ha_plan_movable(repair->view, vm, NULL) != HA_BLOCK_NONE ||
        ha_plan_setback(repair->limits, vm).waits)
        return FALSE;
    HaPlanMove *move = ha_plan_move_new(vm, member->node);
    move->to = g_strdup(to);
    move->reason = HA_REASON_BALANCE;
    move->mem_mib = mem_mib;
    move->wave = 1;
    move->detail = ha_violation_of(repair->view->config, repair->group, repair->members, index);
    ha_plan_foresee(repair->view, repair->limits, move);
    g_ptr_array_add(plan->moves, move);
    return TRUE;
}

/* The rules themselves let a VM change hosts within a site that it has to share. */
static HaPlan *separate(const Repair *repair, guint index)
{
    const HaConfig *config = repair->view->config;
    const HaViolationMember *member = member_at(repair, index);
    g_autofree char *violation = ha_violation_of(config, repair->group, repair->members, index);
    g_autoptr(GPtrArray) excluded = avoided_by(repair, member->vm->name);
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(HaPlan) plan = ha_plan_new(NULL);

    if (violation == NULL)
        return NULL;
    for (guint i = 0; i < config->nodes->len; i++) {
        char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (ha_group_apart_by_site(repair->group) && ha_site_same(config, node, member->node))
            g_ptr_array_add(excluded, node);
    }
    ha_promises_obey(promises, repair->view);
    const char *to = ha_place_pick(repair->view, member->vm->name, promises, excluded, NULL);
    return to && add_move(repair, plan, index, to) ? g_steal_pointer(&plan) : NULL;
}

static HaPlan *gather(const Repair *repair, guint node_index)
{
    const char *to = ((const HaConfigNode *)repair->view->config->nodes->pdata[node_index])->node;
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(HaPlan) plan = ha_plan_new(NULL);

    ha_promises_obey(promises, repair->view);
    for (guint i = 0; i < repair->members->len; i++)
        ha_promises_move(promises, member_at(repair, i)->vm->name, to);
    for (guint i = 0; i < repair->members->len; i++) {
        const char *vm = member_at(repair, i)->vm->name;
        if (g_str_equal(member_at(repair, i)->node, to))
            continue;
        g_autoptr(GPtrArray) avoided = avoided_by(repair, vm);
        if (ha_place_check(repair->view, vm, to, promises, avoided, NULL) != HA_BLOCK_NONE ||
            !add_move(repair, plan, i, to))
            return NULL;
        ha_promises_add(promises, to, ha_view_vm_mem_mib(repair->view, vm));
    }
    return g_steal_pointer(&plan);
}

/* A VM that goes to its home host costs nothing: another one there would keep it from returning. */
static guint64 cost_mib(const HaConfig *config, const HaPlan *plan)
{
    guint64 sum = 0;

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        sum += g_strcmp0(ha_config_find_vm(config, move->vm)->home, move->to) == 0 ? 0 : move->mem_mib;
    }
    return sum;
}

static HaPlan *cheapest(const Repair *repair)
{
    gboolean apart = repair->group->affinity == HA_AFFINITY_APART;
    HaPlan *best = NULL;

    for (guint i = 0; i < (apart ? repair->members->len : repair->view->config->nodes->len); i++) {
        g_autoptr(HaPlan) plan = apart ? separate(repair, i) : gather(repair, i);
        if (plan == NULL || (best && cost_mib(repair->view->config, best) <= cost_mib(repair->view->config, plan)))
            continue;
        ha_plan_free(best);
        best = g_steal_pointer(&plan);
    }
    return best;
}

HaPlan *ha_plan_repair(const HaView *view, const HaLimits *limits, const HaGroup *group, GHashTable *tried)
{
    g_autofree char *violation = ha_violation(view, group);

    if (violation == NULL)
        return NULL;
    g_autoptr(GArray) members = ha_violation_members(view, group);
    for (Repair repair = {view, limits, group, tried, members, 0};; repair.forgiven++) {
        HaPlan *plan = cheapest(&repair);
        if (plan || !avoids_any(&repair))
            return plan;
    }
}

/* ---- what prevents a repair ---- */

/* Would the rule hold for the member at @index on @node, as far as that member can bring that about? */
static gboolean restores(
    const HaConfig *config, const HaGroup *group, const GArray *members, guint index, const char *node)
{
    gboolean meets = FALSE;

    for (guint i = 0; i < members->len; i++) {
        const char *at = g_array_index(members, HaViolationMember, i).node;
        meets |= ha_group_apart_by_site(group) ? ha_site_same(config, at, node) : g_str_equal(at, node);
    }
    return group->affinity == HA_AFFINITY_APART
               ? !meets
               : !g_str_equal(g_array_index(members, HaViolationMember, index).node, node);
}

char *ha_plan_repair_obstacle(
    const HaView *view, const HaGroup *group, const GArray *members, guint index, char **ret_remedy)
{
    const char *vm = g_array_index(members, HaViolationMember, index).vm->name;
    g_autofree char *violation = ha_violation_of(view->config, group, members, index);
    g_autoptr(HaPromises) promises = ha_promises_new();

    for (guint i = 0; violation && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        g_autofree char *detail = NULL;
        if (!ha_place_in_service(view, node) || !restores(view->config, group, members, index, node->node))
            continue;
        HaBlock block = ha_plan_movable(view, vm, &detail);
        if (block == HA_BLOCK_NONE) {
            block = ha_place_check(view, vm, node->node, promises, NULL, &detail);
            if (block != HA_BLOCK_NODE_BANNED)
                continue;
        }
        char *text = ha_block_words(block, detail, vm, node->node, ret_remedy);
        ha_block_words_without_restart(*ret_remedy);
        return text;
    }
    return NULL;
}
