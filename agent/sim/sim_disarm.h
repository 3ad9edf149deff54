/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_disarm - simulate a disarmed cluster: Pacemaker fences no host and acts on no VM until the end time in the CIB,
 * whichever hosts are alive then (io_cib_disarm.h).
 */
#ifndef SIM_DISARM_H
#define SIM_DISARM_H

#include "agent/sim/sim_world.h"

/** sim_disarm_set - what the CIB has of it from now on. @text: ha_disarm_format(); NULL: nothing. */
void sim_disarm_set(Sim *sim, const char *text);
/** sim_disarm_holds - by the DC's clock. */
gboolean sim_disarm_holds(const Sim *sim);

/** sim_disarm_check - @changes of hactl's: while it holds there may be none that Pacemaker would have to act on. Fails
 * with SIM_UNTIMELY. */
void sim_disarm_check(Sim *sim, const GPtrArray *changes);

/** sim_disarm_ask - as `hactl disarm --for` and, with 0 seconds, `hactl arm --force`, on @node. */
void sim_disarm_ask(Sim *sim, guint node, gint64 for_s);

/** sim_disarm_play - all is at rest: the cluster is disarmed, hosts lose each other or their power, an admin asks for a
 * drain all the same. Afterwards everything has to run again, and what ran on was not started anew. */
void sim_disarm_play(Sim *sim);

#endif
