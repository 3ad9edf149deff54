/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mount_use - find the disks that the host itself uses, for its mounts, swap, RAID arrays or LVM.
 *
 * If a VM's disk is among them, it has two writers that are unaware of each other: for example, an admin mounted it to
 * recover data, or mdadm found an array on it. QEMU does not lock block devices, and a loop device does not lock its
 * file.
 */
#ifndef IO_MOUNT_USE_H
#define IO_MOUNT_USE_H

#include <glib.h>

typedef struct {
    char *disk;      /* as ha_disk.h names it */
    char *how;       /* "has %s mounted at /mnt", with the disk in it */
    char *remedy;    /* a command */
    gboolean writes; /* FALSE: it may, as LVM does that knows the volume group in it */
} IoMountUse;

/** io_mount_uses - @root: "", or where a copy of /proc and /sys is. Asks no filesystem anything. Returns: (transfer
 * full) IoMountUse*, those that write first. */
GPtrArray *io_mount_uses(const char *root);

/** io_mount_use_find - @disk: as ha_disk.h names it. Returns: borrowed; NULL: the host leaves it alone. */
const IoMountUse *io_mount_use_find(const GPtrArray *uses, const char *disk);

#endif
