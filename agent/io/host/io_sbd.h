/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_sbd - this host's sbd and corosync's timeouts, as the facts of ha_sbd.h. */
#ifndef IO_SBD_H
#define IO_SBD_H

#include "agent/core/fencing/ha_sbd.h"

/** io_sbd_ring - ask corosync. Returns: all zeros if it is not running. */
HaRing io_sbd_ring(void);

/** io_sbd_look - for io_facts_looks.c. */
void io_sbd_look(GPtrArray *facts);

#endif
