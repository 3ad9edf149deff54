/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_links - the state of corosync's links from this host to the other members, as facts (ha_links.h). */
#ifndef IO_LINKS_H
#define IO_LINKS_H

#include <glib.h>

/** io_links_look - for io_facts_looks.c, every HA_LINKS_EVERY_S. Blocks. */
void io_links_look(GPtrArray *facts);

#endif
