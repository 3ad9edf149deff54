/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which nodes a group's rules leave for one of its VMs, while a plan is made. */
#include "agent/core/model/ha_rules.h"

#include <string.h>

#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    char *vm;
    char *node;
    char *leaves; /* nullable: it is there still, and may stay */
    char *origin; /* nullable: where it was put first */
    gboolean exempt;
} Spot;

/* Where the VMs of one group are; only groups that have an affinity are kept. */
typedef struct {
    char *name;
    GPtrArray *spots; /* Spot*, ascending vm */
} Lot;

struct HaRules {
    const GPtrArray *groups; /* borrowed */
    const HaConfig *config;  /* borrowed, nullable: no host has a site */
    GPtrArray *lots;         /* Lot*, ascending name */
};

static void spot_free(Spot *spot)
{
    g_free(spot->vm);
    g_free(spot->node);
    g_free(spot->leaves);
    g_free(spot->origin);
    g_free(spot);
}

static void lot_free(Lot *lot)
{
    g_free(lot->name);
    g_ptr_array_unref(lot->spots);
    g_free(lot);
}

HaRules *ha_rules_new(const GPtrArray *groups)
{
    HaRules *rules = g_new0(HaRules, 1);
    rules->groups = groups;
    rules->lots = g_ptr_array_new_with_free_func((GDestroyNotify)lot_free);
    return rules;
}

HaRules *ha_rules_of(const HaConfig *config)
{
    HaRules *rules = ha_rules_new(config->groups);
    rules->config = config;
    return rules;
}

void ha_rules_free(HaRules *rules)
{
    if (!rules)
        return;
    g_ptr_array_unref(rules->lots);
    g_free(rules);
}

static const HaGroup *group_of(const HaRules *rules, const char *name)
{
    return ha_sorted_find(rules->groups, name);
}

static Lot *lot_of(HaRules *rules, const char *group)
{
    Lot *lot = ha_sorted_find(rules->lots, group);
    if (lot)
        return lot;
    lot = g_new0(Lot, 1);
    lot->name = g_strdup(group);
    lot->spots = g_ptr_array_new_with_free_func((GDestroyNotify)spot_free);
    ha_sorted_put(rules->lots, lot);
    return lot;
}

void ha_rules_put(HaRules *rules, const char *vm, const char *group, const char *node)
{
    const HaGroup *policy = group_of(rules, group);
    if (!policy || policy->affinity == HA_AFFINITY_NONE)
        return;
    GPtrArray *spots = lot_of(rules, group)->spots;
    const Spot *before = ha_sorted_find(spots, vm);
    Spot *spot = g_new0(Spot, 1);
    spot->vm = g_strdup(vm);
    spot->node = g_strdup(node);
    spot->origin = g_strdup(before ? before->origin : node);
    spot->exempt = before && before->exempt;
    ha_sorted_put(spots, spot);
}

static Spot *spot_of(const HaRules *rules, const char *vm, const char *group)
{
    const Lot *lot = ha_sorted_find(rules->lots, group);
    return lot ? ha_sorted_find(lot->spots, vm) : NULL;
}

void ha_rules_exempt(HaRules *rules, const char *vm, const char *group)
{
    Spot *spot = spot_of(rules, vm, group);
    if (spot)
        spot->exempt = TRUE;
}

static gboolean is_exempt(const HaRules *rules, const char *vm, const char *group)
{
    const Spot *spot = spot_of(rules, vm, group);
    return spot && spot->exempt;
}

void ha_rules_leaving(HaRules *rules, const char *vm, const char *group, const char *node)
{
    Spot *spot = spot_of(rules, vm, group);
    if (!spot)
        return;
    g_free(spot->leaves);
    spot->leaves = g_strdup(node);
}

/* Another VM of the group that is on @node, or may stay there. NULL: none. */
static const Spot *occupant(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    const Lot *lot = ha_sorted_find(rules->lots, group);
    for (guint i = 0; lot && i < lot->spots->len; i++) {
        const Spot *spot = lot->spots->pdata[i];
        if (strcmp(spot->vm, vm) != 0 && (g_strcmp0(spot->node, node) == 0 || g_strcmp0(spot->leaves, node) == 0))
            return spot;
    }
    return NULL;
}

