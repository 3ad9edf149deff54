/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_placement - the named placement rules as a write will leave them, and the stickiness that they need. Plain
 * libxml2. Their constraints are written by io_cib_rules.h.
 */
#pragma once

#include "agent/io/cib/io_cib_build.h"

/**
 * io_cib_placement_after - the rules in the CIB's properties after @changes. They name VMs by their resource ids.
 * @members: IoCibMember*, and @groups: HaGroup*, ascending: all that there will be.
 * Returns: (transfer full); NULL if there will be no rule.
 */
HaPlacements *io_cib_placement_after(
    const IoCibBuild *build, const GPtrArray *changes, const GPtrArray *members, const GPtrArray *groups);

/** io_cib_placement_stick - give the meta attribute set hactl-sticky-ID to those of @members that are sticky
 * (HaPlacedVm), and take it from the others. @placements: nullable. */
void io_cib_placement_stick(const IoCibBuild *build, const HaPlacements *placements, const GPtrArray *members);
