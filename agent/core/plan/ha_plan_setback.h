/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_setback - how failed migrations change a plan, so that one VM that keeps failing holds up no other. Pure.
 *
 * While a VM waits for its retry, other VMs may take the place that was planned for it.
 */
#ifndef HA_PLAN_SETBACK_H
#define HA_PLAN_SETBACK_H

#include "agent/core/plan/ha_plan.h"

/** ha_plan_setback - Returns: all 0 if @limits has no record of failures. */
HaSetback ha_plan_setback(const HaLimits *limits, const char *vm);

/**
 * ha_plan_setback_avoided - the targets to pass over for @vm. A caller that finds no other target asks again with
 * @forgiven one higher, so that the retries take turns among the targets that have failed.
 * @tried: nullable, vm -> GPtrArray of the targets that failed, in the order of their last failures.
 * Returns: (transfer container) char*: these, without the first @forgiven. May be empty.
 */
GPtrArray *ha_plan_setback_avoided(GHashTable *tried, const char *vm, guint forgiven);

/**
 * ha_plan_setback_pick - ha_place_pick() for the VM of @move, whose candidates are replaced. A target that has failed
 * is passed over while there is another. If all have failed, they take turns.
 * @tried: as above.
 * Returns: borrowed; NULL if no host can take the VM.
 */
const char *ha_plan_setback_pick(const HaView *view, HaPlanMove *move, HaPromises *promises, GHashTable *tried);

/**
 * ha_plan_setback_yield - set `yields` in the moves of @plan that cannot begin now: the VM waits for a retry, or it has
 * to stay together with a VM that waits or cannot migrate.
 * Returns: TRUE if one of them has a target while another move lacks one.
 */
gboolean ha_plan_setback_yield(const HaView *view, const HaLimits *limits, HaPlan *plan);

#endif
