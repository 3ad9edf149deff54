/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_leave - simulate a host's orderly shutdown, as hactl-handover.service and Pacemaker perform it, and its next
 * boot.
 */
#ifndef SIM_LEAVE_H
#define SIM_LEAVE_H

#include "agent/sim/sim_world.h"

/** sim_leave_begin - `reboot` on @node; it is not being shut down already. */
void sim_leave_begin(Sim *sim, guint node);

#endif
