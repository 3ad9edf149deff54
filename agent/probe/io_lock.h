/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_lock - would a VM's start find one of its image files locked, or block on opening one?
 *
 * Each file is opened by a child process with a deadline (io_child.h), so that neither the caller nor libvirtd waits in
 * open(). Locks are only tested: none is taken, and none is broken. The files are the disks, their backing files
 * (from the definition, else from the qcow2 headers), the UEFI variable store, and virtlockd's lease files.
 */
#ifndef IO_LOCK_H
#define IO_LOCK_H

#include "agent/core/storage/ha_lock.h"

#define IO_LOCK_OPEN_MS 5000u /* enough for a live NFS client to return a delegation */

typedef struct IoLock IoLock;

/** IoLockDone - called on the default main context. @path: borrowed, the first file in the way; NULL with HA_LOCK_FREE.
 * The function may free the IoLock. */
typedef void (*IoLockDone)(HaLockState state, const char *path, gpointer data);

/** io_lock_new - @xml: a domain's definition, borrowed. @timeout_ms: for each file. Returns: (transfer full). */
IoLock *io_lock_new(const char *xml, guint timeout_ms, IoLockDone done, gpointer data);
/** io_lock_free - @lock: nullable. A test in progress is abandoned. */
void io_lock_free(IoLock *lock);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoLock, io_lock_free)

/**
 * io_lock_test - begin a test, unless one is in progress. Its one answer never comes from within this call.
 *
 * While the child of an earlier test is stuck in the kernel no other is started, and the answer is HA_LOCK_BLOCKED.
 */
void io_lock_test(IoLock *lock);

#endif
