/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_beat - simulate heartbeats on shared storage, and check that the state of a lost host is derived correctly from
 * them.
 */
#ifndef SIM_BEAT_H
#define SIM_BEAT_H

#include "agent/sim/sim_world.h"

/** sim_beat_stop - the hactld of @node writes no more. */
void sim_beat_stop(Sim *sim, guint node);
/** sim_beat_report - what @node writes, and reads of hosts that it does not hear, put into @report. */
void sim_beat_report(const Sim *sim, guint node, HaReport *report);
/** sim_beat_check - does the leader take a lost host for what it is? */
void sim_beat_check(Sim *sim);

#endif
