/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_placement_check.h"

#include "agent/core/model/ha_colocations.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/requests/ha_placement_conflict.h"

static gboolean is_changed(const HaConfig *now, const HaPlacement *rule)
{
    const HaPlacement *old = ha_placements_find(now->placements, rule->name);

    return !old || !ha_placement_equal(old, rule);
}

/* ---- versions ---- */

char *ha_placement_too_old(const char *node)
{
    return g_strdup_printf(
        "%s runs an older hactl, which would ignore placement rules; upgrade all hosts before you add a rule", node);
}

/* A host that is off counts with the version that it last reported. */
static char *check_versions(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        last = last ? last : ha_view_parting(view, node);
        if (last && !last->report->knows_rules)
            return ha_placement_too_old(node);
    }
    return NULL;
}

/* ---- names ---- */

static char *check_subjects(const HaConfig *then, const HaPlacement *rule, gboolean changed)
{
    for (guint i = 0; changed && i < rule->vms->len; i++)
        if (!ha_placements_vm(then->placements, rule->vms->pdata[i]))
            return g_strdup_printf(
                "rule %s names the unknown VM %s; run 'hactl vm list' to see the VMs, or write @%s for a group",
                rule->name, (const char *)rule->vms->pdata[i], (const char *)rule->vms->pdata[i]);
    for (guint i = 0; i < rule->groups->len; i++) {
        const char *group = rule->groups->pdata[i];
        if (ha_config_find_group(then, group) || g_str_equal(group, HA_GROUP_DEFAULT))
            continue;
        return changed ? g_strdup_printf("rule %s names the unknown group %s; run 'hactl group list' to see the groups",
                             rule->name, group)
                       : g_strdup_printf("rule %s names group %s; change the rule first, or run 'hactl rule remove %s'",
                             rule->name, group, rule->name);
    }
    return NULL;
}

static gboolean has_hosts(const HaConfig *config, const char *site)
{
    g_autoptr(GPtrArray) nodes = ha_site_nodes(config, site);

    return nodes->len > 0;
}

static char *check_places(const HaConfig *now, const HaConfig *then, const HaPlacement *rule, gboolean changed)
{
    for (guint i = 0; changed && i < rule->hosts->len; i++)
        if (!ha_config_find_node(then, rule->hosts->pdata[i]))
            return g_strdup_printf("rule %s names the unknown host %s; run 'hactl node list' to see the hosts",
                rule->name, (const char *)rule->hosts->pdata[i]);
    for (guint i = 0; i < rule->sites->len; i++) {
        const char *site = rule->sites->pdata[i];
        if (!has_hosts(then, site) && (changed || has_hosts(now, site)))
            return g_strdup_printf("rule %s names site %s, which would have no hosts; change the rule, or give a host "
                                   "that site with 'hactl node set NODE --site %s'",
                rule->name, site, site);
    }
    return NULL;
}

static char *check_rule(const HaView *now, const HaConfig *then, const HaPlacement *rule)
{
    gboolean changed = is_changed(now->config, rule);
    g_autofree char *flaw = ha_placement_flaw(rule);

    if (flaw)
        return g_strdup_printf("rule %s: %s", rule->name, flaw);
    char *why = changed && rule->enabled ? check_versions(now) : NULL;
    why = why ? why : check_subjects(then, rule, changed);
    return why ? why : check_places(now->config, then, rule, changed);
}

/* ---- the whole ---- */

static char *check_size(const HaConfig *then)
{
    HaColocationsExcess excess = HA_COLOCATIONS_FINE;
    g_autoptr(GArray) pairs = ha_colocations_new(then->placements, then->groups, &excess);

    if (then->placements->rules->len > HA_PLACEMENTS_MAX)
        return g_strdup_printf("a cluster can have at most %u rules; remove or combine some", HA_PLACEMENTS_MAX);
    if (excess == HA_COLOCATIONS_FINE)
        return NULL;
    if (excess == HA_COLOCATIONS_PAIRS)
        return g_strdup_printf("the rules would relate more than %u pairs of VMs, which would slow down Pacemaker's "
                               "scheduler and so every recovery; use smaller groups, or give the groups different "
                               "hosts with only-on rules",
            HA_COLOCATIONS_MAX);
    return g_strdup("the rules would keep too many VMs apart from each other: the time that Pacemaker's scheduler "
                    "needs to start them doubles with each VM; keep at most 14 VMs mutually apart, or make the rule "
                    "soft");
}

