/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_apart.h"

/* One number for each side, or a single one if each VM is apart from every other. */
static guint32 n_numbers(const HaPlacement *rule)
{
    if (rule->kind != HA_PLACEMENT_APART)
        return 0;
    return rule->groups->len ? rule->vms->len + rule->groups->len : 1;
}

/* @rule: NULL for the number after the last. */
static guint32 first_number(const HaPlacements *placements, const HaPlacement *rule)
{
    guint32 number = 0;

    for (guint i = 0; placements && i < placements->rules->len && placements->rules->pdata[i] != rule; i++)
        number += n_numbers(placements->rules->pdata[i]);
    return number;
}

void ha_apart_reserve(HaProblem *problem, const HaConfig *config)
{
    g_assert(problem->n_apart == 0);
    problem->n_apart = first_number(config->placements, NULL);
}

gboolean ha_apart_fill(
    HaProblem *problem, const HaConfig *config, const HaConfigVm *vm, HaRuleStrength least, HaSolveVm *out)
{
    const HaPlacedVm *placed = vm->exempt ? NULL : ha_placements_vm(config->placements, vm->name);
    gboolean left_out = FALSE;

    if (!placed)
        return FALSE;
    g_autoptr(GArray) joins = g_array_new(FALSE, FALSE, sizeof(guint32));
    g_autoptr(GArray) avoids = g_array_new(FALSE, FALSE, sizeof(guint32));
    for (guint i = 0; i < placed->rules->len; i++) {
        const HaPlacement *rule = placed->rules->pdata[i];
        guint32 n = n_numbers(rule), first = n ? first_number(config->placements, rule) : 0;
        guint32 own = first + (n > 1 ? (guint32)ha_placement_side(rule, placed->vm, placed->group) : 0);
        left_out |= n && rule->strength < least;
        for (guint32 number = first; number < first + n; number++) {
            if (number == own)
                g_array_append_val(joins, number);
            if (rule->strength >= least && (number != own || n == 1))
                g_array_append_val(avoids, number);
        }
    }
    out->joins = ha_problem_keep_numbers(problem, joins);
    out->avoids = ha_problem_keep_numbers(problem, avoids);
    return left_out;
}
