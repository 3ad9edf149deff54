/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_device - a block device's persistent name: the same through any symbolic link, on every host, and whether or not
 * the device is attached.
 *
 * The kernel reuses its own names (dm-3, sdb) when a device disappears, as an LV does when another host has taken it
 * over.
 */
#ifndef IO_DEVICE_H
#define IO_DEVICE_H

#include <glib.h>

/**
 * io_device_name - @root: "", or where a copy of /sys is.
 * @written: the path in a definition, canonical.
 * @node: where its symbolic links lead now (io_mount_resolve); @written itself when there are none.
 *
 * Returns: (transfer full) /dev/mapper/VG-LV, /dev/disk/by-id/wwn-0x... and the like; @written where a device has no
 * name of its own; @node when it is no device.
 */
char *io_device_name(const char *root, const char *written, const char *node);

/** io_device_is_fleeting - may this path be another disk on the next host, or after the next boot? By its spelling
 * alone: the kernel's names, by-path, multipath's "mpatha". */
gboolean io_device_is_fleeting(const char *path);

/** io_device_lasting - a name of that device in /dev/disk/by-id. Returns: (transfer full); NULL: it has none here. */
char *io_device_lasting(const char *path);

/**
 * io_device_identity - which disk it is, the same for each way to it: a path, a multipath map, another host.
 * @raw: "KIND TEXT", as io_device_work.h reads it; "" for none. @partition: 0: the whole disk.
 * Returns: (transfer full) "naa.600a...", "LVM-...", "eui.0025...", "loop-77", of printable ASCII without blanks; NULL
 * when the disk bears no name.
 */
char *io_device_identity(const char *raw, guint partition);

#endif
