/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_placement_conflict.h"

#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

#define CONTRADICTION "the rules contradict each other: %s; change, disable or remove one of them"

/* A VM that affinity rules tie to the first one of a search. */
typedef struct {
    const HaPlacedVm *vm;
    guint from;       /* the step from which it was reached */
    HaPlacement rule; /* by this rule; not set for the first */
} Step;

static HaPlacementIter rules_of(const HaConfig *config, const HaPlacedVm *vm)
{
    return ha_placements_of_vm(config->placements, ha_config_find_group(config, vm->group), vm->vm);
}

static Step *step_at(const GArray *steps, guint index)
{
    return &g_array_index(steps, Step, index);
}

/* Breadth first. @seen: VMs, and the names of rules; is added to. Returns: (transfer full) Step. */
static GArray *reach(const HaConfig *config, const HaPlacedVm *first, GHashTable *seen)
{
    GArray *steps = g_array_new(FALSE, FALSE, sizeof(Step));
    Step step = {first};

    g_hash_table_add(seen, (gpointer)first);
    g_array_append_val(steps, step);
    for (guint i = 0; i < steps->len; i++) {
        HaPlacementIter iter = rules_of(config, step_at(steps, i)->vm);
        HA_EACH_PLACEMENT (rule, iter) {
            if (rule->kind != HA_PLACEMENT_TOGETHER || !g_hash_table_add(seen, rule->name))
                continue;
            g_autoptr(GPtrArray) members = ha_placements_members(config->placements, rule);
            for (guint j = 0; j < members->len; j++) {
                step = (Step){members->pdata[j], i, *rule};
                if (ha_placement_side(rule, step.vm->vm, step.vm->group) >= 0 &&
                    g_hash_table_add(seen, (gpointer)step.vm))
                    g_array_append_val(steps, step);
            }
        }
    }
    return steps;
}

/* "app1 together with db1 (rule shop), db1 together with ..., " from @a to @b. */
static void add_chain(GString *text, const HaConfig *config, const HaPlacedVm *a, const HaPlacedVm *b)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    g_autoptr(GArray) steps = reach(config, b, seen);
    guint at = 0;

    while (step_at(steps, at)->vm != a)
        at++;
    for (; at; at = step_at(steps, at)->from) {
        const Step *step = step_at(steps, at);
        g_autofree char *owner = ha_placement_owner(&step->rule);
        g_string_append_printf(
            text, "%s together with %s (%s), ", step->vm->vm, step_at(steps, step->from)->vm->vm, owner);
    }
}

/* ---- VMs that are together ---- */

static char *together_and_apart(const HaConfig *config, const GArray *steps, guint index)
{
    const HaPlacedVm *one = step_at(steps, index)->vm;
    HaPlacementIter iter = rules_of(config, one);

    HA_EACH_PLACEMENT (rule, iter) {
        for (guint i = index + 1; rule->kind == HA_PLACEMENT_APART && i < steps->len; i++) {
            const HaPlacedVm *other = step_at(steps, i)->vm;
            gint side = ha_placement_side(rule, other->vm, other->group);
            if (side < 0 || !ha_placement_pairs(rule, ha_placement_side(rule, one->vm, one->group), side))
                continue;
            g_autoptr(GString) text = g_string_new(NULL);
            g_autofree char *owner = ha_placement_owner(rule);
            add_chain(text, config, one, other);
            g_string_append_printf(text, "but %s apart from %s (%s)", one->vm, other->vm, owner);
            return g_strdup_printf(CONTRADICTION, text->str);
        }
    }
    return NULL;
}

/* Takes the hosts that @rule excludes out of @nodes (HaConfigNode*). Returns: whether there were any. */
static gboolean narrow(GPtrArray *nodes, const HaPlacement *rule)
{
    guint before = nodes->len;

    for (guint i = nodes->len; (rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON) && i-- > 0;) {
        const HaConfigNode *node = nodes->pdata[i];
        if (!ha_placement_accepts(rule, node->node, node->site))
            g_ptr_array_remove_index(nodes, i);
    }
    return nodes->len < before;
}

static GPtrArray *all_nodes(const HaConfig *config)
{
    GPtrArray *nodes = g_ptr_array_new();

    g_ptr_array_extend(nodes, config->nodes, NULL, NULL);
    return nodes;
}

