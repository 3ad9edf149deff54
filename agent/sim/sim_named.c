/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_named.h"

#include <string.h>

#include "agent/core/model/ha_colocations.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_rules.h"

#define EACH_RULE(rule, sim)                                                                                           \
    for (HaPlacement **at_ = (HaPlacement **)(sim)->named->pdata, **end_ = at_ ? at_ + (sim)->named->len : NULL,       \
                     *(rule);                                                                                          \
         at_ != end_ && ((rule) = *at_); at_++)

gboolean sim_named_applies(const HaPlacement *rule, const SimVm *vm)
{
    return rule->enabled &&
           (ha_strings_find(rule->vms, vm->name) || ha_strings_find(rule->groups, vm->group->policy->name));
}

static gboolean names_host(const Sim *sim, const HaPlacement *rule, guint node)
{
    const SimNode *host = &sim->nodes[node];

    return ha_strings_find(rule->hosts, host->name) || (host->site && ha_strings_find(rule->sites, host->site));
}

static gboolean is_hard(const HaGroup *policy, HaAffinity affinity)
{
    return policy->affinity == affinity && policy->affinity_strength == HA_RULE_HARD;
}

/* ---- changes ---- */

static void relabel(Sim *sim, gconstpointer old, gconstpointer label)
{
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].bond = sim->vms[i].bond == old ? label : sim->vms[i].bond;
}

static void find_bonds(Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimGroup *group = sim->vms[i].group;
        sim->vms[i].bond = is_hard(group->policy, HA_AFFINITY_TOGETHER) ? group : NULL;
    }
    EACH_RULE (rule, sim) {
        for (guint i = 0; rule->kind == HA_PLACEMENT_TOGETHER && rule->strength == HA_RULE_HARD && i < sim->n_vms;
             i++) {
            if (!sim_named_applies(rule, &sim->vms[i]))
                continue;
            if (sim->vms[i].bond)
                relabel(sim, sim->vms[i].bond, rule);
            sim->vms[i].bond = rule;
        }
    }
}

static void write_pairs(Sim *sim, const HaPlacements *placements, const GPtrArray *policies)
{
    g_autoptr(GArray) pairs = ha_colocations_new(placements, policies, NULL);

    for (guint i = 0; i < pairs->len; i++) {
        const HaColocation *one = &g_array_index(pairs, HaColocation, i);
        SimPair pair = {
            sim_find_vm(sim, one->vm), sim_find_vm(sim, one->with), one->score, one->by_site, one->influence};
        g_array_append_val(sim->pairs, pair);
        if (pair.score < 0)
            sim->vms[pair.vm].floor = sim->vms[pair.with].floor = HA_SCORE_RULE_FLOOR;
    }
}

void sim_named_write(Sim *sim)
{
    find_bonds(sim);
    g_array_set_size(sim->pairs, 0);
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].floor = sim->vms[i].sticky = 0;
    if (!sim->named->len)
        return;
    GPtrArray *rules = ha_placement_list_new();
    g_autoptr(GPtrArray) policies = g_ptr_array_new();
    g_autoptr(HaPlacements) placements = ha_placements_new(rules);
    EACH_RULE (rule, sim)
        g_ptr_array_add(rules, ha_placement_copy(rule));
    for (guint i = 0; i < sim->groups->len; i++)
        g_ptr_array_add(policies, ((const SimGroup *)sim->groups->pdata[i])->policy);
    for (guint i = 0; i < sim->n_vms; i++)
        ha_placements_add_vm(placements, sim->vms[i].name, sim->vms[i].group->policy->name);
    ha_placements_link(placements, policies);
    for (guint i = 0; i < sim->n_vms; i++)
        sim->vms[i].sticky = ha_placements_is_sticky(placements, sim->vms[i].name);
    write_pairs(sim, placements, policies);
}

void sim_named_put(Sim *sim, const HaPlacement *rule)
{
    ha_sorted_put(sim->named, ha_placement_copy(rule));
    sim_rules_write(sim);
}

gboolean sim_named_set(Sim *sim, const HaChange *change)
{
    if (!ha_change_is_placement(change))
        return FALSE;
    g_ptr_array_remove(sim->named, ha_sorted_find(sim->named, change->name + strlen(HA_PLACEMENT_PROPERTY)));
    if (change->value)
        ha_sorted_put(sim->named, ha_placement_parse(change->name, change->value));
    sim_rules_write(sim);
    return TRUE;
}

