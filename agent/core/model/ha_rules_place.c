/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which nodes the placement rules leave for a VM, while a plan is made. */
#include "agent/core/model/ha_rules.h"

#include <string.h>

#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    char *vm;
    char *group;
    char *node;
    char *leaves; /* nullable: it is there still, and may stay */
    char *origin; /* nullable: where it was put first */
    gboolean exempt;
} Spot;

struct HaRules {
    const GPtrArray *groups;        /* borrowed */
    const HaPlacements *placements; /* borrowed, nullable */
    const HaConfig *config;         /* borrowed, nullable: no host has a site */
    gboolean by_host;               /* anti-affinity by site counts as by host */
    GPtrArray *spots;               /* Spot*, ascending vm: the VMs that have an affinity or anti-affinity */
    GHashTable *lots;               /* lot_key() -> GPtrArray of those of one rule, ascending vm */
};

static void spot_free(Spot *spot)
{
    g_free(spot->vm);
    g_free(spot->group);
    g_free(spot->node);
    g_free(spot->leaves);
    g_free(spot->origin);
    g_free(spot);
}

HaRules *ha_rules_new(const GPtrArray *groups)
{
    HaRules *rules = g_new0(HaRules, 1);
    rules->groups = groups;
    rules->spots = g_ptr_array_new_with_free_func((GDestroyNotify)spot_free);
    rules->lots = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    return rules;
}

HaRules *ha_rules_of(const HaConfig *config)
{
    HaRules *rules = ha_rules_new(config->groups);
    rules->placements = config->placements;
    rules->config = config;
    return rules;
}

void ha_rules_apart_by_host(HaRules *rules)
{
    rules->by_host = TRUE;
}

void ha_rules_free(HaRules *rules)
{
    if (!rules)
        return;
    g_hash_table_unref(rules->lots);
    g_ptr_array_unref(rules->spots);
    g_free(rules);
}

static HaPlacementIter rules_for(const HaRules *rules, const char *vm, const char *group)
{
    return ha_placements_of_vm(rules->placements, ha_sorted_find(rules->groups, group), vm);
}

/* ---- where the VMs are ---- */

static gconstpointer lot_key(const HaRules *rules, const HaPlacement *rule, const char *vm)
{
    const HaPlacedVm *placed = ha_placement_binds(rule) ? ha_placements_vm(rules->placements, vm) : NULL;
    return placed && placed->bond ? placed->bond : rule->name;
}

/* Returns: NULL if no rule relates @vm to others. */
static Spot *add_spot(HaRules *rules, const char *vm, const char *group, const char *node)
{
    Spot *spot = NULL;
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter) {
        if (!ha_placement_relates(rule))
            continue;
        if (!spot) {
            spot = g_new0(Spot, 1);
            *spot = (Spot){g_strdup(vm), g_strdup(group), .origin = g_strdup(node)};
            ha_sorted_put(rules->spots, spot);
        }
        gconstpointer key = lot_key(rules, rule, vm);
        if (!g_hash_table_contains(rules->lots, key))
            g_hash_table_insert(rules->lots, (gpointer)key, g_ptr_array_new());
        ha_sorted_put(g_hash_table_lookup(rules->lots, key), spot);
    }
    return spot;
}

void ha_rules_put(HaRules *rules, const char *vm, const char *group, const char *node)
{
    Spot *spot = ha_sorted_find(rules->spots, vm);
    spot = spot ? spot : add_spot(rules, vm, group, node);
    if (!spot)
        return;
    g_free(spot->node);
    spot->node = g_strdup(node);
    g_clear_pointer(&spot->leaves, g_free);
}

void ha_rules_exempt(HaRules *rules, const char *vm)
{
    Spot *spot = ha_sorted_find(rules->spots, vm);
    if (spot)
        spot->exempt = TRUE;
}

static gboolean is_exempt(const HaRules *rules, const char *vm)
{
    const Spot *spot = ha_sorted_find(rules->spots, vm);
    return spot && spot->exempt;
}

void ha_rules_leaving(HaRules *rules, const char *vm, const char *node)
{
    Spot *spot = ha_sorted_find(rules->spots, vm);
    if (!spot)
        return;
    g_free(spot->leaves);
    spot->leaves = g_strdup(node);
}

/* ---- one affinity or anti-affinity ---- */

/* The other VMs that one rule relates a VM to, seen from one node. Each is the first of its kind, and nullable. */
typedef struct {
    const Spot *occupant;  /* on the node, or it may stay there */
    const Spot *elsewhere; /* on another node */
    const Spot *in_site;   /* in the node's site, or it may stay there; only for a rule by site */
    guint n_beside, n_in_site;
} Company;

static gboolean in_site_of(const HaRules *rules, const char *at, const char *node)
{
    return at && (rules->by_host || ha_site_same(rules->config, at, node));
}

static Company company_of(
    const HaRules *rules, const HaPlacement *rule, const char *vm, const char *group, const char *node)
{
    Company company = {0};
    const GPtrArray *lot = g_hash_table_lookup(rules->lots, lot_key(rules, rule, vm));
    gint side = ha_placement_side(rule, vm, group);
    for (guint i = lot ? lot->len : 0; i-- > 0;) {
        const Spot *spot = lot->pdata[i];
        if (strcmp(spot->vm, vm) == 0 ||
            !ha_placement_pairs(rule, side, ha_placement_side(rule, spot->vm, spot->group)))
            continue;
        gboolean beside = g_strcmp0(spot->node, node) == 0;
        company.n_beside += beside;
        if (beside || g_strcmp0(spot->leaves, node) == 0)
            company.occupant = spot;
        if (spot->node && !beside)
            company.elsewhere = spot;
        if (ha_placement_by_site(rule) &&
            (in_site_of(rules, spot->node, node) || in_site_of(rules, spot->leaves, node))) {
            company.in_site = spot;
            company.n_in_site++;
        }
    }
    return company;
}

