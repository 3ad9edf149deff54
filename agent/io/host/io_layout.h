/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_layout - report which corosync.conf this host has on disk and which it is running: the facts for the health check
 * "corosync-conf" (ha_layout.h). */
#ifndef IO_LAYOUT_H
#define IO_LAYOUT_H

#include <glib.h>

/** io_layout_look - for io_facts_looks.c. */
void io_layout_look(GPtrArray *facts);

#endif
