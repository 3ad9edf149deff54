/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_repair.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/util/ha_block_words.h"

typedef struct {
    const HaView *view;
    const HaLimits *limits;
    const HaPlacement *rule;
    GHashTable *tried;     /* nullable */
    GArray *members;       /* HaViolationMember */
    guint forgiven;        /* as in ha_plan_setback_avoided() */
    const HaPlan *earlier; /* nullable: moves that count as done, also in @members */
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

/* Is @vm one of the rule's, or bound to one? */
static gboolean may_move(const Repair *repair, const HaConfigVm *vm)
{
    const char *bond = ha_rules_bond(repair->view->config, vm);

    for (guint i = 0; i < repair->members->len; i++)
        if (member_at(repair, i)->vm == vm ||
            (bond && ha_rules_bond(repair->view->config, member_at(repair, i)->vm) == bond))
            return TRUE;
    return FALSE;
}

static gboolean avoids_any(const Repair *repair)
{
    const GPtrArray *vms = repair->view->config->vms;

    for (guint i = 0; i < vms->len; i++) {
        g_autoptr(GPtrArray) avoided = avoided_by(repair, ((const HaConfigVm *)vms->pdata[i])->name);
        if (avoided->len && may_move(repair, vms->pdata[i]))
            return TRUE;
    }
    return FALSE;
}

static HaPromises *promises_of(const Repair *repair)
{
    HaPromises *promises = ha_promises_new();

    ha_promises_obey(promises, repair->view);
    for (guint i = 0; repair->earlier && i < repair->earlier->moves->len; i++) {
        const HaPlanMove *move = repair->earlier->moves->pdata[i];
        ha_promises_add(promises, move->to, move->mem_mib);
        ha_promises_take(promises, move->from, move->mem_mib);
        ha_promises_move(promises, move->vm, move->to);
    }
    return promises;
}

static gboolean add_move(
    const Repair *repair, HaPlan *plan, const HaViolationMember *member, const char *to, const char *violation)
{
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
    move->detail = g_strdup(violation);
    ha_plan_foresee(repair->view, repair->limits, move);
    g_ptr_array_add(plan->moves, move);
    return TRUE;
}

/* Brings @unit (HaViolationMember) onto one host. @violation: NULL if that is what the rule asks for. */
static HaPlan *gather(const Repair *repair, const GArray *unit, const char *to, const char *violation)
{
    g_autoptr(HaPromises) promises = promises_of(repair);
    g_autoptr(HaPlan) plan = ha_plan_new(NULL);

    for (guint i = 0; i < unit->len; i++)
        ha_promises_move(promises, g_array_index(unit, HaViolationMember, i).vm->name, to);
    for (guint i = 0; i < unit->len; i++) {
        const HaViolationMember *member = &g_array_index(unit, HaViolationMember, i);
        const char *vm = member->vm->name;
        if (g_str_equal(member->node, to))
            continue;
        g_autoptr(GPtrArray) avoided = avoided_by(repair, vm);
        g_autofree char *own = violation ? NULL : ha_violation_of(repair->view->config, repair->rule, unit, i);
        if (ha_place_check(repair->view, vm, to, promises, avoided, NULL) != HA_BLOCK_NONE ||
            !add_move(repair, plan, member, to, violation ? violation : own))
            return NULL;
        ha_promises_add(promises, to, ha_view_vm_mem_mib(repair->view, vm));
    }
    return plan->moves->len ? g_steal_pointer(&plan) : NULL;
}

/* The rules themselves let a VM change hosts within a site that it has to share. */
static gboolean is_no_way_out(const Repair *repair, const char *from, const char *to)
{
    return ha_placement_by_site(repair->rule) ? ha_site_same(repair->view->config, from, to) : g_str_equal(from, to);
}

/* With the VMs that it has to stay together with, to the host with the most free memory. */
static HaPlan *separate_unit(const Repair *repair, const HaPlacement *bond, const char *from, const char *violation)
{
    const HaConfig *config = repair->view->config;
    g_autoptr(GArray) unit = ha_violation_members(repair->view, bond);
    HaPlan *best = NULL;
    gint64 best_mib = G_MININT64;

    for (guint i = 0; i < config->nodes->len; i++) {
        const char *to = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        guint64 capacity_mib = 0, used_mib = 0;
        ha_view_node_mem(repair->view, to, &capacity_mib, &used_mib);
        gint64 free_mib = (gint64)capacity_mib - (gint64)used_mib;
        HaPlan *plan =
            free_mib <= best_mib || is_no_way_out(repair, from, to) ? NULL : gather(repair, unit, to, violation);
        if (plan) {
            ha_plan_free(best);
            best = plan;
            best_mib = free_mib;
        }
    }
    return best;
}

static HaPlan *separate(const Repair *repair, guint index)
{
    const HaConfig *config = repair->view->config;
    const HaViolationMember *member = member_at(repair, index);
    g_autofree char *violation = ha_violation_of(config, repair->rule, repair->members, index);
    HaPlacement bond;

    if (violation == NULL)
        return NULL;
    if (ha_rules_binding(config, member->vm, &bond))
        return separate_unit(repair, &bond, member->node, violation);
    g_autoptr(GPtrArray) excluded = avoided_by(repair, member->vm->name);
    g_autoptr(HaPromises) promises = promises_of(repair);
    g_autoptr(HaPlan) plan = ha_plan_new(NULL);
    for (guint i = 0; i < config->nodes->len; i++) {
        char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (is_no_way_out(repair, member->node, node))
            g_ptr_array_add(excluded, node);
    }
    const char *to = ha_place_pick(repair->view, member->vm->name, promises, excluded, NULL);
    return to && add_move(repair, plan, member, to, violation) ? g_steal_pointer(&plan) : NULL;
}

/* A VM that goes to its home host costs nothing: another one there would keep it from returning. */
static guint64 cost_mib(const HaConfig *config, const HaPlan *plan)
{
    guint64 sum = 0;

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        sum += g_strcmp0(ha_config_find_vm(config, move->vm)->home, move->to) == 0
                   ? 0
                   : move->mem_mib + move->huge_pages_mib;
    }
    return sum;
}

