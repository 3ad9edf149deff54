/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_leases - the list of lost hosts' NFS leases and RBD locks that keep VMs waiting, which hactld passes to the
 * resource agent. Pure.
 *
 * A line of the text is "vm", a VM and the lost host that ran it; or "mount", a lost host, a mount point and
 * ha_nfs_client_format(); or "address", an IP address and the lost host that alone had it; or "writes", a lost host and
 * the place where it still writes its heartbeat (ha_beat.h). The fields are URI-escaped, and separated by blanks.
 */
#ifndef HA_LEASES_H
#define HA_LEASES_H

#include "agent/core/ha_failover.h"
#include "agent/core/storage/ha_nfs_client.h"

/** ha_leases_text - a VM is listed until it has been recovered or its host has returned, and a mount only if this host
 * may end its lease (ha_ground_lease.h). With hactl-nfs-release off, no mount is.
 * Returns: (transfer full) empty if there is nothing. */
char *ha_leases_text(const HaView *view, const HaFailovers *failovers);

/** ha_leases_host - Returns: (transfer full) the lost host of @vm; NULL if there is none. */
char *ha_leases_host(const char *text, const char *vm);

/** ha_leases_has_address - did the lost host @node, and no other, have the IP address @address? */
gboolean ha_leases_has_address(const char *text, const char *node, const char *address);

/** ha_leases_ceph_address - the IP address in Ceph's name of a client, such as "10.0.0.1:0/4163".
 * Returns: (transfer full); NULL unless it names one process: a nonce of 0 stands for the whole host. */
char *ha_leases_ceph_address(const char *client);

/** ha_leases_writes - does @node still write its heartbeat? */
gboolean ha_leases_writes(const char *text, const char *node);

/** ha_leases_client - Returns: (transfer full) the client through which @node reached @path; NULL if there is none. */
HaNfsClient *ha_leases_client(const char *text, const char *node, const char *path);

#endif
