/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_failback - the checks on a VM's return to a preferred host, and the seeds that draw it. That the return happens
 * in time is checked by sim_progress.h. */
#pragma once

#include "agent/sim/sim_world.h"

/** sim_failback_draw - before sim_start: give the seed's groups failback, and preferred hosts where they have none. */
void sim_failback_draw(Sim *sim);

/** sim_failback_watch - after every event: since when each host has been fit. */
void sim_failback_watch(Sim *sim);

/** sim_failback_pin - @leader has decided on @change, a PIN_SET. Returns: TRUE if it is a failback, which is checked.
 */
gboolean sim_failback_pin(Sim *sim, guint leader, const HaChange *change);

/** sim_failback_targets - Returns: bit mask: the hosts to which @vm, which runs on @at, certainly has to return once
 * the delay is over, if they can take it. 0 where hactl has a choice. */
guint sim_failback_targets(const Sim *sim, const SimVm *vm, guint at);
