/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_recent - tells a periodic check whether it may reuse corosync's last answer about its configuration.
 *
 * A connection to corosync sets up megabytes of shared memory, which costs an idle hactld more than the check itself.
 * The configuration changes with corosync.conf or a restart, and the quorum with the membership, so corosync is asked
 * every time only soon after those.
 */
#pragma once

#include <glib.h>

#define IO_RECENT_SETTLE_S 20 /* the reload follows the file's change */
#define IO_RECENT_KEEP_S 60   /* for a reload that an admin starts later */

/* Zeroed at first. For one thread at a time. */
typedef struct {
    guint64 stamp;
    gint64 changed_s, asked_s; /* monotonic; 0 never */
} IoRecent;

/** io_recent_holds - Returns: TRUE if the last answer may be used again. After FALSE the caller asks corosync. */
gboolean io_recent_holds(IoRecent *recent);

/** io_recent_holds_at - the same, given the time and io_recent_stamp(). */
gboolean io_recent_holds_at(IoRecent *recent, guint64 stamp, gint64 now_s);

/** io_recent_stamp - a number that changes with the file, with each restart, and with io_recent_note_change(). */
guint64 io_recent_stamp(void);
/** io_recent_note_change - corosync has reported a new membership or quorum. Any thread may call it. */
void io_recent_note_change(void);

/** io_recent_forget - corosync has not answered, or its answer can change at any time. */
void io_recent_forget(IoRecent *recent);
