/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_reach - check that the network has learned a VM's new location after a migration.
 *
 * The source host checks its own bridges, which must have seen the guest's traffic arrive from elsewhere. Until they
 * have, its report says so, and the VM's new host has QEMU announce the guest again: 2 s and 10 s after its arrival,
 * then every minute. This is done only in that case, because it marks the domain as tainted (custom-monitor) in
 * libvirt.
 */
#ifndef HD_REACH_H
#define HD_REACH_H

#include "agent/daemon/hd_daemon.h"
#include "agent/io/libvirt/io_progress.h"

/** hd_reach_left - @line: nullable; what the agent last said of @vm's migration, perhaps that it has completed. */
void hd_reach_left(HdDaemon *daemon, const char *vm, const IoProgressLine *line);

#endif
