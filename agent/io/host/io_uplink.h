/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_uplink - check that a bridge, or another interface that VMs use, has an uplink. Its existence is not enough: if a
 * network card is renamed by an upgrade, the bridge still exists but is connected to nothing.
 */
#ifndef IO_UPLINK_H
#define IO_UPLINK_H

#include <glib.h>

/**
 * io_uplink_read - a fact "uplink" for each bridge, and for each other interface that is in none. Also HA_BOND_CARRIES.
 * @root: "" but in tests: before /sys. @facts: HaFact*: subject its name; value 1: it leads out; else text: why not.
 */
void io_uplink_read(const char *root, GPtrArray *facts);

/** io_uplink_look - of this host (IoFactsLook). */
void io_uplink_look(GPtrArray *facts);

#endif
