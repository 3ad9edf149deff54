/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_ping - does a host answer at an IP address? Asks with ICMP echo requests. Both calls block, and need root. */
#ifndef IO_PING_H
#define IO_PING_H

#include <glib.h>

#define IO_PING_MS 800U /* the longest that a call takes */

/** io_ping_answering - ping all @addresses (char *) at once. Returns: (transfer full) those that have replied. */
GPtrArray *io_ping_answering(const GPtrArray *addresses);

/**
 * io_ping_is_silent - did nothing at all come back from @address?
 *
 * A rejection by a firewall is no silence. Neither is an answer to ARP or neighbor discovery, which packet filters
 * rarely block; to have the kernel ask again, this removes the address from its neighbor table.
 * Returns: FALSE with @error, which says what came back, or why the test was not possible.
 */
gboolean io_ping_is_silent(const char *address, GError **error);

#endif
