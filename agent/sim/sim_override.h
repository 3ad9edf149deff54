/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_override - the check of migrations that override a hard affinity or anti-affinity.
 *
 * They are allowed only off a host that is failing, shutting down, or drained with --suspend-rules; only if no
 * placement keeps the rule; and only until the rule can be repaired. The search for placements here is not the
 * planner's.
 */
#ifndef SIM_OVERRIDE_H
#define SIM_OVERRIDE_H

#include "agent/sim/sim_world.h"

/** sim_override_decide - @leader has just decided @changes (HaChange*), which move @vm: sets SimVm.overrides. */
void sim_override_decide(Sim *sim, guint leader, const GPtrArray *changes, guint vm);

/** sim_override_unrepaired - Returns: (transfer full) an overridden rule that live migrations could restore now; NULL
 * if there is none. */
char *sim_override_unrepaired(const Sim *sim, guint leader);

/** sim_override_plant - spoil @effect, a change, for SIM_PLANT_CROWD or SIM_PLANT_NO_REPAIR. */
void sim_override_plant(const Sim *sim, HaEffect *effect);

#endif
