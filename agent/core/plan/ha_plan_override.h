/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_plan_override - drains that no placement can complete within the groups' hard affinity and anti-affinity. Pure.
 *
 * The plan is first made with all rules. The VMs that it leaves behind are then exempted from their groups' affinity,
 * and the plan is made again. The second plan is used if it is better and ha_override.h allows it. If it is only
 * better, the first one names --suspend-rules as the remedy.
 */
#ifndef HA_PLAN_OVERRIDE_H
#define HA_PLAN_OVERRIDE_H

#include "agent/core/model/ha_override.h"
#include "agent/core/plan/ha_plan.h"

/* Plans the drain of @nodes (char*) in @view, in which VMs may be exempt. Returns: (transfer full). */
typedef HaPlan *(*HaPlanEmpty)(const HaView *view, const GPtrArray *nodes, gconstpointer data);

/**
 * ha_plan_override - a VM is also exempt if its migrations have failed repeatedly, to every host that keeps the rule.
 * @permit: nullable. @tried: nullable, vm -> GPtrArray of the targets that failed.
 * Returns: (transfer full) one of the plans of @plan_empty.
 */
HaPlan *ha_plan_override(const HaView *view, const HaLimits *limits, const GPtrArray *nodes, const HaPermit *permit,
    GHashTable *tried, HaPlanEmpty plan_empty, gconstpointer data);

/** ha_plan_override_part - @move, which was planned with the rest of its group, begins without them. */
void ha_plan_override_part(const HaView *view, HaPlanMove *move, HaOverride override);

/**
 * ha_plan_override_block - for displays, without a whole plan: has @vm a target, as its host's drain treats the rules?
 * @node: where it runs. Returns: HA_BLOCK_NONE, HA_BLOCK_NO_TARGET or HA_BLOCK_TOGETHER.
 */
HaBlock ha_plan_override_block(const HaView *view, const char *vm, const char *node);

/** ha_plan_override_way_out - Returns: (transfer full) the remedy, if only its group's hard affinity keeps @vm on a
 * host that is being drained; else NULL. */
char *ha_plan_override_way_out(const HaView *view, const char *vm);

#endif
