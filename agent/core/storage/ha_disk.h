/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_disk - determine whether two definitions refer to the same disk, and which VMs would write to the same disk.
 *
 * A disk is "PATH" (a file or a block device, with symbolic links resolved as far as possible) or
 * "PROTOCOL://HOST[,HOST]/NAME". io_definition_disk.c produces these names. The prefix HA_DISK_READ denotes a backing
 * image of the VM's own disk, such as the template of a linked clone: the VM reads it, and it must not change. Many VMs
 * may read one image, and writing to it corrupts their disks.
 */
#ifndef HA_DISK_H
#define HA_DISK_H

#include "agent/core/model/ha_view.h"

#define HA_DISK_READ "read:"
/** ha_disk_name - @disk without HA_DISK_READ. ha_disk_is_read - does it have that? */
const char *ha_disk_name(const char *disk);
gboolean ha_disk_is_read(const char *disk);

/** ha_disk_same - the same path; or the same protocol and name, with a host in common, or none named by one of them.
 * A volume of an RBD pool counts as the same as an image of its name on any monitors. */
gboolean ha_disk_same(const char *a, const char *b);

/** ha_disk_clash - is it the same disk, and does one of them at least write to it? */
gboolean ha_disk_clash(const char *a, const char *b);

/** ha_disk_common - a disk that both lists name, and one writes to. @a, @b: char*. @ret_other: nullable; as @b has it.
 * Returns: borrowed from @a; NULL: none. */
const char *ha_disk_common(const GPtrArray *a, const GPtrArray *b, const char **ret_other);

/** ha_disk_offence - what is wrong with it: "writes to /srv/a.img, a disk of web2".
 * @disk, @others: as each of them has it. @verb: "writes", "would write". Returns: (transfer full). */
char *ha_disk_offence(const char *verb, const char *disk, const char *vm, const char *others);

#define HA_DISK_HARM "two guests that write to the same disk corrupt it"
#define HA_DISK_REMEDY "give the VM its own disk, or mark the disk <shareable/> or <readonly/> if sharing is intended"
#define HA_DISK_BASE_HARM "writing to a backing image corrupts the disks that are based on it"
#define HA_DISK_BASE_REMEDY                                                                                            \
    "give the VM its own copy with 'qemu-img convert', or mark the template's own disk <readonly/>"

/** ha_disk_among - does the VM of this definition use that disk so already? @needs: nullable. */
gboolean ha_disk_among(const HaNeeds *needs, const char *disk);

/**
 * ha_disk_refusal - why this definition can't be taken: another VM of the cluster, or a domain that runs past it,
 * writes to one of its disks, or to an image that one is based on; or this one would write to such an image.
 * @vm: whose definition it is; not compared with itself.
 * @old: nullable: its present definition. A disk that it has already is no reason: what else is changed has nothing to
 * do with it.
 * Returns: (transfer full) a sentence with the remedy; NULL: none does. O(n log n) in the VMs.
 */
char *ha_disk_refusal(const HaView *view, const char *vm, const HaNeeds *needs, const HaNeeds *old);

/* One VM's claim on a disk. */
typedef struct {
    char *name; /* what both spellings have in common; sorted by it */
    const char *disk, *vm;
    const char *other;      /* nullable: another VM that has it too, where one of them writes to it */
    const char *other_disk; /* as that one has it */
} HaDiskUse;

void ha_disk_use_free(HaDiskUse *use);

/** ha_disk_uses_add - @uses: HaDiskUse*. @needs: nullable; it and @vm are borrowed, and outlive @uses. */
void ha_disk_uses_add(GPtrArray *uses, const char *vm, const HaNeeds *needs);
/** ha_disk_uses_add_running - what running domains write to besides: past the cluster (HaReportVm.disks), or by the
 * definition that they were started with, and that was changed since. @view outlives @uses. */
void ha_disk_uses_add_running(GPtrArray *uses, const HaView *view);
/** ha_disk_uses_judge - sort them and set each `other`. O(n log n). */
void ha_disk_uses_judge(GPtrArray *uses);
/** ha_disk_uses - of every VM of the configuration and every running domain, judged. Returns: (transfer full)
 * HaDiskUse*. */
GPtrArray *ha_disk_uses(const HaView *view);

#endif
