/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_locks - keep testing the image locks of the VMs that this host refused to start because of one (ha_lock.h). */
#ifndef HD_LOCKS_H
#define HD_LOCKS_H

#include "agent/daemon/hd_daemon.h"

typedef struct HdLocks HdLocks;

/** hd_locks_new - @daemon: borrowed. Returns: (transfer full). */
HdLocks *hd_locks_new(HdDaemon *daemon);
/** hd_locks_free - @locks: nullable. */
void hd_locks_free(HdLocks *locks);

/** hd_locks_fill - add the latest results to this host's report. */
void hd_locks_fill(const HdLocks *locks, HaReport *report);

#endif
