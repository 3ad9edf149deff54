/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_pools - determine which storage is the correct one at each path, for this host's report and for its resource
 * agent.
 */
#ifndef HD_POOLS_H
#define HD_POOLS_H

#include "agent/daemon/hd_daemon.h"

/** hd_pools_name - a definition was given here: its paths mean the disks that this host has, where no VM has run on
 * them yet. @needs: nullable. */
void hd_pools_name(HdDaemon *daemon, const HaNeeds *needs);

#endif
