/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_backend - what a pool's path depends on: pools with the same backend usually hang together.
 *
 * Nothing here touches a file system that may hang. The mount table is cached, and read again when the kernel signals a
 * change, so that a thousand pools cost little even with a thousand mounts. Main thread only.
 */
#ifndef IO_BACKEND_H
#define IO_BACKEND_H

#include <glib.h>

/**
 * io_backend_of - name the backend of a path.
 * @path: absolute. @is_device: it is expected to be a block device.
 * @answered: a probe of @path has just succeeded. Only then are symbolic links followed outside the root file system
 * and /dev.
 *
 * Returns: (transfer full) "server nas1" for network mounts of the form HOST:/PATH, "mount /srv/vms" for other mounts,
 * and for a block device the SCSI target, NVMe controller or disk at the bottom of its stack.
 */
char *io_backend_of(const char *path, gboolean is_device, gboolean answered);

/** io_backend_of_device - the same for a device's directory in sysfs. Returns: (transfer full). */
char *io_backend_of_device(const char *sysfs_dir);

/** io_backend_shared_type - as io_mount_shared_type(), for a path that has just answered. Returns: borrowed until the
 * next call of this module; NULL for a local file system. */
const char *io_backend_shared_type(const char *path);

#endif
