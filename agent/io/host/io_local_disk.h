/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_local_disk - report the local (unshared) disks of each VM that runs on this host: the facts of ha_ground_local.h.
 */
#ifndef IO_LOCAL_DISK_H
#define IO_LOCAL_DISK_H

#include "agent/core/model/ha_fact.h"

/** io_local_disk_fact - what a copy of the local disks of @vm would write. What a disk is based on counts.
 * @xml: of the running domain. Returns: (transfer full); NULL: it has none, or they are empty. Not thread-safe. */
HaFact *io_local_disk_fact(const char *vm, const char *xml, guint64 qemu_version);

/** io_local_disk_look, io_local_disk_look_images - IoFactsLook. */
void io_local_disk_look(GPtrArray *facts);
void io_local_disk_look_images(GPtrArray *facts);

#endif