/* Another VM of the group that is on @node (@same) or on another one. NULL: none. */
static const Spot *neighbour(const HaRules *rules, const char *vm, const char *group, const char *node, gboolean same)
{
    const Lot *lot = ha_sorted_find(rules->lots, group);
    for (guint i = 0; lot && i < lot->spots->len; i++) {
        const Spot *spot = lot->spots->pdata[i];
        if (spot->node && strcmp(spot->vm, vm) != 0 && (strcmp(spot->node, node) == 0) == same)
            return spot;
    }
    return NULL;
}

static guint n_neighbours(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    guint n = 0;
    const Lot *lot = ha_sorted_find(rules->lots, group);
    for (guint i = 0; lot && i < lot->spots->len; i++) {
        const Spot *spot = lot->spots->pdata[i];
        n += g_strcmp0(spot->node, node) == 0 && strcmp(spot->vm, vm) != 0;
    }
    return n;
}

static gboolean in_site_of(const HaRules *rules, const char *at, const char *node)
{
    return at && ha_site_same(rules->config, at, node);
}

/* How many other VMs of the group are in the site of @node. @ret_first: nullable; set if there is one. */
static guint n_in_site(const HaRules *rules, const char *vm, const char *group, const char *node, const Spot **ret_first)
{
    guint n = 0;
    const Lot *lot = ha_sorted_find(rules->lots, group);
    for (guint i = 0; lot && i < lot->spots->len; i++) {
        const Spot *spot = lot->spots->pdata[i];
        if (strcmp(spot->vm, vm) == 0 || !(in_site_of(rules, spot->node, node) || in_site_of(rules, spot->leaves, node)))
            continue;
        if (n++ == 0 && ret_first)
            *ret_first = spot;
    }
    return n;
}

/* VMs share a site after another site was lost. They may still change hosts there, which makes nothing worse.
 * Returns: (transfer full) the rule, NULL when it does not forbid @node. */
static char *site_taken(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    const Spot *own = spot_of(rules, vm, group), *other = NULL;
    if ((own && in_site_of(rules, own->origin, node)) || !n_in_site(rules, vm, group, node, &other))
        return NULL;
    g_autofree char *site = ha_site_text(ha_site_of(rules->config, node));
    return g_strdup_printf("apart from %s, which is in %s", other->vm, site);
}

static char *only_on_text(const HaGroup *group)
{
    GString *text = g_string_new("only on ");
    for (guint i = 0; i < group->only_on->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)group->only_on->pdata[i]);
    return g_string_free(text, FALSE);
}

/* Returns: (transfer full) the rule, NULL when none forbids it. */
static char *forbidding(const HaRules *rules, const char *vm, const HaGroup *group, const char *node)
{
    if (!ha_rules_hard_affinity(group) || is_exempt(rules, vm, group->name))
        return NULL;
    gboolean apart = group->affinity == HA_AFFINITY_APART;
    const Spot *other = apart ? occupant(rules, vm, group->name, node) : neighbour(rules, vm, group->name, node, FALSE);
    if (!other)
        return ha_group_apart_by_site(group) ? site_taken(rules, vm, group->name, node) : NULL;
    return apart ? g_strdup_printf("apart from %s", other->vm)
                 : g_strdup_printf("together with %s on %s", other->vm, other->node);
}

gboolean ha_rules_exclude(const HaRules *rules, const char *group, const char *node, char **ret_detail)
{
    const HaGroup *policy = group_of(rules, group);
    if (!policy || policy->only_on_strength != HA_RULE_HARD || ha_rules_wants(policy, node))
        return FALSE;
    g_autofree char *rule = only_on_text(policy);
    if (ret_detail)
        *ret_detail = g_strdup_printf("group %s: %s", group, rule);
    return TRUE;
}

gboolean ha_rules_forbid(const HaRules *rules, const char *vm, const char *group, const char *node, char **ret_detail)
{
    if (ha_rules_exclude(rules, group, node, ret_detail))
        return TRUE;
    const HaGroup *policy = group_of(rules, group);
    g_autofree char *rule = policy ? forbidding(rules, vm, policy, node) : NULL;
    if (rule && ret_detail)
        *ret_detail = g_strdup_printf("group %s: %s", group, rule);
    return rule != NULL;
}

