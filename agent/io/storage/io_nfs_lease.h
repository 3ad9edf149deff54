/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_nfs_lease - asks an NFS 4.1 server about a client's lease, or ends it. Both calls block.
 *
 * A server drops the locks and delegations of a client that has restarted. It learns of that when the same client owner
 * comes with another verifier (EXCHANGE_ID), and confirms it (CREATE_SESSION). With AUTH_SYS, root on any host can do
 * that. Source: RFC 8881, sections 8.4.1 and 18.35.4.
 */
#ifndef IO_NFS_LEASE_H
#define IO_NFS_LEASE_H

#include "agent/core/model/ha_nfs_client.h"

/** io_nfs_lease_find - does the server have a lease of @client that root could end? Changes nothing there.
 * Returns: FALSE with G_IO_ERROR_NOT_SUPPORTED if it has answered otherwise, or with the error of the connection. */
gboolean io_nfs_lease_find(const HaNfsClient *client, guint timeout_ms, GError **error);

/** io_nfs_lease_end - the caller has made sure that @client is dead. Nothing is sent after the return.
 * Returns: as above. After a timeout the lease may have ended all the same. */
gboolean io_nfs_lease_end(const HaNfsClient *client, guint timeout_ms, GError **error);

#endif
