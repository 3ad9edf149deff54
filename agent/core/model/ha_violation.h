/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_violation - do a group's running VMs violate its hard affinity or anti-affinity? Pure. */
#ifndef HA_VIOLATION_H
#define HA_VIOLATION_H

#include "agent/core/model/ha_view.h"

typedef struct {
    const HaConfigVm *vm;
    const char *node;
} HaViolationMember;

/** ha_violation_members - the running VMs of @group, ascending name; none unless it has such a rule, or while one of
 * its VMs is being started, stopped or moved. Returns: (transfer full) HaViolationMember, which borrow from @view. */
GArray *ha_violation_members(const HaView *view, const HaGroup *group);

/** ha_violation_of - Returns: (transfer full) how the member at @index violates the rule; NULL if it does not. */
char *ha_violation_of(const HaConfig *config, const HaGroup *group, const GArray *members, guint index);

/** ha_violation - the same for the first member that does. */
char *ha_violation(const HaView *view, const HaGroup *group);

/** ha_violation_origin - the home host of one of @members whose drain or evacuation overrides the rules
 * (ha_override.h). Returns: borrowed, nullable. */
const char *ha_violation_origin(const HaConfig *config, const GArray *members);

#endif
