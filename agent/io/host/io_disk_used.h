/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_disk_used - find the VMs whose disks the host itself writes to. */
#ifndef IO_DISK_USED_H
#define IO_DISK_USED_H

#include "agent/state/hk_places.h"

/** io_disk_used_find - the facts of ha_ground_disk_used.h. @uses: as io_mount_uses gives them. */
void io_disk_used_find(const HkPlaces *places, const GPtrArray *uses, GPtrArray *facts);

/** io_disk_used_look - the same of this host (IoFactsLook). */
void io_disk_used_look(GPtrArray *facts);

#endif
