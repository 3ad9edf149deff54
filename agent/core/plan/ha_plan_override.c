/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_override.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/util/ha_sorted.h"

#define FAILURES_MIN 2u /* one failure may be an accident; after the third the VM may be restarted */

typedef struct {
    const HaLimits *limits;
    GHashTable *tried; /* nullable */
} Failures;

static gboolean is_ruled(const HaView *view, const char *vm)
{
    return ha_rules_hard_affinity(view->config, ha_config_find_vm(view->config, vm));
}

/* ---- who is exempt ---- */

static gboolean lacks_target(const HaPlanMove *move)
{
    return move->block == HA_BLOCK_NO_TARGET || move->block == HA_BLOCK_TOGETHER;
}

/* It could migrate live, but not to the hosts that the rule leaves. */
static gboolean restarts_instead(const HaView *view, const HaPlanMove *move)
{
    return move->block == HA_BLOCK_NONE && move->mode == HA_MOVE_RESTART &&
           ha_plan_movable(view, move->vm, NULL) == HA_BLOCK_NONE;
}

/* The planner returns to a target that has failed only if there is no other. */
static gboolean fails_again(const Failures *failures, const HaPlanMove *move)
{
    const GPtrArray *tried = failures->tried ? g_hash_table_lookup(failures->tried, move->vm) : NULL;

    return move->to && tried && ha_strings_find(tried, move->to) &&
           ha_plan_setback(failures->limits, move->vm).failures >= FAILURES_MIN;
}

static void exempt_group(HaSuppose *suppose, const HaView *view, const HaPlan *plan, const char *group)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        const char *vm = ((const HaPlanMove *)plan->moves->pdata[i])->vm;
        if (ha_plan_bound(view, vm) == group)
            ha_suppose_exempt(suppose, vm);
    }
}

/* Returns: (transfer full); NULL if no VM is exempt. */
static HaSuppose *suppose_exempt(
    const HaView *view, const Failures *failures, const HaPlan *strict, const HaPermit *permit)
{
    HaSuppose *suppose = NULL;

    for (guint i = 0; i < strict->moves->len; i++) {
        const HaPlanMove *move = strict->moves->pdata[i];
        const char *group = ha_rules_bond(view->config, ha_config_find_vm(view->config, move->vm));
        if (!is_ruled(view, move->vm) ||
            !(lacks_target(move) || restarts_instead(view, move) || fails_again(failures, move)) ||
            ha_override_asked(view->config, move->from, permit) == HA_OVERRIDE_NONE)
            continue;
        suppose = suppose ? suppose : ha_suppose_new(view);
        if (group)
            exempt_group(suppose, view, strict, group);
        else
            ha_suppose_exempt(suppose, move->vm);
    }
    return suppose;
}

/* ---- which plan ---- */

static const HaPlanMove *find_move(const HaPlan *plan, const char *vm)
{
    for (guint i = 0; i < plan->moves->len; i++)
        if (g_str_equal(((const HaPlanMove *)plan->moves->pdata[i])->vm, vm))
            return plan->moves->pdata[i];
    return NULL;
}

static guint n_restarts(const HaPlan *plan)
{
    guint n = 0;

    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        n += move->block == HA_BLOCK_NONE && move->mode == HA_MOVE_RESTART;
    }
    return n;
}

/* Does @relaxed have a new target for an exempt VM whose targets in @strict have failed? */
static gboolean avoids_failure(const Failures *failures, const HaPlan *relaxed, const HaPlan *strict)
{
    for (guint i = 0; i < strict->moves->len; i++) {
        const HaPlanMove *move = strict->moves->pdata[i];
        const HaPlanMove *then = fails_again(failures, move) ? find_move(relaxed, move->vm) : NULL;
        if (then && then->exempt && then->to && !fails_again(failures, then))
            return TRUE;
    }
    return FALSE;
}

