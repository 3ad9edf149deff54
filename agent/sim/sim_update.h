/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_update - simulate host updates: what each host's hactld does for `hactl update`, and the ways in which that
 * fails.
 */
#ifndef SIM_UPDATE_H
#define SIM_UPDATE_H

#include "agent/core/model/ha_report.h"
#include "agent/sim/sim_world.h"
#include "agent/wire/wire_cast.h"

/** sim_update_take - @node's hactld has heard an order, for whomever. */
void sim_update_take(Sim *sim, guint node, const WireUpdateOrder *sent);
/** sim_update_report - what it says of its own, while the cluster has an update under way. */
void sim_update_report(const Sim *sim, guint node, HaReport *report);

/** sim_update_unsettled - Returns: (transfer full) why it is not over; NULL: none is under way, or it stands still. */
char *sim_update_unsettled(const Sim *sim);

#endif
