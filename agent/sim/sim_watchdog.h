/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_watchdog - sbd: hosts that reset themselves, and how long the others wait for that.
 *
 * Without a disk, a host resets when it has lost quorum. With a disk, it resets when it reads a request to do so there,
 * or when it has lost both quorum and the disk. The two sides run independently of each other, so a wait that is too
 * short shows as a VM that runs twice.
 */
#ifndef SIM_WATCHDOG_H
#define SIM_WATCHDOG_H

#include "agent/sim/sim_world.h"

/** sim_watchdog_set_fencing - from now on hosts are fenced by @methods, a set of SimFenceMethod. */
void sim_watchdog_set_fencing(Sim *sim, guint methods);

/**
 * sim_watchdog_fence - no device has fenced @node: turn to sbd, and set the host's `watchdog.assumed_ms`.
 * Returns: FALSE if there is no sbd, or if the hosts with quorum cannot write to its disk.
 */
gboolean sim_watchdog_fence(Sim *sim, guint node);

#endif
