/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_nfs_lease - ends a client's lease on an NFS 4.1 server. The call blocks.
 *
 * A server drops the locks and delegations of a client that has restarted. It learns of that when the same client owner
 * comes with another verifier (EXCHANGE_ID), and confirms it (CREATE_SESSION). With AUTH_SYS, root on any host can do
 * that. Source: RFC 8881, sections 8.4.1 and 18.35.4.
 *
 * No request under a client's name is harmless: FreeBSD's server discards the client's state at EXCHANGE_ID already,
 * whatever the flags. So there is no way to ask about a lease.
 */
#ifndef IO_NFS_LEASE_H
#define IO_NFS_LEASE_H

#include "agent/core/storage/ha_nfs_client.h"

/**
 * io_nfs_lease_end - the caller has made sure that @client is dead. Nothing is sent after the return.
 * Returns: whether the server accepted the requests, which it also does for a name that it has never seen. After a
 * failure the lease may have ended all the same. Only a test of the lock tells.
 */
gboolean io_nfs_lease_end(const HaNfsClient *client, guint timeout_ms, GError **error);

#endif
