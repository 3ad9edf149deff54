/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_repair - the leader restores hard affinity and anti-affinity, and then returns VMs with failback to their
 * preferred hosts (docs/internals/states.md, rules R42 and R44). */
#pragma once

#include "agent/core/ha_core.h"

/** ha_repair_plan - the repair of @rule that is due. Returns: (transfer full) at least one move; NULL if none is. */
HaPlan *ha_repair_plan(const HaCore *core, const HaPlacement *rule);