/* Does @relaxed give an exempt VM the room that @strict keeps for a VM whose migrations fail? */
static gboolean passes_failure(const Failures *failures, const HaPlan *relaxed, const HaPlan *strict)
{
    gboolean passed = FALSE, gained = FALSE;

    for (guint i = 0; i < strict->moves->len; i++) {
        const HaPlanMove *move = strict->moves->pdata[i], *then = find_move(relaxed, move->vm);
        passed |= then && fails_again(failures, move) && lacks_target(then);
        gained |= then && lacks_target(move) && then->exempt && then->block == HA_BLOCK_NONE &&
                  ha_plan_setback(failures->limits, move->vm).failures == 0;
    }
    return passed && gained;
}

static gboolean moves_exempt(const HaPlan *plan)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (move->exempt && move->block == HA_BLOCK_NONE)
            return TRUE;
    }
    return FALSE;
}

/* Where the exemption changes nothing, the second plan names the real obstacles instead of the rule. */
static gboolean is_preferred(const Failures *failures, const HaPlan *relaxed, const HaPlan *strict)
{
    if (relaxed->n_blocked != strict->n_blocked)
        return relaxed->n_blocked < strict->n_blocked;
    return n_restarts(relaxed) < n_restarts(strict) || !moves_exempt(relaxed) ||
           (n_restarts(relaxed) == n_restarts(strict) &&
               (avoids_failure(failures, relaxed, strict) || passes_failure(failures, relaxed, strict)));
}

/* ---- what the plan says ---- */

/* @failed: a placement keeps the rule, but the migrations to it have failed. */
static void say_override(const HaPlacement *overridden, HaPlanMove *move, HaOverride override, gboolean failed)
{
    g_autofree char *rule = ha_placement_title(overridden);
    g_autofree char *cause = ha_override_cause(override, move->from), *choice = move->detail;

    move->detail = g_strdup_printf("overrides %s, because %s and %s; %s", rule,
        failed ? "the migrations that keep it have failed" : "no placement keeps it", cause, choice);
}

/* Returns: (transfer full) the rules, with the VMs where they are after @plan. */
static HaRules *rules_after(const HaView *view, const HaPlan *plan)
{
    HaRules *rules = ha_rules_of(view->config);

    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!ha_rules_hard_affinity(view->config, vm))
            continue;
        const HaPlanMove *move = find_move(plan, vm->name);
        ha_rules_put(rules, vm->name, vm->group, ha_promises_expected_on(view, vm, ha_view_where(view, vm->name)));
        if (move && move->to)
            ha_rules_put(rules, vm->name, vm->group, move->to);
    }
    return rules;
}

/* An exempt VM may keep its rule after all. */
static void say_overrides(const HaView *view, HaPlan *plan, const HaPlan *strict, const HaPermit *permit)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        HaOverride override =
            move->exempt && move->to ? ha_override_asked(view->config, move->from, permit) : HA_OVERRIDE_NONE;
        if (override == HA_OVERRIDE_NONE)
            continue;
        HaPlacement rule;
        g_autoptr(HaRules) rules = rules_after(view, plan);
        const HaPlanMove *kept = plan == strict ? NULL : find_move(strict, move->vm);
        if (ha_rules_violated(rules, move->vm, ha_config_find_vm(view->config, move->vm)->group, move->to, &rule))
            say_override(&rule, move, override, kept && kept->to && kept->mode == move->mode);
    }
}

static void offer_suspension(
    const HaView *view, const GPtrArray *nodes, const HaPermit *permit, HaPlan *plan, const HaPlan *suspended)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        const HaPlanMove *then = lacks_target(move) ? find_move(suspended, move->vm) : NULL;
        if (!then || !then->exempt || then->block != HA_BLOCK_NONE)
            continue;
        move->suspendable = TRUE;
        g_free(move->remedy);
        move->remedy = ha_override_remedy(view->config, nodes, permit);
    }
}

/* ---- the whole ---- */

static gboolean overrides_all(const HaView *view, const GPtrArray *nodes, const HaPermit *permit)
{
    for (guint i = 0; i < nodes->len; i++)
        if (ha_override_asked(view->config, nodes->pdata[i], permit) == HA_OVERRIDE_NONE)
            return FALSE;
    return TRUE;
}

