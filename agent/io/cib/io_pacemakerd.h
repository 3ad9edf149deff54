/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_pacemakerd - whether Pacemaker's main daemon runs on this host. It restarts the other daemons when they end. */
#ifndef IO_PACEMAKERD_H
#define IO_PACEMAKERD_H

#include <glib.h>

#define IO_PACEMAKERD_SOCKETS "/proc/net/unix"

/**
 * io_pacemakerd_runs - look for its socket. Connecting to it could block.
 * @sockets: the path IO_PACEMAKERD_SOCKETS, except in tests.
 * Returns: FALSE also if that file cannot be read.
 */
gboolean io_pacemakerd_runs(const char *sockets);

#endif
