/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_departure - when the other hosts left corosync's membership. hactl-guard records it for the resource agent.
 *
 * Pacemaker's wait for a watchdog is a bare timer, which goes on if the host returns. The host's watchdog, however, is
 * fed again then. A host that has returned is therefore certain to be reset only a whole wait after it has left again.
 */
#ifndef RA_DEPARTURE_H
#define RA_DEPARTURE_H

#include <glib.h>

#define RA_DEPARTURE_RECENT_S 600 /* longer than any fencing takes */

/* Times of this host's monotonic clock; 0: never. */
typedef struct {
    gint64 earlier_us; /* the latest departure from which it has returned, until ra_return.h drops it */
    gint64 left_us;    /* 0 while it is a member */
} RaDeparture;

/** ra_departure_read - @path: of ST_DEPARTURES. Returns: all 0 if nothing is on record. */
RaDeparture ra_departure_read(const char *path, guint32 node_id);

/** ra_departure_note - the host has joined or left at @now_us. */
gboolean ra_departure_note(const char *path, guint32 node_id, gboolean member, gint64 now_us, GError **error);

/** ra_departure_forget - drop the departure @earlier_us, unless the host has left again since. Any thread may call this
 * and ra_departure_note. */
gboolean ra_departure_forget(const char *path, guint32 node_id, gint64 earlier_us, GError **error);

/** ra_departure_may_run - could the host still run, although a wait of @wait_s for its watchdog has ended? Pure. */
gboolean ra_departure_may_run(RaDeparture departure, gint64 wait_s, gint64 now_us);

#endif
