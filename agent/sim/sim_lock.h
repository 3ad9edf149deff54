/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_lock - a file server that keeps the image locks of a host that has lost its power, until its lease ends. */
#ifndef SIM_LOCK_H
#define SIM_LOCK_H

#include "agent/sim/sim_world.h"

/** sim_lock_plan - in a fifth of the seeds some VMs lie on such a server. Some time after @faults_end_ms, no VM may
 * stay down for a lock that has ended. The draws are its own. */
void sim_lock_plan(Sim *sim, gint64 faults_end_ms);

/** sim_lock_leave - the host that ran @vm has lost its power. */
void sim_lock_leave(Sim *sim, guint vm);
/** sim_lock_held - is the image of @vm locked by a dead host? */
gboolean sim_lock_held(const Sim *sim, guint vm);
/** sim_lock_agent_waits - does the start of @vm on @node go on, since no hactld would repeat it? */
gboolean sim_lock_agent_waits(const Sim *sim, guint node, guint vm);

/** sim_lock_report - add what hactld of @node finds of the locks to @report. */
void sim_lock_report(const Sim *sim, guint node, HaReport *report);

#endif
