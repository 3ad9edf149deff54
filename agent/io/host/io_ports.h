/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_ports - check the TCP ports for incoming migrations: is one free on this host, and are those of the other hosts
 * reachable?
 *
 * A port that nothing listens on refuses a connection at once; one behind a firewall usually does not answer. The last
 * port of the range is tested, because libvirt uses the first free one. A range so small that a migration could be
 * using that port is not tested. A firewall that rejects like a closed port cannot be distinguished from one.
 */
#ifndef IO_PORTS_H
#define IO_PORTS_H

#include <glib.h>

#define IO_PORTS_KNOCK_MS 3500 /* the kernel tries after 1 and 3 s again */

typedef struct {
    guint16 first, last;
} IoPortRange;

/** io_ports_range - of this host, by qemu.conf. @root: "" but in tests. */
IoPortRange io_ports_range(const char *root);

/** io_ports_are_free - is there one in @range that nothing here is bound to? By /proc/net. */
gboolean io_ports_are_free(const char *root, IoPortRange range);

/** One knock at a host. */
typedef struct {
    const char *host; /* a name or an address; borrowed */
    char *why;        /* nullable, (transfer full): it did not answer, or nobody brought the question there */
} IoPortKnock;

/** io_ports_knock - at all of them at once. Blocks for @timeout_ms at most, and as long as names take to resolve. */
void io_ports_knock(IoPortKnock *knocks, guint n, guint16 port, guint timeout_ms);

/** io_ports_look - of this host, and from it to the others (IoFactsLook): ha_ground_facts.h has the facts. */
void io_ports_look(GPtrArray *facts);

#endif
