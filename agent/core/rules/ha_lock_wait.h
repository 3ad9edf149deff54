/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_lock_wait - VMs whose start was refused because an image is locked (ra_lock.h).
 *
 * Pacemaker bans the VM from each host that refused. These hosts keep testing the lock (ha_lock.h), and the leader
 * cleans up the failed starts as soon as one of them finds it free, however long that takes. For a lock that they
 * cannot see, such as sanlock's, the start is repeated every few seconds.
 */
#ifndef HA_LOCK_WAIT_H
#define HA_LOCK_WAIT_H

#include "agent/core/ha_core.h"

/** ha_lock_wait_on - is @vm to run, does it run nowhere, and did @node refuse it because of a lock? @node: NULL for
 * any. */
gboolean ha_lock_wait_on(const HaView *view, const HaConfigVm *vm, const char *node);

/** ha_lock_wait_reason - the lock that @vm waits for, as the hosts last found it. Returns: (transfer full) NULL if it
 * waits for none. */
char *ha_lock_wait_reason(const HaView *view, const HaConfigVm *vm);

/** ha_lock_wait_is_reported - does a host report on the locks of @vm? It also does between two attempts. */
gboolean ha_lock_wait_is_reported(const HaView *view, const HaConfigVm *vm);

/**
 * ha_lock_wait_ended - the lost host one of whose VMs is about to start, now that its lock has ended.
 * @ret_until_ms: nullable; set with a result: how long that start goes first at most.
 * Returns: borrowed; NULL: there is none.
 */
const char *ha_lock_wait_ended(const HaCore *core, gint64 *ret_until_ms);

#endif
