/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_device_below - list the devices underneath a block device of this host. Reads only /sys, so it never hangs,
 * whatever the device's state. */
#ifndef IO_DEVICE_BELOW_H
#define IO_DEVICE_BELOW_H

#include <glib.h>

/**
 * io_device_below - @root: "", or where a copy of /sys is. @kernel: the kernel's name: "sdb1", "dm-3".
 * Returns: (transfer full) char*: itself, then a partition's disk, the parts of an array or a volume, and what these
 * lie on, all by the kernel's names; a loop device's file by its path.
 */
GPtrArray *io_device_below(const char *root, const char *kernel);

/** io_device_attribute - the first line of a file of its in /sys. Returns: (transfer full); NULL: it has none. */
char *io_device_attribute(const char *root, const char *kernel, const char *file);

/** io_device_kernel - @path: below /dev. Returns: (transfer full) the kernel's name, where its links lead. */
char *io_device_kernel(const char *path);

#endif
