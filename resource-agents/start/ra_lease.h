/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_lease - before a VM of a fenced host is started: end that host's NFS lease, which holds the locks on its images.
 *
 * A living host would lose its locks too, and get I/O errors. So all of this must hold:
 *   - The host ran this VM when it was lost, and has not been heard since (ha_leases.h).
 *   - No other host has its client name, and until its loss it answered this host's pings (ha_ground_lease.h).
 *   - Its fencing is on record, it is no member, and its watchdog has had its time (ra_peers.h).
 *   - The image is still locked. Had the host booted and mounted the export again, the server would have freed it.
 *   - It no longer writes its heartbeat to storage.
 *   - Nothing answers at libvirt's port, neither in the cluster nor at its NFS address, which is silent (io_ping.h).
 * Some servers act on the first request, so all checks precede it.
 * A host that boots between these checks and the request has no VM yet, because Pacemaker computes no new transition
 * while this start runs.
 *
 * It also breaks that host's locks on the VM's RBD images, for which the guest's first write would wait 30 s. The same
 * conditions hold, but in place of the second and the fourth, the lock's owner must have an address that only that host
 * had. Ceph blocklists that one process, not the host.
 */
#ifndef RA_LEASE_H
#define RA_LEASE_H

#include "resource-agents/common/ra_env.h"

/** ra_lease_end - @xml: the VM's definition. Failures are logged, and the start then waits for the lock (ra_lock.h).
 * Returns: whether a lock has gone with a lease. */
gboolean ra_lease_end(const RaEnv *env, const char *xml);

#endif
