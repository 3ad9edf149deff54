/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_lock - before a VM is started: is one of its images still locked?
 *
 * A file server keeps the locks and delegations of a failed host until that host's lease ends. Pacemaker begins
 * nothing new, not even a fencing, while a start runs. So where hactld runs the start is refused at once, and the
 * leader has it repeated when the lock is free (ha_lock_wait.h). Without hactld the agent waits itself.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

/** ra_lock_check - test the images of @xml (io_lock.h), no longer than until @until_us (monotonic) for each.
 * Returns: (transfer full) the exit reason; NULL: nothing is in the way. */
char *ra_lock_check(const char *xml, gint64 until_us);

/** ra_lock_find - Returns: (transfer full) the first image that is locked, or does not open within a second; NULL. */
char *ra_lock_find(const char *xml);

/** ra_lock_is_watched - does hactld run here, with a leader that repeats starts? */
gboolean ra_lock_is_watched(const RaEnv *env);

/**
 * ra_lock_refusal - did libvirt fail to start the VM because of a lock of QEMU's, virtlockd's or sanlock's?
 * @message: libvirt's error. Pure.
 * Returns: (transfer full) the exit reason; NULL: the error is about something else.
 */
char *ra_lock_refusal(const char *message);

/**
 * ra_lock_wait - after a start found a lock: wait until another attempt makes sense.
 * @until_us: monotonic. @hosts_lost: ra_peers_lost() when the start began to wait.
 * Returns: FALSE when the start has to be refused instead: hactld runs here, the time is over, or another host was
 * lost, whose fencing waits for this action.
 */
gboolean ra_lock_wait(const RaEnv *env, const char *xml, gint64 until_us, guint hosts_lost);
