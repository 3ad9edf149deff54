/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_stale - find a file that a process can no longer use, although its storage works.
 *
 * When an NFSv4 client has lost a lock, Linux fails every request through the open file that held it, until that is
 * closed (nfs4_copy_lock_stateid). It happens when the host misses a restarted server's grace period. QEMU locks each
 * image, and never opens it again.
 */
#pragma once

#include <glib.h>
#include <sys/types.h>

/**
 * io_stale_find - read each file through the descriptor of @pid, and through a new one.
 * @until_us: monotonic. Storage that has not responded by then proves nothing.
 * Returns: (transfer full) the path of the first file that can be read only through the new one; NULL: none.
 */
char *io_stale_find(pid_t pid, gint64 until_us);
