/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_reach - does the network know where a VM is that has moved?
 *
 * The host that it left looks at its own bridges: they must have heard the guest from elsewhere. While they have not,
 * its report says so, and the VM's new host has QEMU announce the guest once more: 2 s and 10 s after it came, then
 * each minute. Only then, since that marks the domain as tainted (custom-monitor) in libvirt.
 */
#ifndef HD_REACH_H
#define HD_REACH_H

#include "agent/daemon/hd_daemon.h"
#include "agent/io/libvirt/io_progress.h"

/** hd_reach_left - @line: nullable; what the agent last said of @vm's migration, perhaps that it has completed. */
void hd_reach_left(HdDaemon *daemon, const char *vm, const IoProgressLine *line);

#endif