HaPlan *ha_plan_override(const HaView *view, const HaLimits *limits, const GPtrArray *nodes, const HaPermit *permit,
    GHashTable *tried, HaPlanEmpty plan_empty, gconstpointer data)
{
    static const HaPermit suspension = {.suspends_rules = TRUE};
    Failures failures = {limits, tried};
    g_autoptr(HaPlan) strict = plan_empty(view, nodes, data);
    g_autoptr(HaSuppose) allowed = suppose_exempt(view, &failures, strict, permit);
    g_autoptr(HaPlan) relaxed = allowed ? plan_empty(ha_suppose_view(allowed), nodes, data) : NULL;
    HaPlan **chosen = relaxed && is_preferred(&failures, relaxed, strict) ? &relaxed : &strict;

    say_overrides(view, *chosen, strict, permit);
    gboolean offers = (*chosen)->n_blocked && view->config && !overrides_all(view, nodes, permit);
    g_autoptr(HaSuppose) offered = offers ? suppose_exempt(view, &failures, strict, &suspension) : NULL;
    g_autoptr(HaPlan) suspended = offered ? plan_empty(ha_suppose_view(offered), nodes, data) : NULL;
    if (suspended && suspended->n_blocked < (*chosen)->n_blocked)
        offer_suspension(view, nodes, permit, *chosen, suspended);
    return g_steal_pointer(chosen);
}

void ha_plan_override_part(const HaView *view, HaPlanMove *move, HaOverride override)
{
    HaPlacement rule;

    move->exempt = TRUE;
    if (ha_rules_binding(view->config, ha_config_find_vm(view->config, move->vm), &rule))
        say_override(&rule, move, override, FALSE);
}

/* ---- one VM, for displays ---- */

static gboolean has_exempt_target(const HaView *view, const char *vm)
{
    g_autoptr(HaPromises) promises = ha_promises_new();

    ha_promises_obey(promises, view);
    ha_promises_exempt(promises, vm);
    return ha_place_any(view, vm, promises);
}

/* VMs that have to stay together with @vm, and run beside it, leave with it. */
static HaBlock strict_block(const HaView *view, const char *vm, const char *node)
{
    const char *group = ha_plan_bound(view, vm);
    gboolean copies = group && ha_node_wish(ha_config_find_node(view->config, node))->copies;
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(GPtrArray) followers = g_ptr_array_new();
    guint64 followers_mib = 0;

    ha_promises_obey(promises, view);
    for (guint i = 0; group && i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        if (g_str_equal(other->name, vm) || ha_rules_bond(view->config, other) != group || ha_config_vm_to(other) ||
            !ha_view_is_on(view, other, node))
            continue;
        if (ha_plan_movable_with(view, other->name, copies, NULL) != HA_BLOCK_NONE ||
            ha_config_group_of(view->config, other)->evacuation == HA_EVACUATE_NEVER)
            return HA_BLOCK_TOGETHER;
        g_ptr_array_add(followers, other->name);
        followers_mib += ha_view_vm_mem_mib(view, other->name);
        ha_promises_move(promises, other->name, NULL);
    }
    ha_promises_demand(promises, followers_mib);
    if (!ha_place_any(view, vm, promises))
        return HA_BLOCK_NO_TARGET;
    ha_promises_move(promises, vm, NULL);
    ha_promises_lead(promises, followers);
    return !followers->len || ha_place_pick(view, vm, promises, NULL, NULL) ? HA_BLOCK_NONE : HA_BLOCK_TOGETHER;
}

HaBlock ha_plan_override_block(const HaView *view, const char *vm, const char *node)
{
    if (ha_override_of(view->config, node) == HA_OVERRIDE_NONE)
        return strict_block(view, vm, node);
    return has_exempt_target(view, vm) ? HA_BLOCK_NONE : HA_BLOCK_NO_TARGET;
}

char *ha_plan_override_way_out(const HaView *view, const char *vm)
{
    const char *here = is_ruled(view, vm) ? ha_view_where(view, vm).node : NULL;
    const HaConfigNode *node = here ? ha_config_find_node(view->config, here) : NULL;

    if (!node || ha_node_wish(node)->kind != HA_WISH_DRAIN || !has_exempt_target(view, vm) ||
        ha_plan_override_block(view, vm, here) == HA_BLOCK_NONE)
        return NULL;
    HaPermit permit = ha_wish_permit(ha_node_wish(node));
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, node->node);
    return ha_override_remedy(view->config, nodes, &permit);
}