static gboolean has_preference(const HaConfig *config, const HaGroup *group)
{
    HaPlacementIter iter = ha_placements_all(config->placements, NULL);

    HA_EACH_PLACEMENT (rule, iter)
        if (rule->kind == HA_PLACEMENT_PREFER && ha_placement_side(rule, "", group->name) >= 0)
            return TRUE;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (ha_config_group_of(config, vm) == group && ha_rules_has(config, vm, HA_PLACEMENT_PREFER))
            return TRUE;
    }
    return ha_group_has_preference(group);
}

static char *check_failback(const HaConfig *now, const HaConfig *then)
{
    for (guint i = 0; i < then->groups->len; i++) {
        const HaGroup *group = then->groups->pdata[i], *old = ha_config_find_group(now, group->name);
        if (group->failback == HA_FAILBACK_YES && (!old || !ha_group_equal(old, group)) && !has_preference(then, group))
            return g_strdup_printf("group %s: failback=yes needs preferred hosts to return to; set prefer or "
                                   "prefer_site, or set failback=no",
                group->name);
    }
    return NULL;
}

char *ha_placement_check(const HaView *now, const HaView *then)
{
    const HaPlacements *placements = then->config->placements;
    char *why = check_failback(now->config, then->config);

    if (!placements)
        return why;
    for (guint i = 0; !why && i < placements->rules->len; i++)
        why = check_rule(now, then->config, placements->rules->pdata[i]);
    if (why)
        return why;
    /* A conflict that exists already, as after the removal of a host, must not block the change that ends another. */
    g_autofree char *conflict = ha_placement_conflict(then->config);
    g_autofree char *known = conflict && now->config->placements ? ha_placement_conflict(now->config) : NULL;
    return conflict && g_strcmp0(conflict, known) != 0 ? g_steal_pointer(&conflict) : check_size(then->config);
}

/* ---- running VMs ---- */

static gboolean is_violated_already(const HaView *now, const HaPlacement *rule, const char *violation)
{
    const HaPlacement *old = ha_placements_find(now->config->placements, rule->name);
    g_autoptr(GArray) members = old && ha_placement_equal(old, rule) ? ha_violation_running(now, old) : NULL;

    for (guint i = 0; members && i < members->len; i++) {
        g_autofree char *known = ha_violation_of(now->config, old, members, i);
        if (g_strcmp0(known, violation) == 0)
            return TRUE;
    }
    return FALSE;
}

char *ha_placement_check_running(const HaView *now, const HaView *then, const char *but)
{
    HaPlacementIter iter = ha_placements_all(then->config->placements, NULL);
    const HaPlacement *excused = but ? ha_placements_find(then->config->placements, but) : NULL;
    g_autoptr(GPtrArray) bound =
        excused && ha_placement_binds(excused) ? ha_violation_subjects(then->config, excused) : g_ptr_array_new();

    HA_EACH_PLACEMENT (rule, iter) {
        if (rule == excused || rule->strength != HA_RULE_HARD || rule->kind == HA_PLACEMENT_PREFER)
            continue;
        g_autoptr(GArray) members = ha_violation_running(then, rule);
        for (guint i = 0; i < members->len; i++) {
            g_autofree char *violation = ha_violation_of(then->config, rule, members, i);
            gboolean follows = ha_placement_binds(rule) &&
                               g_ptr_array_find(bound, g_array_index(members, HaViolationMember, i).vm, NULL);
            if (violation && !follows && !is_violated_already(now, rule, violation))
                return g_steal_pointer(&violation);
        }
    }
    return NULL;
}

char *ha_placement_check_all(const HaView *now, const HaView *then)
{
    char *why = ha_placement_check(now, then);
    g_autofree char *violation = why ? NULL : ha_placement_check_running(now, then, NULL);

    if (!violation)
        return why;
    return g_strdup_printf("with this change, %s; migrate the VMs first with 'hactl migrate VM --to NODE', or disable "
                           "the rule and enable it afterward with 'hactl rule enable RULE --migrate'",
        violation);
}
