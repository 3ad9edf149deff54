/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_forward - look up a MAC address in the kernel's forwarding table for a bridge of this host. */
#ifndef IO_FORWARD_H
#define IO_FORWARD_H

#include <glib.h>

typedef enum {
    IO_FORWARD_BLIND,   /* it can't tell: no such bridge, no way out of the host, or it does not learn */
    IO_FORWARD_UNHEARD, /* it has no entry */
    IO_FORWARD_INWARD,  /* to a guest of this host, or the host itself */
    IO_FORWARD_OUTWARD, /* out of the host */
} IoForward;

/**
 * io_forward_look - of one address.
 * @root: "" but in tests: before /sys. @mac: lower case, with colons.
 * @ret_port: nullable; (transfer full), set with INWARD: the port's name.
 */
IoForward io_forward_look(const char *root, const char *bridge, const char *mac, char **ret_port);

/**
 * io_forward_guest - of a guest whose cards are in any of these bridges: what is worst of its addresses.
 * @bridges, @macs: char*. @ret_where: (transfer full), set with UNHEARD and INWARD: "br0", "br0 (port vnet3)".
 */
IoForward io_forward_guest(const char *root, const GPtrArray *bridges, const GPtrArray *macs, char **ret_where);

#endif
