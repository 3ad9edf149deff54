/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_pending - keeps a host that runs corosync without Pacemaker from blocking the start of VMs.
 *
 * Pacemaker calls such a host pending, wants to probe every resource there, and meanwhile starts none on any host. So
 * the other hosts record in the status section that it is no member. The scheduler then takes it for offline, as it did
 * before corosync started there, while the host keeps its vote. The start guard still asks it before every start.
 *
 * The host is not fenced for the entry when it joins: each write that makes a host "expected" also restores in_ccm.
 * Source: Pacemaker 2.1.5 and 3.0.0, determine_online_status_fencing() and the users of node_update_expected.
 *
 * A host also stays pending if the DC hears of its fencing just after it has booted and begun to join: the DC drops
 * that join, and neither side tries again. Such a host causes an election, in which all hosts join anew. Source:
 * crmd_peer_down(), and do_cib_replaced() or do_cib_updated().
 */
#ifndef RA_PENDING_H
#define RA_PENDING_H

#include <glib.h>

/** ra_pending_condition - an XPath that selects the node_state of @node_id if the host is pending, and if nothing
 * could run twice without its probes. Pure. Returns: (transfer full). */
char *ra_pending_condition(guint32 node_id);

/** ra_pending_unseen - the same if the host is pending, and Pacemaker would fence it as unseen if it were no member.
 * Where other resources than VMs rule out the entry, such a host is fenced after three minutes. */
char *ra_pending_unseen(guint32 node_id);

/** ra_pending_unjoined - the same if the cluster has a DC, and the host has not joined it. */
char *ra_pending_unjoined(guint32 node_id);

/** ra_pending_record - write the entry. The condition is part of the write, so a host that has just joined is left
 * alone, which is no error. */
gboolean ra_pending_record(guint32 node_id, GError **error);

/** ra_pending_watch - a GThreadFunc that never returns. */
G_NORETURN gpointer ra_pending_watch(gpointer unused);

#endif
