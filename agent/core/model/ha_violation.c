/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_violation.h"

#include "agent/core/model/ha_override.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"

GArray *ha_violation_members(const HaView *view, const HaGroup *group)
{
    GArray *members = g_array_new(FALSE, FALSE, sizeof(HaViolationMember));
    gboolean hard = ha_rules_hard_affinity(group);

    for (guint i = 0; hard && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_config_group_of(view->config, vm) != group)
            continue;
        HaViolationMember member = {vm, ha_view_where(view, vm->name).node};
        if (vm->pin || vm->off.since_s || ha_config_vm_acts(vm))
            return g_array_set_size(members, 0);
        if (member.node)
            g_array_append_val(members, member);
    }
    return members;
}

char *ha_violation_of(const HaConfig *config, const HaGroup *group, const GArray *members, guint index)
{
    const HaViolationMember *one = &g_array_index(members, HaViolationMember, index);
    gboolean apart = group->affinity == HA_AFFINITY_APART, by_site = ha_group_apart_by_site(group);

    for (guint i = 0; i < members->len; i++) {
        const HaViolationMember *other = &g_array_index(members, HaViolationMember, i);
        gboolean same = by_site ? ha_site_same(config, one->node, other->node) : g_str_equal(one->node, other->node);
        if (i == index || same != apart)
            continue;
        g_autofree char *rule = ha_rules_affinity_text(group);
        return g_strdup_printf(
            "%s on %s and %s on %s violate %s", one->vm->name, one->node, other->vm->name, other->node, rule);
    }
    return NULL;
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

char *ha_violation(const HaView *view, const HaGroup *group)
{
    g_autoptr(GArray) members = ha_violation_members(view, group);
    char *text = NULL;

    for (guint i = 0; !text && i < members->len; i++)
        text = ha_violation_of(view->config, group, members, i);
    return text;
}
