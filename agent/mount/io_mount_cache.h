/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mount_cache - does a GlusterFS mount cache file sizes? The mount table does not show that option, so it is read
 * from the client's command line. Nothing here touches the storage.
 */
#ifndef IO_MOUNT_CACHE_H
#define IO_MOUNT_CACHE_H

#include <glib.h>

#define IO_MOUNT_GLUSTER "fuse.glusterfs"

/** io_mount_cache_find - @proc: "/proc". @path: without symbolic links.
 * Returns: (transfer full) the mount point, if @path lies on such a mount; otherwise NULL. */
char *io_mount_cache_find(const char *proc, const char *path);

/** io_mount_cache_client - the process that serves the GlusterFS mount at @point (see io_mount_origin).
 * Returns: (transfer full) its directory in @proc; NULL: there is none. */
char *io_mount_cache_client(const char *proc, const char *point);

#endif
