/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mount_use - which disks does this host itself use: below its mounts, its swap, its RAID arrays, its LVM?
 *
 * A VM's disk among them is written to by two that know nothing of each other: an admin mounted it to rescue something,
 * mdadm found an array in it. QEMU locks no block device, and a loop device locks no file.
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
