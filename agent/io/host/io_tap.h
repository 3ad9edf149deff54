/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_tap - check that the tap devices of running VMs are still attached to their bridges. A restart of the host's
 * network recreates a bridge without them.
 */
#ifndef IO_TAP_H
#define IO_TAP_H

#include <glib.h>

/**
 * io_tap_read - a fact "tap" for each card of a running VM that is not where it belongs.
 * @root: "" but in tests: before /sys. @xml: of the running domain. @facts: HaFact*: subject "DEVICE VM", text the
 * bridge.
 */
void io_tap_read(const char *root, const char *vm, const char *xml, GPtrArray *facts);

/** io_tap_look - of all VMs that run on this host (IoFactsLook). Says nothing while libvirt is away. */
void io_tap_look(GPtrArray *facts);

#endif
