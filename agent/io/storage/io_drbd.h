/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_drbd - check whether DRBD can tolerate the loss of this host: only if every peer of each of its resources is
 * connected and up to date. */
#ifndef IO_DRBD_H
#define IO_DRBD_H

#include <glib.h>

/**
 * io_drbd_objection - read the output of `drbdsetup status all --verbose`, of DRBD 8.4 or 9.
 * @ret_present: the host has resources.
 * Returns: (transfer full) why DRBD cannot spare the host, also if @status is not understood; NULL: it can.
 */
char *io_drbd_objection(const char *status, gboolean *ret_present);

/** io_drbd_ask - the same of this host. Blocks. @proc: "/proc", except in tests. */
char *io_drbd_ask(const char *proc, gboolean *ret_present);

#endif
