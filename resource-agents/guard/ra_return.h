/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_return - hactl-guard forgets a host's departure once no fencing can follow from it.
 *
 * A departure on record delays the recovery after the host's next failure by a whole watchdog wait (ra_departure.h).
 * That is needed only while a wait for the watchdog can be running that began before the next failure. None is if the
 * DC is idle, no fencer has an unfinished operation for the host, and the host has joined Pacemaker.
 */
#ifndef RA_RETURN_H
#define RA_RETURN_H

#include <glib.h>

/** ra_return_joined - an XPath that selects the node_state of @node_id if it has joined a cluster with quorum. Pure.
 * Returns: (transfer full). */
char *ra_return_joined(guint32 node_id);

/**
 * ra_return_settle - forget the host's departure if Pacemaker says the above twice, @pause_ms apart. The pause lets the
 * DC record a fencing that has just ended. Blocks. A tool that fails counts as "not yet".
 * @path: of ST_DEPARTURES. Returns: FALSE only if that file cannot be written.
 */
gboolean ra_return_settle(const char *path, guint32 node_id, const char *node, guint pause_ms, GError **error);

/** ra_return_watch - a GThreadFunc that does so for all hosts, and never returns. */
G_NORETURN gpointer ra_return_watch(gpointer unused);

#endif
