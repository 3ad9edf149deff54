/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_snapshot - the two disk orders about snapshots that the local hactld answers by itself. */
#ifndef HD_SNAPSHOT_H
#define HD_SNAPSHOT_H

#include "agent/daemon/hd_daemon.h"

/**
 * hd_snapshot_call - answer the order @words if it is one of these:
 *
 *   snapshots VM                   io_snapshots_summary of its definition, as a definition
 *   snapshot-firmware HASH NAME    make the firmware state of that snapshot, in that definition, the VM's newest on all
 *                                  hosts; the answer is "UUID SHA256"
 *
 * Returns: FALSE if it is another order.
 */
gboolean hd_snapshot_call(HdDaemon *daemon, IoControlClient *client, char *const *words);

#endif
