/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The manifest's named placement rules. */
#include "agent/core/requests/ha_apply_pass.h"

#include "agent/core/requests/ha_placement_check.h"
#include "agent/core/util/ha_sorted.h"

#define RULES "rules"

void ha_apply_rules(HaApplyPass *pass)
{
    const HaPlacements *known = pass->config->placements;

    for (guint i = 0; i < pass->manifest->rules->len; i++) {
        const HaPlacement *rule = pass->manifest->rules->pdata[i], *old = ha_placements_find(known, rule->name);
        if (old && ha_placement_equal(old, rule))
            continue;
        ha_apply_say(pass, old ? HA_APPLY_CHANGE : HA_APPLY_ADD, RULES, rule->name,
            old ? ha_field_changes(ha_placement_fields, old, rule) : ha_placement_text(rule));
        g_ptr_array_add(pass->late, ha_change_placement(rule->name, rule));
    }
    for (guint i = 0; known && i < known->rules->len; i++) {
        const char *name = ((const HaPlacement *)known->rules->pdata[i])->name;
        if (ha_sorted_find(pass->manifest->rules, name))
            continue;
        ha_apply_say(
            pass, pass->flags.prune ? HA_APPLY_REMOVE : HA_APPLY_LEAVE, RULES, name, g_strdup("not in the manifest"));
        if (pass->flags.prune)
            g_ptr_array_add(pass->late, ha_change_placement(name, NULL));
    }
}

static GPtrArray *rules_after(const HaApplyPass *pass)
{
    GPtrArray *rules = ha_placements_copy_rules(pass->flags.prune ? NULL : pass->config->placements);

    for (guint i = 0; i < pass->manifest->rules->len; i++)
        ha_sorted_put(rules, ha_placement_copy(pass->manifest->rules->pdata[i]));
    return rules;
}

void ha_apply_check_rules(HaApplyPass *pass, const GPtrArray *groups, const GPtrArray *members)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(pass->view);

    for (guint i = 0; i < pass->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)pass->config->nodes->pdata[i])->node;
        ha_suppose_site(suppose, node, ha_apply_site_after(pass, node));
    }
    ha_suppose_groups(suppose, groups);
    ha_suppose_placements(suppose, rules_after(pass), members);
    char *why = ha_placement_check_all(pass->view, ha_suppose_view(suppose));
    if (why)
        ha_apply_say(
            pass, HA_APPLY_REFUSE, ha_suppose_view(suppose)->config->placements ? RULES : HA_APPLY_GROUPS, NULL, why)
            ->names_group = TRUE;
}
