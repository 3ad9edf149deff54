/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_flow - read how much data moves between this host and a pool, for ha_flow.h.
 *
 * Only the kernel is asked, and nothing here touches the storage. Whose data it is does not matter. The calls
 * may block: not on the main loop.
 *
 *   NFS, SMB              the host's TCP connections to that server and port, which its mounts share
 *   GlusterFS             the TCP connections of the mount's client process
 *   CephFS                the host's TCP connections to Ceph's default ports
 *   block device, GFS2,   the completed requests of its LUN; while that has requests in flight, also those of the other
 *   OCFS2                 LUNs of its SCSI target, which share the queue
 *
 * Other pools have no counters. Network disks have connections of their own, which io_stall.h watches.
 */
#pragma once

#include "agent/core/model/ha_flow.h"

typedef struct IoFlow IoFlow;

/** io_flow_new - @key: the pool, as in HaReportStorage. */
IoFlow *io_flow_new(const char *key);
/** io_flow_new_mount - the same for a directory. @table: mountinfo's text. @path: without symbolic links. */
IoFlow *io_flow_new_mount(const char *table, const char *path);
/** io_flow_new_device - the same for a block device, by its directory in sysfs. */
IoFlow *io_flow_new_device(const char *sysfs_dir);
/** io_flow_free - @flow: nullable. */
void io_flow_free(IoFlow *flow);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoFlow, io_flow_free)

/** io_flow_read - Returns: (transfer full) HaFlowCounter, perhaps none; NULL and @error when the kernel won't tell. */
GArray *io_flow_read(const IoFlow *flow, GError **error);

/** io_flow_peers - the servers that carry its data over IP. Returns: (transfer full) their addresses; none for local
 * disks, Fibre Channel and SAS, or if the kernel does not tell. */
GStrv io_flow_peers(const IoFlow *flow);
/** io_flow_servers - the same for any pool; those of network disks may be names. @key: as for io_flow_new. */
GStrv io_flow_servers(const char *key);
