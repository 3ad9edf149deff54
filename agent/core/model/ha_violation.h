/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_violation - do the running VMs violate a placement rule? Pure. */
#ifndef HA_VIOLATION_H
#define HA_VIOLATION_H

#include "agent/core/model/ha_view.h"

typedef struct {
    const HaConfigVm *vm;
    const char *node;
} HaViolationMember;

/** ha_violation_subjects - the VMs that @rule applies to, with all that a hard affinity binds them to.
 * Returns: (transfer container) HaConfigVm*, ascending name. */
GPtrArray *ha_violation_subjects(const HaConfig *config, const HaPlacement *rule);

/** ha_violation_running - those of them that run. Returns: (transfer full) HaViolationMember, which borrow from @view.
 */
GArray *ha_violation_running(const HaView *view, const HaPlacement *rule);

/** ha_violation_members - the same for a rule that the leader restores: a hard affinity or anti-affinity, or a pending
 * rule. None for any other, and none while one of its VMs is being started, stopped or moved. */
GArray *ha_violation_members(const HaView *view, const HaPlacement *rule);

/** ha_violation_of - Returns: (transfer full) how the member at @index violates the rule; NULL if it does not. */
char *ha_violation_of(const HaConfig *config, const HaPlacement *rule, const GArray *members, guint index);

/** ha_violation_first - the same for the first member that does. */
char *ha_violation_first(const HaConfig *config, const HaPlacement *rule, const GArray *members);

/** ha_violation - ha_violation_first of ha_violation_members. */
char *ha_violation(const HaView *view, const HaPlacement *rule);

/** ha_violation_is_near - does Pacemaker have one of the VMs of a rule about hosts active on a host that it excludes,
 * or is it acting on one? The hosts' reports may not show that yet, and a ban would stop the VM. */
gboolean ha_violation_is_near(const HaConfig *config, const HaPlacement *rule);

/** ha_violation_origin - the home host of one of @members whose drain or evacuation overrides the rules
 * (ha_override.h). Returns: borrowed, nullable. */
const char *ha_violation_origin(const HaConfig *config, const GArray *members);

#endif