/* How badly @vm on @node would violate the affinity of its group. */
static guint n_violations(const HaRules *rules, const char *vm, const HaGroup *group, const char *node)
{
    guint beside = n_neighbours(rules, vm, group->name, node);
    if (group->affinity == HA_AFFINITY_APART)
        return beside + (ha_group_apart_by_site(group) ? n_in_site(rules, vm, group->name, node, NULL) : 0);
    return !beside && neighbour(rules, vm, group->name, node, FALSE);
}

const char *ha_rules_discourage(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    const HaGroup *policy = group_of(rules, group);
    if (!ha_rules_wants(policy, node))
        return "only_on rule";
    if (!policy || policy->affinity == HA_AFFINITY_NONE || ha_rules_hard_affinity(policy) ||
        !n_violations(rules, vm, policy, node))
        return NULL;
    return policy->affinity == HA_AFFINITY_APART ? "anti-affinity" : "affinity";
}

HaRulesCost ha_rules_cost(const HaRules *rules, const char *vm, const char *group, const char *node)
{
    HaRulesCost cost = {0};
    const HaGroup *policy = group_of(rules, group);
    if (!policy)
        return cost;
    if (is_exempt(rules, vm, group))
        cost.hard += HA_SCORE_APART_HARD * n_violations(rules, vm, policy, node);
    if (!ha_rules_wants(policy, node))
        cost.soft += HA_SCORE_ONLY_ON;
    gboolean disliked = !ha_rules_prefers(rules->config, policy, node);
    if (disliked && policy->prefer_strength == HA_RULE_HARD)
        cost.hard += HA_SCORE_PREFER_HARD;
    else if (disliked && policy->prefer_site->len)
        cost.site += HA_SCORE_PREFER;
    else if (disliked)
        cost.soft += HA_SCORE_PREFER;
    if (ha_group_apart_by_site(policy))
        cost.site += HA_SCORE_AFFINITY * n_in_site(rules, vm, group, node, NULL);
    if (policy->affinity == HA_AFFINITY_APART)
        cost.soft += HA_SCORE_AFFINITY * n_neighbours(rules, vm, group, node);
    if (policy->affinity == HA_AFFINITY_TOGETHER && neighbour(rules, vm, group, node, FALSE) &&
        !neighbour(rules, vm, group, node, TRUE))
        cost.soft += HA_SCORE_AFFINITY;
    return cost;
}

/* ---- a group's rules by themselves ---- */

gboolean ha_rules_hard_affinity(const HaGroup *group)
{
    return group && group->affinity != HA_AFFINITY_NONE && group->affinity_strength == HA_RULE_HARD;
}

char *ha_rules_affinity_text(const HaGroup *group)
{
    return g_strdup_printf("the hard %saffinity%s of group %s", group->affinity == HA_AFFINITY_APART ? "anti-" : "",
        ha_group_apart_by_site(group) ? " by site" : "", group->name);
}

char *ha_rules_outside(const HaGroup *group, const char *vm, const char *verb, const char *node)
{
    if (!node || ha_rules_wants(group, node) || group->only_on_strength == HA_RULE_HARD)
        return NULL;
    g_autofree char *rule = only_on_text(group);
    return g_strdup_printf("%s %s %s, against the soft only_on rule of group %s (%s)", vm, verb, node, group->name, rule);
}

guint32 ha_rules_stickiness(const HaGroup *group)
{
    return ha_rules_hard_affinity(group) ? HA_SCORE_STICKINESS_HARD : HA_SCORE_STICKINESS;
}

gboolean ha_rules_bound(const HaGroup *group)
{
    return group && group->affinity == HA_AFFINITY_TOGETHER && group->affinity_strength == HA_RULE_HARD;
}

gboolean ha_rules_wants(const HaGroup *group, const char *node)
{
    return !group || !group->only_on->len || ha_strings_find(group->only_on, node);
}

gboolean ha_rules_prefers(const HaConfig *config, const HaGroup *group, const char *node)
{
    if (!group || (!group->prefer->len && !group->prefer_site->len))
        return TRUE;
    const char *site = ha_site_of(config, node);
    return ha_strings_find(group->prefer, node) || (site && ha_strings_find(group->prefer_site, site));
}
