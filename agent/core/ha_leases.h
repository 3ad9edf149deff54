/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_leases - the list of lost hosts' NFS leases that keep VMs from starting, which hactld passes to the resource
 * agent. Pure.
 *
 * A line of the text is "vm", a VM and the lost host that ran it; or "mount", a lost host, a mount point and
 * ha_nfs_client_format(); or "writes", a lost host and the place where it still writes its heartbeat (ha_beat.h). The
 * fields are URI-escaped, and separated by blanks.
 */
#ifndef HA_LEASES_H
#define HA_LEASES_H

#include "agent/core/ha_failover.h"
#include "agent/core/storage/ha_nfs_client.h"

/** ha_leases_text - a VM is listed until it has been recovered or its host has returned, and a mount only if this host
 * may end its lease (ha_ground_lease.h). Returns: (transfer full) empty if there is nothing, or hactl-nfs-release is
 * off. */
char *ha_leases_text(const HaView *view, const HaFailovers *failovers);

/** ha_leases_host - Returns: (transfer full) the lost host of @vm; NULL if there is none. */
char *ha_leases_host(const char *text, const char *vm);

/** ha_leases_writes - does @node still write its heartbeat? */
gboolean ha_leases_writes(const char *text, const char *node);

/** ha_leases_client - Returns: (transfer full) the client through which @node reached @path; NULL if there is none. */
HaNfsClient *ha_leases_client(const char *text, const char *node, const char *path);

#endif
