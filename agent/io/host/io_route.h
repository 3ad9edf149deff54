/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_route - this host's address on the migration network that hactl.conf names (ha_ground_route.h). */
#ifndef IO_ROUTE_H
#define IO_ROUTE_H

#include <glib.h>

/** io_route_look - an IoFactsLook. Adds that address where a network is named, and the top speeds that are known. */
void io_route_look(GPtrArray *facts);

/** io_route_address - the first address that is meant. @subnet: ha_subnet.h. Returns: (transfer full); NULL: none. */
char *io_route_address(const char *subnet);

/** io_route_addressed - Returns: (transfer full) the interfaces with an address that another host could reach. */
GStrv io_route_addressed(void);

/** io_route_migration_card - the interface that migrations take. May block. Returns: (transfer full); NULL: unknown. */
char *io_route_migration_card(void);

#endif
