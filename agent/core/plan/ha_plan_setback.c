/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_setback.h"

#include "agent/core/plan/ha_plan_waves.h"

HaSetback ha_plan_setback(const HaLimits *limits, const char *vm)
{
    return limits->setback ? limits->setback(limits->setback_data, vm) : (HaSetback){0};
}

GPtrArray *ha_plan_setback_avoided(GHashTable *tried, const char *vm, guint forgiven)
{
    const GPtrArray *failed = tried ? g_hash_table_lookup(tried, vm) : NULL;
    GPtrArray *avoided = g_ptr_array_new();

    for (guint i = forgiven; failed && i < failed->len; i++)
        g_ptr_array_add(avoided, failed->pdata[i]);
    return avoided;
}

const char *ha_plan_setback_pick(const HaView *view, HaPlanMove *move, HaPromises *promises, GHashTable *tried)
{
    for (guint forgiven = 0;; forgiven++) {
        g_autoptr(GPtrArray) avoided = ha_plan_setback_avoided(tried, move->vm, forgiven);
        g_ptr_array_unref(move->candidates);
        const char *node = ha_place_pick(view, move->vm, promises, avoided, &move->candidates);
        if (node || !avoided->len)
            return node;
    }
}

static gboolean is_held(const HaLimits *limits, const HaPlanMove *move)
{
    return (move->block != HA_BLOCK_NONE && move->block != HA_BLOCK_NO_TARGET) ||
           ha_plan_setback(limits, move->vm).waits;
}

static gboolean is_group_held(const HaView *view, const HaLimits *limits, const HaPlan *plan, const char *group)
{
    for (guint i = 0; group && i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (ha_plan_bound(view, move->vm) == group && is_held(limits, move))
            return TRUE;
    }
    return FALSE;
}

gboolean ha_plan_setback_yield(const HaView *view, const HaLimits *limits, HaPlan *plan)
{
    gboolean holds_place = FALSE, lacks_place = FALSE;

    for (guint i = 0; i < plan->moves->len; i++) {
        HaPlanMove *move = plan->moves->pdata[i];
        move->yields = is_held(limits, move) || is_group_held(view, limits, plan, ha_plan_bound(view, move->vm));
        holds_place |= move->yields && move->to;
        lacks_place |= !move->yields && !move->to;
    }
    return holds_place && lacks_place;
}
