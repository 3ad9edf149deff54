/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_leave - the marker file that shows that this host is shutting down. `hactl handover` writes it and hactld reads
 * it. It is in /run, so it survives a restart of hactld but not a reboot.
 */
#ifndef IO_LEAVE_H
#define IO_LEAVE_H

#include <glib.h>

/** io_leave_begin - from now on; a beginning that is on record stays. Returns: FALSE and @error. */
gboolean io_leave_begin(const char *path, GError **error);

/** io_leave_since - Returns: since when, Unix seconds by the present clock, also when that was set
 * meanwhile; 0: it is not being shut down. */
gint64 io_leave_since(const char *path);

#endif
