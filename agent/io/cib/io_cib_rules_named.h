/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_rules_named - the constraints for named placement rules. Plain libxml2.
 *
 *   hactl-rule-hosts-RULE      a rule about hosts; it names groups by their tags
 *   hactl-rule-pair.N-RULE     one pair of an affinity or anti-affinity (ha_colocations.h)
 *   hactl-rule-link.N-GROUP    the same for a group that overlaps with named rules
 *   hactl-rule-floor           a base score for all VMs that are kept apart by such pairs
 */
#pragma once

#include <libxml/tree.h>

#include "agent/core/model/ha_placements.h"

/** io_cib_rules_named_put - add them to @constraints. @placements: by resource ids, linked with @groups (HaGroup*). */
void io_cib_rules_named_put(xmlNode *constraints, const HaPlacements *placements, const GPtrArray *groups);
