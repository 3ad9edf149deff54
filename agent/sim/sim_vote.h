/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_vote - simulate a quorum server's tie-breaking vote, like that of corosync-qnetd with the algorithm ffsplit.
 *
 * The vote matters only to a partition with exactly half of the hosts. Of two halves, the one with more hosts that
 * reach the server gets it, then the one that had quorum last, then the one with the lowest node ID. corosync holds a
 * new membership back until the server has decided, so both become known together.
 */
#ifndef SIM_VOTE_H
#define SIM_VOTE_H

#include "agent/sim/sim_world.h"

#define SIM_VOTE_DECIDES_MS 5000 /* at most */

/** sim_vote_cast - new partitions have formed: set each host's `voted`. */
void sim_vote_cast(Sim *sim);

/** sim_vote_reached - does @node have power, and a connection to a running quorum server? */
gboolean sim_vote_reached(const Sim *sim, guint node);

#endif
