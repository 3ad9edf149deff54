/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_plan_repair - live migrations that restore a hard placement rule (ha_violation.h). Pure. */
#ifndef HA_PLAN_REPAIR_H
#define HA_PLAN_REPAIR_H

#include "agent/core/plan/ha_plan.h"

/* Who asks for these moves. Their reason is HA_REASON_BALANCE, since released versions reject any new one. */
#define HA_REPAIR_BY "group-rule"

/**
 * ha_plan_repair - for anti-affinity, the move of the smallest VM that has a target, with the VMs that it is bound to.
 * For a pending rule about hosts, that of the first. For affinity, the moves that bring
 * the whole group onto one host with the least memory to copy; they all begin together. VMs that
 * return to their home host are preferred. A VM that waits for a retry is passed over, so that another one is tried.
 * @tried: nullable, vm -> GPtrArray of nodes that are its last choice.
 * Returns: (transfer full); NULL if the rule holds, or if no live migration can restore it now.
 */
HaPlan *ha_plan_repair(const HaView *view, const HaLimits *limits, const HaPlacement *rule, GHashTable *tried);

/** ha_plan_repair_all - all such steps, one after the other, until the hard @rule holds.
 * @ret_left: (transfer full) the violation that remains; NULL if none does. Returns: (transfer full). */
HaPlan *ha_plan_repair_all(const HaView *view, const HaLimits *limits, const HaPlacement *rule, char **ret_left);

/**
 * ha_plan_repair_obstacle - what keeps one VM from a host that would restore the rule: the VM's own state, or a
 * location constraint. A lack of hosts or memory does not count, since the violation's own problem reports that.
 * @members: ha_violation_members. @ret_remedy: (transfer full), may be NULL; set only with a result.
 * Returns: (transfer full); NULL if there is no such obstacle.
 */
char *ha_plan_repair_obstacle(
    const HaView *view, const HaPlacement *rule, const GArray *members, guint index, char **ret_remedy);

#endif
