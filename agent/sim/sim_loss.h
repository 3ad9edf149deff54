/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_loss - check that the prediction of `hactl capacity` for the loss of a host matches what then happens. */
#ifndef SIM_LOSS_H
#define SIM_LOSS_H

#include "agent/sim/sim_world.h"

/**
 * sim_loss_play - ask the leader what the loss of @node would do, switch that host off for good, and compare.
 * Does nothing unless sim_loss_is_possible().
 */
void sim_loss_play(Sim *sim, guint node);
/** sim_loss_is_possible - is the cluster at rest, with a quorum even without @node, and no VM on local disks there? */
gboolean sim_loss_is_possible(Sim *sim, guint node);

#endif