static char *no_host_left(const HaConfig *config, const GArray *steps)
{
    g_autoptr(GPtrArray) nodes = all_nodes(config);
    g_autoptr(GString) text = g_string_new(NULL);
    const HaPlacedVm *last = NULL;
    gboolean named = FALSE;

    for (guint i = 0; i < steps->len && nodes->len; i++) {
        const HaPlacedVm *vm = step_at(steps, i)->vm;
        HaPlacementIter iter = rules_of(config, vm);
        named |= vm->rules->len > 0;
        HA_EACH_PLACEMENT (rule, iter) {
            if (!narrow(nodes, rule))
                continue;
            g_autofree char *demand = ha_placement_demand(rule), *owner = ha_placement_owner(rule);
            if (last)
                add_chain(text, config, last, vm);
            g_string_append_printf(text, "%s %s (%s), ", vm->vm, demand, owner);
            last = vm;
        }
    }
    g_string_append(text, "which leaves no host");
    return nodes->len || !named ? NULL : g_strdup_printf(CONTRADICTION, text->str);
}

/* A drain or an evacuation would take one of them away, and leave the other behind. */
static char *leave_differently(const HaConfig *config, const GArray *steps, guint index)
{
    const HaPlacedVm *one = step_at(steps, index)->vm;
    const HaGroup *own = ha_config_find_group(config, one->group);

    for (guint i = 0; own && one->bond && i < index; i++) {
        const HaPlacedVm *other = step_at(steps, i)->vm;
        const HaGroup *its = other->bond == one->bond ? ha_config_find_group(config, other->group) : NULL;
        gboolean stops = its && (own->evacuation == HA_EVACUATE_STOP) != (its->evacuation == HA_EVACUATE_STOP);
        if (!stops && (!its || own->alert == its->alert))
            continue;
        return g_strdup_printf("%s and %s would have to leave a host together (rule %s), but only one of their groups "
                               "%s and %s has %s; give both groups the same setting, or make the rule soft",
            other->vm, one->vm, one->bond, its->name, own->name, stops ? "evacuation=stop" : "alert=report");
    }
    return NULL;
}

/* ---- VMs that are apart ---- */

static void add_places(GPtrArray *places, const HaConfig *config, const HaPlacedVm *vm, gboolean by_site)
{
    g_autoptr(GPtrArray) nodes = all_nodes(config);
    HaPlacementIter iter = rules_of(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (rule->strength == HA_RULE_HARD)
            narrow(nodes, rule);
    for (guint i = 0; i < nodes->len; i++) {
        const HaConfigNode *node = nodes->pdata[i];
        g_ptr_array_add(places, !by_site ? node->node : node->site ? node->site : "");
    }
    ha_strings_unique(places);
}

static char *too_few_places(const HaConfig *config, const HaPlacement *rule)
{
    g_autoptr(GPtrArray) members = ha_placements_members(config->placements, rule), places = g_ptr_array_new();
    g_autoptr(GHashTable) sides = g_hash_table_new(NULL, NULL);
    gboolean named = FALSE;

    for (guint i = 0; i < members->len; i++) {
        const HaPlacedVm *vm = members->pdata[i];
        gint side = ha_placement_pairs(rule, 0, 0) ? (gint)i : ha_placement_side(rule, vm->vm, vm->group);
        g_hash_table_add(sides, GINT_TO_POINTER(side));
        add_places(places, config, vm, ha_placement_by_site(rule));
        named |= vm->rules->len > 0;
    }
    if (!named || g_hash_table_size(sides) <= places->len)
        return NULL;
    g_autofree char *title = ha_placement_title(rule);
    return g_strdup_printf(
        "%s needs %u %s, but its VMs may run %s only %u; make the rule soft, or apply it to fewer VMs", title,
        g_hash_table_size(sides), ha_placement_by_site(rule) ? "sites" : "hosts",
        ha_placement_by_site(rule) ? "in" : "on", places->len);
}

char *ha_placement_conflict(const HaConfig *config)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    HaPlacementIter iter = ha_placements_all(config->placements, config->groups);
    char *why = NULL;

    for (guint i = 0; !why && i < config->placements->vms->len; i++) {
        const HaPlacedVm *vm = config->placements->vms->pdata[i];
        g_autoptr(GArray) steps = g_hash_table_contains(seen, vm) ? NULL : reach(config, vm, seen);
        for (guint j = 0; steps && !why && j < steps->len; j++) {
            why = together_and_apart(config, steps, j);
            why = why ? why : leave_differently(config, steps, j);
        }
        why = why || !steps ? why : no_host_left(config, steps);
    }
    HA_EACH_PLACEMENT (rule, iter)
        if (!why && rule->kind == HA_PLACEMENT_APART && rule->strength == HA_RULE_HARD)
            why = too_few_places(config, rule);
    return why;
}
