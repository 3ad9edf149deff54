/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mtu - the effective MTU of a bridge's uplink: the smallest MTU of its network cards. The bridge's own MTU is less
 * useful, because the kernel derives it from all ports, including those of VMs.
 */
#ifndef IO_MTU_H
#define IO_MTU_H

#include <glib.h>

/** io_mtu_read - a fact "mtu" for each bridge that leads out: subject its name, text the card, value the MTU. @root: ""
 * but in tests: before /sys. */
void io_mtu_read(const char *root, GPtrArray *facts);

/** io_mtu_look - of this host (IoFactsLook). */
void io_mtu_look(GPtrArray *facts);

#endif