void sim_named_picture(const Sim *sim, HaConfig *config)
{
    EACH_RULE (rule, sim) {
        HaPlacement shown = *rule;
        shown.strength = sim->plant == SIM_PLANT_UNRULY ? HA_RULE_SOFT : rule->strength;
        HaChange *change = ha_change_placement(rule->name, &shown);
        ha_config_add_setting(config->properties, change->name, change->value);
        ha_change_free(change);
    }
}

gint sim_named_score(const Sim *sim, const SimVm *vm, guint node)
{
    gint score = vm->floor;

    EACH_RULE (rule, sim) {
        if (ha_placement_relates(rule) || !sim_named_applies(rule, vm))
            continue;
        gboolean accepted = names_host(sim, rule, node) != (rule->kind == HA_PLACEMENT_NOT_ON);
        if (ha_placement_bans(rule) ? !accepted : accepted && sim->nodes[node].state != HA_NODE_ONLINE)
            return -SIM_INFINITY;
        score += accepted && !ha_placement_bans(rule) ? ha_placement_score(rule) : 0;
    }
    return score;
}

/* ---- for the checks ---- */

static gboolean separates(const HaPlacement *rule, const SimVm *a, const SimVm *b)
{
    gboolean one_group = !rule->vms->len && rule->groups->len == 1;

    return sim_named_applies(rule, a) && sim_named_applies(rule, b) &&
           (one_group || a->group != b->group || ha_strings_find(rule->vms, a->name) ||
               ha_strings_find(rule->vms, b->name));
}

SimApart sim_named_apart(const Sim *sim, const SimVm *a, const SimVm *b)
{
    const HaGroup *policy = a->group->policy;
    SimApart apart = SIM_APART_NOT;

    if (a == b)
        return apart;
    if (a->group == b->group && is_hard(policy, HA_AFFINITY_APART))
        apart = policy->apart_by == HA_APART_BY_SITE ? SIM_APART_SITES : SIM_APART_HOSTS;
    EACH_RULE (rule, sim)
        if (apart != SIM_APART_SITES && rule->kind == HA_PLACEMENT_APART && rule->strength == HA_RULE_HARD &&
            separates(rule, a, b))
            apart = rule->apart_by == HA_APART_BY_SITE ? SIM_APART_SITES : SIM_APART_HOSTS;
    return apart;
}

gboolean sim_named_bound(const SimVm *a, const SimVm *b)
{
    return a->bond && a->bond == b->bond;
}

static gboolean is_left_by(const Sim *sim, const SimVm *vm, guint node, gboolean soft_too)
{
    const HaGroup *policy = vm->group->policy;

    EACH_RULE (rule, sim)
        if ((rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON) &&
            (soft_too || rule->strength == HA_RULE_HARD) && sim_named_applies(rule, vm) &&
            names_host(sim, rule, node) == (rule->kind == HA_PLACEMENT_NOT_ON))
            return FALSE;
    return !policy->only_on->len || (!soft_too && policy->only_on_strength != HA_RULE_HARD) ||
           ha_strings_find(policy->only_on, sim_node_name(sim, node));
}

gboolean sim_named_allows(const Sim *sim, const SimVm *vm, guint node)
{
    return is_left_by(sim, vm, node, FALSE);
}

gboolean sim_named_wants(const Sim *sim, const SimVm *vm, guint node)
{
    return is_left_by(sim, vm, node, TRUE);
}

gboolean sim_named_prefers(const Sim *sim, const SimVm *vm, guint node)
{
    EACH_RULE (rule, sim)
        if (rule->kind == HA_PLACEMENT_PREFER && sim_named_applies(rule, vm) && names_host(sim, rule, node))
            return TRUE;
    return FALSE;
}

gboolean sim_named_has_soft(const Sim *sim, const SimVm *vm)
{
    EACH_RULE (rule, sim)
        if (rule->strength == HA_RULE_SOFT && rule->kind != HA_PLACEMENT_PREFER && sim_named_applies(rule, vm))
            return TRUE;
    return FALSE;
}
