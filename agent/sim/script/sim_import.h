/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_import - a live cluster's own account of itself (`hactl status --json`) as a simulated cluster.
 *
 * Taken over: nodes with state, site, standby, drain, memory and cores; VMs with place, size, home and whether they are
 * wanted; the DC, the leader, the limits, the placement strategy, a third vote, how hosts without power are fenced.
 * A VM that hactl does not manage takes its memory from its host for good. Not
 * in the account, and so not simulated: what a VM needs besides memory (disks, bridges, devices; but a VM that is
 * to leave a drained host keeps its local disk or device), and constraints that an admin wrote by hand.
 */
#ifndef SIM_IMPORT_H
#define SIM_IMPORT_H

#include "agent/sim/sim_world.h"

/**
 * sim_import - the cluster, before sim_start.
 * @path: borrowed; the file, "-" for standard input.
 * @ret_leader: whose hactld is to start first; SIM_NOBODY when nobody led.
 * Returns: (transfer full); NULL and @error when it is no such account, or too big for the simulator.
 */
Sim *sim_import(const char *path, guint64 seed, guint *ret_leader, GError **error);

/** sim_import_resume - let the unfinished drains go on. They wait for this, so that the prediction has their moves. */
void sim_import_resume(Sim *sim);

#endif
