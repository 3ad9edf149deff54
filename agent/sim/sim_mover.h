/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_mover - simulate the mover, the process that runs a live migration outside Pacemaker (ha_mark.h), and the part of
 * hactld that starts it. Both use the product's own decision code.
 */
#ifndef SIM_MOVER_H
#define SIM_MOVER_H

#include "agent/sim/sim_world.h"

/** sim_mover_take_turns - as hd_mover.c does on @node. */
void sim_mover_take_turns(Sim *sim, guint node);
void sim_mover_report(const Sim *sim, guint node, HaReport *report);

/** sim_mover_ended - the migration of @vm that the mover on @node has begun is over. @failure: nullable. */
void sim_mover_ended(Sim *sim, guint node, guint vm, const char *failure);
/** sim_mover_kill - for good: systemd cannot restart it. */
void sim_mover_kill(Sim *sim, guint node, guint vm);
/** sim_mover_lost - @node has lost its memory. */
void sim_mover_lost(Sim *sim, guint node);

/** sim_mover_works, sim_mover_died - what the monitor of @vm on @node finds (ra_mover.h). */
gboolean sim_mover_works(const Sim *sim, guint node, guint vm);
gboolean sim_mover_died(const Sim *sim, guint node, guint vm);

#endif