/* VMs share a site after another site was lost. They may still change hosts there, which makes nothing worse.
 * Returns: (transfer full) what a hard @rule asks for, NULL when it does not forbid @node. */
static char *forbidding(
    const HaRules *rules, const HaPlacement *rule, const char *vm, const char *group, const char *node)
{
    if (!ha_placement_relates(rule) || rule->strength != HA_RULE_HARD || is_exempt(rules, vm))
        return NULL;
    Company company = company_of(rules, rule, vm, group, node);
    const Spot *own = ha_sorted_find(rules->spots, vm), *other = company.elsewhere;
    if (rule->kind == HA_PLACEMENT_TOGETHER)
        return other ? g_strdup_printf("together with %s on %s", other->vm, other->node) : NULL;
    if (company.occupant)
        return g_strdup_printf("apart from %s", company.occupant->vm);
    if (!company.in_site || (own && in_site_of(rules, own->origin, node)))
        return NULL;
    g_autofree char *site = ha_site_text(ha_site_of(rules->config, node));
    return g_strdup_printf("apart from %s, which is in %s", company.in_site->vm, site);
}

/* How badly a VM in @company would violate the rule. */
static guint n_violations(const HaPlacement *rule, const Company *company)
{
    if (rule->kind == HA_PLACEMENT_APART)
        return company->n_beside + company->n_in_site;
    return !company->n_beside && company->elsewhere;
}

/* ---- all rules of a VM ---- */

static gboolean rejects(const HaRules *rules, const HaPlacement *rule, const char *node)
{
    return !ha_placement_relates(rule) && !ha_placement_accepts(rule, node, ha_site_of(rules->config, node));
}

/* @demand: (transfer full). Returns: TRUE. */
static gboolean name_rule(const HaPlacement *rule, char *demand, char **ret_detail)
{
    g_autofree char *owner = ret_detail ? ha_placement_owner(rule) : NULL;
    if (ret_detail)
        *ret_detail = g_strdup_printf("%s: %s", owner, demand);
    g_free(demand);
    return TRUE;
}

gboolean ha_rules_exclude(const HaRules *rules, const char *vm, const char *group, const char *node, char **ret_detail)
{
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter)
        if (rule->strength == HA_RULE_HARD && rule->kind != HA_PLACEMENT_PREFER && rejects(rules, rule, node))
            return name_rule(rule, ha_placement_demand(rule), ret_detail);
    return FALSE;
}

gboolean ha_rules_forbid(const HaRules *rules, const char *vm, const char *group, const char *node, char **ret_detail)
{
    if (ha_rules_exclude(rules, vm, group, node, ret_detail))
        return TRUE;
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter) {
        char *demand = forbidding(rules, rule, vm, group, node);
        if (demand)
            return name_rule(rule, demand, ret_detail);
    }
    return FALSE;
}

gboolean ha_rules_violated(
    const HaRules *rules, const char *vm, const char *group, const char *node, HaPlacement *ret_rule)
{
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *demand = forbidding(rules, rule, vm, group, node);
        if (demand) {
            *ret_rule = *rule;
            return TRUE;
        }
    }
    return FALSE;
}

static char *soft_violation(
    const HaRules *rules, const HaPlacement *rule, const char *vm, const char *group, const char *node)
{
    if (!ha_placement_relates(rule))
        return rule->kind != HA_PLACEMENT_PREFER && rejects(rules, rule, node) ? ha_placement_demand(rule) : NULL;
    Company company = company_of(rules, rule, vm, group, node);
    if (!n_violations(rule, &company))
        return NULL;
    if (rule->kind == HA_PLACEMENT_TOGETHER)
        return g_strdup_printf("together with %s on %s", company.elsewhere->vm, company.elsewhere->node);
    return g_strdup_printf("apart from %s", (company.n_beside ? company.occupant : company.in_site)->vm);
}

char *ha_rules_discourage(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    g_autoptr(GString) text = g_string_new(NULL);
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *demand = rule->strength == HA_RULE_SOFT ? soft_violation(rules, rule, vm, group, node) : NULL;
        g_autofree char *title = demand ? ha_placement_title(rule) : NULL;
        if (demand)
            g_string_append_printf(text, "%s%s (%s)", text->len ? " and " : "", title, demand);
    }
    return text->len ? g_strdup(text->str) : NULL;
}

static void add_host_cost(const HaPlacement *rule, HaRulesCost *cost)
{
    if (rule->kind == HA_PLACEMENT_PREFER && rule->strength == HA_RULE_HARD)
        cost->hard += HA_SCORE_PREFER_HARD;
    else
        *(rule->sites->len ? &cost->site : &cost->soft) +=
            rule->kind == HA_PLACEMENT_PREFER ? HA_SCORE_PREFER : HA_SCORE_ONLY_ON;
}

HaRulesCost ha_rules_cost(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    HaRulesCost cost = {0};
    HaPlacementIter iter = rules_for(rules, vm, group);
    HA_EACH_PLACEMENT (rule, iter) {
        if (rejects(rules, rule, node))
            add_host_cost(rule, &cost);
        if (!ha_placement_relates(rule))
            continue;
        Company company = company_of(rules, rule, vm, group, node);
        if (rule->strength == HA_RULE_HARD && is_exempt(rules, vm))
            cost.hard += HA_SCORE_APART_HARD * n_violations(rule, &company);
        cost.site += HA_SCORE_AFFINITY * company.n_in_site;
        cost.soft +=
            HA_SCORE_AFFINITY * (rule->kind == HA_PLACEMENT_APART ? company.n_beside : n_violations(rule, &company));
    }
    return cost;
}
