/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_violation.h"

#include "agent/core/model/ha_override.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"

GPtrArray *ha_violation_subjects(const HaConfig *config, const HaPlacement *rule)
{
    g_autoptr(GPtrArray) placed = config->placements ? ha_placements_members(config->placements, rule) : NULL;
    GPtrArray *subjects = g_ptr_array_new();

    for (guint i = 0; i < (placed ? placed : config->vms)->len; i++) {
        const HaConfigVm *vm =
            placed ? ha_config_find_vm(config, ((const HaPlacedVm *)placed->pdata[i])->vm) : config->vms->pdata[i];
        if (vm && (placed || g_str_equal(vm->group ? vm->group : HA_GROUP_DEFAULT, rule->name)))
            g_ptr_array_add(subjects, (gpointer)vm);
    }
    return subjects;
}

/* @at_rest: none unless all are. */
static GArray *running(const HaView *view, const HaPlacement *rule, gboolean at_rest)
{
    GArray *members = g_array_new(FALSE, FALSE, sizeof(HaViolationMember));
    g_autoptr(GPtrArray) subjects = ha_violation_subjects(view->config, rule);

    for (guint i = 0; i < subjects->len; i++) {
        const HaConfigVm *vm = subjects->pdata[i];
        HaViolationMember member = {vm, ha_view_where(view, vm->name).node};
        if (at_rest && (vm->pin || vm->off.since_s || ha_config_vm_acts(vm)))
            return g_array_set_size(members, 0);
        if (member.node)
            g_array_append_val(members, member);
    }
    return members;
}

GArray *ha_violation_running(const HaView *view, const HaPlacement *rule)
{
    return running(view, rule, FALSE);
}

GArray *ha_violation_members(const HaView *view, const HaPlacement *rule)
{
    gboolean restored = rule->pending || (ha_placement_relates(rule) && rule->strength == HA_RULE_HARD);

    return restored ? running(view, rule, TRUE) : g_array_new(FALSE, FALSE, sizeof(HaViolationMember));
}

static gboolean violate(
    const HaConfig *config, const HaPlacement *rule, const HaViolationMember *one, const HaViolationMember *other)
{
    gboolean same =
        ha_placement_by_site(rule) ? ha_site_same(config, one->node, other->node) : g_str_equal(one->node, other->node);

    return same == (rule->kind == HA_PLACEMENT_APART) &&
           ha_placement_pairs(rule, ha_placement_side(rule, one->vm->name, one->vm->group),
               ha_placement_side(rule, other->vm->name, other->vm->group));
}

char *ha_violation_of(const HaConfig *config, const HaPlacement *rule, const GArray *members, guint index)
{
    const HaViolationMember *one = &g_array_index(members, HaViolationMember, index);

    if (!ha_placement_relates(rule)) {
        if (ha_placement_accepts(rule, one->node, ha_site_of(config, one->node)))
            return NULL;
        g_autofree char *title = ha_placement_title(rule), *demand = ha_placement_demand(rule);
        return g_strdup_printf("%s runs on %s, against %s (%s)", one->vm->name, one->node, title, demand);
    }
    for (guint i = 0; i < members->len; i++) {
        const HaViolationMember *other = &g_array_index(members, HaViolationMember, i);
        if (i == index || !violate(config, rule, one, other))
            continue;
        g_autofree char *title = ha_placement_title(rule);
        return g_strdup_printf(
            "%s on %s and %s on %s violate %s", one->vm->name, one->node, other->vm->name, other->node, title);
    }
    return NULL;
}

char *ha_violation_first(const HaConfig *config, const HaPlacement *rule, const GArray *members)
{
    char *text = NULL;

    for (guint i = 0; !text && i < members->len; i++)
        text = ha_violation_of(config, rule, members, i);
    return text;
}

gboolean ha_violation_is_near(const HaConfig *config, const HaPlacement *rule)
{
    g_autoptr(GPtrArray) subjects = ha_violation_subjects(config, rule);

    for (guint i = 0; i < subjects->len; i++) {
        const HaConfigVm *vm = subjects->pdata[i];
        for (guint j = 0; j < vm->places->len; j++) {
            const HaConfigPlace *place = vm->places->pdata[j];
            if (place->active && !ha_placement_accepts(rule, place->node, ha_site_of(config, place->node)))
                return TRUE;
        }
        if (ha_config_vm_acts(vm))
            return TRUE;
    }
    return FALSE;
}

const char *ha_violation_origin(const HaConfig *config, const GArray *members)
{
    for (guint i = 0; i < members->len; i++) {
        const HaViolationMember *member = &g_array_index(members, HaViolationMember, i);
        if (ha_override_of(config, member->vm->home) != HA_OVERRIDE_NONE)
            return member->vm->home;
    }
    return NULL;
}

char *ha_violation(const HaView *view, const HaPlacement *rule)
{
    g_autoptr(GArray) members = ha_violation_members(view, rule);

    return ha_violation_first(view->config, rule, members);
}
