/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_rules - the constraints that follow from the groups' policies: `hactl-rule-KIND-GROUP`. Plain libxml2.
 *
 * A few for each group, however many VMs it has: a constraint names the group's tag, which stands for all its VMs. They
 * are a function of the policies and of how many VMs a group has: one without VMs has no tag (io_cib_tag.h).
 * Only anti-affinity by site, and a large group's soft anti-affinity, name the VMs themselves.
 * Forms and scores were tried with crm_simulate (docs/groups.md, tests/unit/io/cib/test_cib_rules.c).
 */
#ifndef IO_CIB_RULES_H
#define IO_CIB_RULES_H

#include "agent/io/cib/io_cib_build.h"

typedef struct {
    const HaGroup *group; /* borrowed */
    guint n_vms;
} IoCibRulesGroup;

/**
 * io_cib_rules_put - bring the constraints to what @groups ask for: those missing or changed are made, others that
 * begin with hactl-rule- go, those that are right are left alone.
 * @groups: IoCibRulesGroup, every group there will be.
 * @members: IoCibMember*, ascending vm: every VM there will be.
 * @placements: nullable; the named rules (io_cib_rules_named.h).
 */
void io_cib_rules_put(
    const IoCibBuild *build, const GArray *groups, const GPtrArray *members, const HaPlacements *placements);

/** io_cib_rules_outdated - has an earlier hactl written a large group's soft anti-affinity as one constraint, or a
 * rule by site that outweighs the stickiness? */
gboolean io_cib_rules_outdated(const xmlNode *cib);

#endif