/* All VMs that violate a rule about hosts have to move, so there the first that can will do. */
static HaPlan *cheapest(const Repair *repair)
{
    const HaConfig *config = repair->view->config;
    gboolean together = repair->rule->kind == HA_PLACEMENT_TOGETHER;
    HaPlan *best = NULL;

    for (guint i = 0; i < (together ? config->nodes->len : repair->members->len); i++) {
        g_autoptr(HaPlan) plan =
            together ? gather(repair, repair->members, ((const HaConfigNode *)config->nodes->pdata[i])->node, NULL)
                     : separate(repair, i);
        if (plan == NULL || (best && cost_mib(config, best) <= cost_mib(config, plan)))
            continue;
        ha_plan_free(best);
        best = g_steal_pointer(&plan);
        if (!ha_placement_relates(repair->rule))
            break;
    }
    return best;
}

HaPlan *ha_plan_repair(const HaView *view, const HaLimits *limits, const HaPlacement *rule, GHashTable *tried)
{
    g_autoptr(GArray) members = ha_violation_members(view, rule);
    g_autofree char *violation = ha_violation_first(view->config, rule, members);

    if (violation == NULL)
        return NULL;
    for (Repair repair = {view, limits, rule, tried, members};; repair.forgiven++) {
        HaPlan *plan = cheapest(&repair);
        if (plan || !avoids_any(&repair))
            return plan;
    }
}

static void take_step(const Repair *repair, HaPlan *all, HaPlan *step)
{
    while (step->moves->len) {
        HaPlanMove *move = g_ptr_array_steal_index(step->moves, 0);
        g_ptr_array_add(all->moves, move);
        for (guint i = 0; i < repair->members->len; i++)
            if (g_str_equal(member_at(repair, i)->vm->name, move->vm))
                g_array_index(repair->members, HaViolationMember, i).node = move->to;
    }
}

HaPlan *ha_plan_repair_all(const HaView *view, const HaLimits *limits, const HaPlacement *rule, char **ret_left)
{
    g_autoptr(GArray) members = ha_violation_running(view, rule);
    HaPlan *all = ha_plan_new(NULL);
    const Repair repair = {view, limits, rule, NULL, members, 0, all};

    for (guint i = 0;; i++) {
        g_autofree char *violation = ha_violation_first(view->config, rule, members);
        g_autoptr(HaPlan) step = violation && i < members->len ? cheapest(&repair) : NULL;
        if (!step) {
            *ret_left = g_steal_pointer(&violation);
            return all;
        }
        take_step(&repair, all, step);
    }
}

/* ---- what prevents a repair ---- */

/* Would the rule hold for the member at @index on @node, as far as that member can bring that about? */
static gboolean restores(
    const HaConfig *config, const HaPlacement *rule, const GArray *members, guint index, const char *node)
{
    g_autoptr(GArray) moved = g_array_copy((GArray *)members);

    if (rule->kind == HA_PLACEMENT_TOGETHER)
        return !g_str_equal(g_array_index(members, HaViolationMember, index).node, node);
    g_array_index(moved, HaViolationMember, index).node = node;
    g_autofree char *violation = ha_violation_of(config, rule, moved, index);
    return violation == NULL;
}

char *ha_plan_repair_obstacle(
    const HaView *view, const HaPlacement *rule, const GArray *members, guint index, char **ret_remedy)
{
    const char *vm = g_array_index(members, HaViolationMember, index).vm->name;
    g_autofree char *violation = ha_violation_of(view->config, rule, members, index);
    g_autoptr(HaPromises) promises = ha_promises_new();

    for (guint i = 0; violation && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        g_autofree char *detail = NULL;
        if (!ha_place_in_service(view, node) || !restores(view->config, rule, members, index, node->node))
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
