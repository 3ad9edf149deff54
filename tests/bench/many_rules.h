/* SPDX-License-Identifier: GPL-2.0-or-later */
/* many_rules - named placement rules for sched-tool and drain-tool. They overlap, and hold where the VMs run. */
#pragma once

#include "agent/core/model/ha_config.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    guint n_nodes, n_vms;
    guint (*home_of)(guint vm, guint n_nodes); /* the number of its host, from 1 */
    char *(*name_of)(guint vm);                /* (transfer full) */
} ManyRules;

/* Two of five VMs are in rules, so most of those are in several. */
static inline void many_rules_add_vms(const ManyRules *cluster, GRand *rand, HaPlacement *rule, guint *ret_homes)
{
    guint n = (guint)g_rand_int_range(rand, 2, rule->kind == HA_PLACEMENT_TOGETHER ? 4 : 6);

    for (guint tries = 0; rule->vms->len < n && tries < 1000; tries++) {
        guint vm = (guint)g_rand_int_range(rand, 0, (gint32)cluster->n_vms * 2 / 5) * 5 / 2;
        guint home = 1U << (cluster->home_of(vm, cluster->n_nodes) - 1);
        gboolean beside = (*ret_homes & home) != 0;
        if (*ret_homes && beside != (rule->kind == HA_PLACEMENT_TOGETHER))
            continue;
        *ret_homes |= home;
        g_ptr_array_add(rule->vms, cluster->name_of(vm));
    }
}

/* Half are anti-affinities, a quarter affinities, and a quarter about hosts; two of three are hard.
 * Returns: (transfer full) HaChange*. */
static inline GPtrArray *many_rules(const ManyRules *cluster, guint n_rules)
{
    static const HaPlacementKind kinds[] = {HA_PLACEMENT_APART, HA_PLACEMENT_TOGETHER, HA_PLACEMENT_APART,
        HA_PLACEMENT_NOT_ON, HA_PLACEMENT_APART, HA_PLACEMENT_TOGETHER, HA_PLACEMENT_APART, HA_PLACEMENT_PREFER};
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    GPtrArray *changes = ha_change_list_new();

    for (guint i = 0; i < n_rules; i++) {
        g_autofree char *name = g_strdup_printf("rule%03u", i);
        g_autoptr(HaPlacement) rule = ha_placement_new(name, kinds[i % G_N_ELEMENTS(kinds)]);
        guint homes = 0;
        rule->strength = i % 3 ? HA_RULE_HARD : HA_RULE_SOFT;
        many_rules_add_vms(cluster, rand, rule, &homes);
        for (guint node = 0; !ha_placement_relates(rule) && node < cluster->n_nodes; node++)
            if (rule->kind == HA_PLACEMENT_PREFER ? homes & (1U << node)
                                                  : !(homes & (1U << node)) && node % 4 == i / 8 % 4)
                g_ptr_array_add(rule->hosts, g_strdup_printf("node%u", node + 1));
        ha_placement_sort(rule);
        g_ptr_array_add(changes, ha_change_placement(name, rule));
    }
    return changes;
}
