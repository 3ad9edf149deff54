/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_device_work - which disk is this block device? System calls, in a child of io_child. Internal to io_look.
 *
 * What the disk bears itself comes first: a multipath map's or LV's uuid, a LUN's WWID, an NVMe namespace's, an RBD
 * image's id. A loop device has the number of its file. Where there is none of these, or it is not certain, hashes of
 * some places on the disk count besides: those where partition tables and filesystems write their own uuid.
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
