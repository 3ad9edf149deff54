/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/seed/sim_named_seed.h"

#include "agent/core/requests/ha_placement_conflict.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_cib.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_schedule.h"

#define SALT 0x72756c65U
#define RULES_MAX 6
#define TRIES 6

static guint draw(GRand *rand, guint low, guint high)
{
    return (guint)g_rand_int_range(rand, (gint32)low, (gint32)high + 1);
}

static gboolean chance(GRand *rand, guint permille)
{
    return draw(rand, 0, 999) < permille;
}

static GRand *rand_new(const Sim *sim, guint32 what)
{
    guint32 words[] = {(guint32)sim->seed, (guint32)(sim->seed >> 32U), SALT, what};

    return g_rand_new_with_seed_array(words, G_N_ELEMENTS(words));
}

HaPlacement *sim_named_seed_rule(const Sim *sim, GRand *rand, guint number)
{
    static const HaPlacementKind kinds[] = {HA_PLACEMENT_APART, HA_PLACEMENT_APART, HA_PLACEMENT_APART,
        HA_PLACEMENT_TOGETHER, HA_PLACEMENT_TOGETHER, HA_PLACEMENT_ONLY_ON, HA_PLACEMENT_NOT_ON, HA_PLACEMENT_PREFER};
    g_autofree char *name = g_strdup_printf("r%u", number);
    HaPlacement *rule = ha_placement_new(name, kinds[draw(rand, 0, G_N_ELEMENTS(kinds) - 1)]);
    gboolean relates = ha_placement_relates(rule);

    rule->strength = chance(rand, 650) ? HA_RULE_HARD : HA_RULE_SOFT;
    for (guint n = draw(rand, relates ? 2 : 1, 3); n > 0; n--) {
        const SimVm *vm = &sim->vms[draw(rand, 0, sim->n_vms - 1)];
        if (chance(rand, 150))
            g_ptr_array_add(rule->groups, g_strdup(vm->group->policy->name));
        else
            g_ptr_array_add(rule->vms, g_strdup(vm->name));
    }
    for (guint n = relates ? 0 : draw(rand, 1, rule->kind == HA_PLACEMENT_ONLY_ON ? 4 : 2); n > 0; n--) {
        const SimNode *node = &sim->nodes[draw(rand, 0, sim->n_nodes - 1)];
        if (node->site && chance(rand, 300))
            g_ptr_array_add(rule->sites, g_strdup(node->site));
        else
            g_ptr_array_add(rule->hosts, g_strdup(node->name));
    }
    if (rule->kind == HA_PLACEMENT_APART && sim->nodes[0].site && chance(rand, 400))
        rule->apart_by = HA_APART_BY_SITE;
    ha_placement_sort(rule);
    return rule;
}

/* ---- the beginning ---- */

static gboolean pair_holds(const Sim *sim, const SimVm *a, const SimVm *b)
{
    guint one = sim_schedule_active_on(sim, a), other = sim_schedule_active_on(sim, b);
    SimApart apart = sim_named_apart(sim, a, b);

    if (apart == SIM_APART_SITES)
        return g_strcmp0(sim->nodes[one].site, sim->nodes[other].site) != 0;
    return one == other ? apart == SIM_APART_NOT : !sim_named_bound(a, b);
}

static gboolean is_sound(const Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        if (!sim_named_allows(sim, &sim->vms[i], sim_schedule_active_on(sim, &sim->vms[i])))
            return FALSE;
        for (guint j = 0; j < i; j++)
            if (!pair_holds(sim, &sim->vms[i], &sim->vms[j]))
                return FALSE;
    }
    g_autoptr(HaConfig) config = sim_cib_picture(sim, 0);
    g_autofree char *conflict = ha_placement_conflict(config);
    return conflict == NULL;
}

static gboolean try_rule(Sim *sim, GRand *rand, guint number)
{
    g_autoptr(HaPlacement) rule = sim_named_seed_rule(sim, rand, number);
    g_autofree char *text = ha_placement_text(rule);

    sim_named_put(sim, rule);
    if (is_sound(sim)) {
        sim_trace(sim, "rule %s: %s", rule->name, text);
        return TRUE;
    }
    g_ptr_array_remove(sim->named, ha_sorted_find(sim->named, rule->name));
    sim_rules_write(sim);
    return FALSE;
}

void sim_named_seed_draw(Sim *sim)
{
    g_autoptr(GRand) rand = rand_new(sim, 1);

    for (guint n = draw(rand, 2, RULES_MAX), i = 1; i <= n; i++)
        for (guint tries = 0; tries < TRIES && !try_rule(sim, rand, i); tries++)
            ;
}

/* ---- what admins ask ---- */

static void on_request(Sim *sim, SimEvent *event)
{
    g_autoptr(GRand) rand = rand_new(sim, (guint32)sim->now_ms);
    HaRequest *request = ha_request_new(chance(rand, 120) ? HA_REQUEST_RULE_REMOVE : HA_REQUEST_RULE_SET, 0);
    HaPlacement *drawn = sim_named_seed_rule(sim, rand, draw(rand, 1, RULES_MAX + 1));
    const HaPlacement *known = ha_sorted_find(sim->named, drawn->name);

    request->by = g_strdup("root@node1");
    request->creating = known == NULL;
    request->migrates = chance(rand, 850);
    request->placement = drawn;
    if (known && chance(rand, 400)) {
        request->placement = ha_placement_copy(known);
        request->placement->pending = FALSE;
        request->placement->enabled = !known->enabled || known->strength == HA_RULE_SOFT;
        request->placement->strength = HA_RULE_HARD;
        ha_placement_free(drawn);
    }
    g_autofree char *text = ha_placement_text(request->placement);
    sim_trace(sim, "admin on %s asks %d of rule %s: %s%s", sim_node_name(sim, event->node), (int)request->kind,
        request->placement->name, text, request->migrates ? ", migrate" : "");
    sim_daemon_ask(sim, event->node, request);
}

void sim_named_seed_plan(Sim *sim, gint64 until_ms)
{
    g_autoptr(GRand) rand = rand_new(sim, 2);

    for (guint n = draw(rand, 0, 5); n > 0; n--)
        sim_at(sim, draw(rand, 5000, (guint)until_ms), on_request)->node = draw(rand, 0, sim->n_nodes - 1);
}
