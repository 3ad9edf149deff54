/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_check - check whether a disk may be copied to a given target. Pure, except that dk_check_others asks for the
 * identity of files. Each function returns (transfer full) the reason for a refusal, with the remedy, or NULL if the
 * copy is allowed. */
#ifndef DK_CHECK_H
#define DK_CHECK_H

#include "agent/core/model/ha_report.h"
#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_image.h"
#include "agent/disk/dk_place.h"
#include "agent/state/hk_places.h"

/** dk_check_disk - by what the definition says of it. @disk: nullable. */
char *dk_check_disk(const char *target, const DkDisk *disk, const GPtrArray *all);

/** dk_check_image - by its own header. @ret_remark: (transfer full) nullable: what the copy will not have of it. */
char *dk_check_image(const DkDisk *disk, const IoImage *image, char **ret_remark);

/** dk_check_defined - a copy takes the disk of the running VM, and changes the definition of its next start: both must
 * name the same image. @live, @next: nullable: the disk @target in each. */
char *dk_check_defined(const char *target, const DkDisk *live, const DkDisk *next);

/** dk_check_bitmaps - can an image of @to_format hold them? */
char *dk_check_bitmaps(const DkDisk *disk, const IoImage *image, const char *to_format);

/** dk_check_own - would the VM lose a disk of its own, or this one? @all: DkDisk*, as it runs. */
char *dk_check_own(const GPtrArray *all, const char *to);

/** dk_check_others - what the cluster's other VMs have. @uuid: the VM's. @from, @to: as ha_disk.h spells them.
 */
char *dk_check_others(const HkPlaces *places, const char *uuid, const char *from, const char *to);

/**
 * dk_check_room - a thin copy takes what the disk holds now; a full one its whole size.
 * @free_bytes, @total_bytes: of the filesystem. @ret_remark: (transfer full) nullable: it fits, and may not for ever.
 */
char *dk_check_room(const IoImage *image, guint64 free_bytes, guint64 total_bytes, char **ret_remark);

/** dk_check_size - of a target that is there. */
char *dk_check_size(guint64 from_bytes, guint64 to_bytes, const char *to);

/**
 * dk_check_host - does a host see the storage that the VM's host sees?
 * @here, @there: of a directory. @allow_local: one that no network filesystem holds will do.
 */
char *dk_check_host(
    const char *dir, const HaReportStorage *here, const char *node, const HaReportStorage *there, gboolean allow_local);

/**
 * dk_check_device - the same of a block device.
 * @here, @there: the name that the disk bears itself (ha_device.h); "": none. @missing: nullable: why @node has none.
 */
char *dk_check_device(const char *path, const char *here, const char *node, const char *there, const char *missing);

#endif
