/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_disk_used - health check for a host that itself writes to a VM's disk, because the disk is mounted, used as
 * swap, or part of a RAID array.
 */
#ifndef HA_GROUND_DISK_USED_H
#define HA_GROUND_DISK_USED_H

#include "agent/core/model/ha_view.h"

/* A fact: subject the VM, text "HOW; REMEDY" (io_mount_use.h), value 1: it writes there; 0: it may. */
#define HA_GROUND_USED "disk-used"

/** ha_ground_used_any - does a host write to any VM's disk? */
gboolean ha_ground_used_any(const HaView *view);

/** ha_ground_used - which host writes to a disk of the VM. Returns: (transfer full) with the remedy; NULL: none. */
char *ha_ground_used(const HaView *view, const char *vm);

#endif
