/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_device_work - identify the disk behind a block device. The system calls run in a child of io_child. Internal to
 * io_look.
 *
 * The disk's own identifier is preferred: the uuid of a multipath map or LV, the WWID of a LUN or NVMe namespace, or
 * the id of an RBD image. A loop device is identified by its file's inode number. If there is no such identifier, or it
 * is not reliable, hashes of the areas where partition tables and file systems store their uuids are used as well.
 */
#ifndef IO_DEVICE_WORK_H
#define IO_DEVICE_WORK_H

#include "agent/probe/io_look.h"

/**
 * io_device_work - ask.
 * @sysfs: "/sys" but in tests. @fd: the device, open for reading with O_DIRECT.
 * @ret_device: zeros; what can't be told stays so.
 */
void io_device_work(const char *sysfs, guint major, guint minor, int fd, IoLookDevice *ret_device);

#endif
