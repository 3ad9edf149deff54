/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_restarts - check that every restart of a VM has an event: a recovery, a crash, an admin's request, or a move that
 * is reported as a restart. The event is required only if the leader, and the host on which the VM ended, could see the
 * cluster throughout.
 */
#ifndef SIM_RESTARTS_H
#define SIM_RESTARTS_H

#include "agent/sim/sim_world.h"

/** sim_restarts_down - the stay of @vm has just ended (sim_stay.h). */
void sim_restarts_down(Sim *sim, guint vm);
/** sim_restarts_boot - @vm has just booted. */
void sim_restarts_boot(Sim *sim, guint vm);
/** sim_restarts_note - a leader raises the event @note, for the first time. */
void sim_restarts_note(Sim *sim, const HaNote *note);
/** sim_restarts_look - fail if an event is overdue. */
void sim_restarts_look(Sim *sim);

#endif
