/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the placement rules say about one VM, wherever the others are. */
#include "agent/core/model/ha_rules.h"

#include <string.h>

#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

HaPlacementIter ha_rules_for(const HaConfig *config, const HaConfigVm *vm)
{
    return vm ? ha_placements_of_vm(config->placements, ha_config_group_of(config, vm), vm->name)
              : (HaPlacementIter){0};
}

gboolean ha_rules_has(const HaConfig *config, const HaConfigVm *vm, HaPlacementKind kind)
{
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (rule->kind == kind)
            return TRUE;
    return FALSE;
}

gboolean ha_rules_relate(const HaConfig *config, const HaConfigVm *vm)
{
    return ha_rules_has(config, vm, HA_PLACEMENT_APART) || ha_rules_has(config, vm, HA_PLACEMENT_TOGETHER);
}

gboolean ha_rules_hard_affinity(const HaConfig *config, const HaConfigVm *vm)
{
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (ha_placement_relates(rule) && rule->strength == HA_RULE_HARD)
            return TRUE;
    return FALSE;
}

char *ha_rules_affinity_text(const HaConfig *config, const HaConfigVm *vm)
{
    GString *text = g_string_new(NULL);
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *title = ha_placement_title(rule);
        if (ha_placement_relates(rule) && rule->strength == HA_RULE_HARD)
            g_string_append_printf(text, "%s%s", text->len ? " or " : "", title);
    }
    return g_string_free(text, FALSE);
}

gboolean ha_rules_binding(const HaConfig *config, const HaConfigVm *vm, HaPlacement *ret_rule)
{
    const HaPlacedVm *placed = vm ? ha_placements_vm(config->placements, vm->name) : NULL;
    const HaGroup *group = vm ? ha_config_group_of(config, vm) : NULL;

    if (placed && placed->bond) {
        *ret_rule = *ha_placements_find(config->placements, placed->bond);
        return TRUE;
    }
    return group && ha_placement_of_group(group, 0, ret_rule) && ha_placement_binds(ret_rule);
}

const char *ha_rules_bond(const HaConfig *config, const HaConfigVm *vm)
{
    HaPlacement rule;

    return ha_rules_binding(config, vm, &rule) ? rule.name : NULL;
}

guint32 ha_rules_group_stickiness(const HaGroup *group)
{
    gboolean hard = group && group->affinity != HA_AFFINITY_NONE && group->affinity_strength == HA_RULE_HARD;

    return hard ? HA_SCORE_STICKINESS_HARD : HA_SCORE_STICKINESS;
}

guint32 ha_rules_stickiness(const HaConfig *config, const HaConfigVm *vm)
{
    return ha_placements_is_sticky(config->placements, vm->name)
               ? HA_SCORE_STICKINESS_RULE
               : ha_rules_group_stickiness(ha_config_group_of(config, vm));
}

/* Without db1, "db1 apart from @web" would separate the VMs of web from each other. */
static gboolean keeps_meaning(const HaPlacement *old, const HaPlacement *rule)
{
    return (rule->vms->len || rule->groups->len) && ha_placement_pairs(old, 0, 0) == ha_placement_pairs(rule, 0, 0);
}

void ha_rules_follow(const HaConfig *config, GPtrArray *changes)
{
    const guint n_changes = changes->len;

    for (guint i = 0; config->placements && i < config->placements->rules->len; i++) {
        const HaPlacement *old = config->placements->rules->pdata[i];
        g_autoptr(HaPlacement) rule = NULL;
        gboolean replaced = FALSE;
        for (guint j = 0; j < n_changes; j++) {
            const HaChange *change = changes->pdata[j];
            replaced |=
                ha_change_is_placement(change) && g_str_equal(change->name + strlen(HA_PLACEMENT_PROPERTY), old->name);
            if ((change->kind != HA_CHANGE_VM_REMOVE && change->kind != HA_CHANGE_VM_RENAME) ||
                !ha_strings_find(old->vms, change->vm))
                continue;
            rule = rule ? rule : ha_placement_copy(old);
            ha_placement_rename_vm(rule, change->vm, change->new_name);
        }
        if (rule && !replaced)
            g_ptr_array_add(changes, ha_change_placement(rule->name, keeps_meaning(old, rule) ? rule : NULL));
    }
}

/* ---- rules about hosts ---- */

static gboolean rejects(const HaConfig *config, const HaPlacement *rule, const char *node)
{
    return (rule->kind == HA_PLACEMENT_ONLY_ON || rule->kind == HA_PLACEMENT_NOT_ON) &&
           !ha_placement_accepts(rule, node, ha_site_of(config, node));
}

gboolean ha_rules_wants(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (rejects(config, rule, node))
            return FALSE;
    return TRUE;
}

gboolean ha_rules_ban(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (ha_placement_bans(rule) && rejects(config, rule, node))
            return TRUE;
    return FALSE;
}

gboolean ha_rules_prefers(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    HaPlacementIter iter = ha_rules_for(config, vm);

    HA_EACH_PLACEMENT (rule, iter)
        if (rule->kind == HA_PLACEMENT_PREFER && ha_placement_accepts(rule, node, ha_site_of(config, node)))
            return TRUE;
    return !ha_rules_has(config, vm, HA_PLACEMENT_PREFER);
}

gint ha_rules_score(const HaConfig *config, const HaConfigVm *vm, const char *node)
{
    HaPlacementIter iter = ha_rules_for(config, vm);
    gint score = 0;

    HA_EACH_PLACEMENT (rule, iter)
        if (!ha_placement_relates(rule) && !ha_placement_bans(rule) &&
            ha_placement_accepts(rule, node, ha_site_of(config, node)))
            score += ha_placement_score(rule);
    return score;
}
