/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_tcp - the TCP connections of another process, as `ss -ti` shows them. The calls may block; any thread. */
#ifndef IO_TCP_H
#define IO_TCP_H

#include <glib.h>

typedef struct {
    guint64 inode;
    char peer[64]; /* "ADDRESS:PORT", numeric, without brackets */
    guint16 local_port;
    gboolean listens;
    gboolean awaits_answer; /* it has sent data since it last received any, or can't get rid of what it has to send */
    guint64 received_bytes;
    guint64 acked_bytes; /* sent, and acknowledged by the peer's kernel */
    guint32 silent_ms;   /* since it last received data */
    guint32 unacked_ms;  /* since the last acknowledgment, if it is repeating what it has sent; else 0 */
} IoTcp;

/**
 * io_tcp_outgoing - the connections that a process of this network namespace has opened, not those that it accepted.
 * @process_dir: "/proc/PID".
 * Returns: (transfer full) IoTcp; NULL and @error when the kernel does not tell.
 */
GArray *io_tcp_outgoing(const char *process_dir, GError **error);

/** io_tcp_to - the connections of this network namespace to "HOST:PORT", the kernel's own too. Returns: as above. */
GArray *io_tcp_to(const char *address, GError **error);

/** io_tcp_to_ports - the same for the ports @first to @last of any host. */
GArray *io_tcp_to_ports(guint16 first, guint16 last, GError **error);

/** io_tcp_resolve - append what "HOST:PORT" can be as IoTcp.peer; nothing for an unknown name. @peers: char*, owned. */
void io_tcp_resolve(const char *address, GPtrArray *peers);

#endif
