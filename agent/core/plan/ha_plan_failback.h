/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_plan_failback - the live migrations that return a VM to a preferred host (ha_failback.h). Pure. */
#pragma once

#include "agent/core/plan/ha_plan.h"

/** ha_plan_failback_unit - the VMs that return as one: @vm, which runs, and the running VMs that an affinity, hard or
 * soft, keeps with it. Returns: (transfer container) const HaConfigVm*, @vm first. */
GPtrArray *ha_plan_failback_unit(const HaView *view, const HaConfigVm *vm);

/**
 * ha_plan_failback - the moves to begin now, against no rule and no constraint, whether hard or soft. A unit that is
 * only softly together moves one VM at a time, but only to a host that can take all of it.
 * @unit: ha_plan_failback_unit.
 * @hosts: char*: the preferred hosts that have been healthy for long enough.
 * @failed: nullable: the target of the last attempt, which is the last choice.
 * @obstacles: char*, owned; gets a sentence for each host that cannot take the unit.
 * Returns: (transfer full); NULL if none can.
 */
HaPlan *ha_plan_failback(const HaView *view, const HaLimits *limits, const GPtrArray *unit, const GPtrArray *hosts,
    const char *failed, GPtrArray *obstacles);
