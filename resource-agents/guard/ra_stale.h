/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_stale - withdraws the shutdown request of a Pacemaker that has ended, so that it does not stop the next one.
 *
 * The DC records a host's request in the node attribute "shutdown", and the attribute managers forget it when that
 * host's attribute manager leaves. If all of the host's daemons end at once, the record can come after that, and stays.
 * The host's next Pacemaker is then shut down as it joins, or when any other host shuts down. Source: Pacemaker 3.0.0,
 * handle_shutdown_request(), attrd_peer_change_cb() and write_attribute().
 *
 * Only the other hosts have the value, and a new Pacemaker acts on it within a second. So they delete it at the two
 * moments at which it cannot be a valid request: when the host leaves corosync, and just before Pacemaker starts there.
 */
#ifndef RA_STALE_H
#define RA_STALE_H

#include <glib.h>

/** ra_stale_withdraw - delete the request of @node, if this host's attribute manager has one, and wait until the
 * deletion has reached the other hosts' queues. Blocks. Without Pacemaker on this host there is nothing to do. */
gboolean ra_stale_withdraw(const char *node, GError **error);

/** ra_stale_watch - from now on, on the default main context: withdraw the requests of hosts that leave or start. */
void ra_stale_watch(void);

/** ra_stale_announce - have the other hosts withdraw this host's request, and wait a few seconds at most for that.
 * systemd runs it before Pacemaker. Does nothing if a controller has outlived its pacemakerd. */
gboolean ra_stale_announce(GError **error);

#endif
