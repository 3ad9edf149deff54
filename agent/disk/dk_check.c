/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_check.h"

#include "agent/core/model/ha_carry.h"
#include "agent/core/model/ha_disk.h"
#include "agent/core/model/ha_pool_fault.h"

#include <string.h>

char *dk_check_disk(const char *target, const DkDisk *disk, const GPtrArray *all)
{
    if (disk == NULL) {
        g_autoptr(GString) names = g_string_new(NULL);
        for (guint i = 0; i < all->len; i++)
            g_string_append_printf(names, "%s%s", i ? ", " : "", ((const DkDisk *)all->pdata[i])->target);
        return g_strdup_printf("it has no disk %s; it has %s", target, names->len ? names->str : "none");
    }
    if (!disk->own)
        return g_strdup_printf("%s is a CD-ROM, or a disk that it shares or only reads; copy the image by hand, and "
                               "name the new one with 'hactl vm edit'",
            target);
    if (disk->encrypted || !disk->address)
        return g_strdup_printf("%s is encrypted, or on a kind of storage that hactl copies nothing "
                               "from; copy it while the VM is off, and name the new one with 'hactl vm edit'",
            target);
    if (strcmp(disk->format, "raw") != 0 && strcmp(disk->format, "qcow2") != 0)
        return g_strdup_printf("%s has the format %s, and hactl copies raw and qcow2; convert it while the VM is off: "
                               "qemu-img convert",
            target, disk->format);
    return NULL;
}

char *dk_check_image(const DkDisk *disk, const IoImage *image, char **ret_remark)
{
    char *against = io_image_against(disk->target, disk->path ? disk->path : disk->name, image);

    *ret_remark = NULL;
    if (against)
        return against;
    if (image->based_on)
        *ret_remark = g_strdup_printf(
            "%s is based on %s; the copy holds all of it, and is based on nothing", disk->target, image->based_on);
    return NULL;
}

char *dk_check_defined(const char *target, const DkDisk *live, const DkDisk *next)
{
    if (live && (next == NULL || !next->own))
        return g_strdup_printf("%s is attached to the running VM, but is not in its definition; add it with 'hactl vm "
                               "edit' first, or name the disks that are to move",
            target);
    if (next && live == NULL)
        return g_strdup_printf("%s is in the VM's definition, but not attached until its next start; restart the VM "
                               "first, or name the disks that are to move",
            target);
    if (live && !ha_disk_same(live->name, next->name))
        return g_strdup_printf("%s is %s now, and will be %s after the VM's next start; restart the VM first, or take "
                               "that change back with 'hactl vm edit'",
            target, live->name, next->name);
    return NULL;
}

char *dk_check_bitmaps(const DkDisk *disk, const IoImage *image, const char *to_format)
{
    if (!image->bitmaps || strcmp(to_format, "qcow2") == 0)
        return NULL;
    return g_strdup_printf("%s has the bitmaps of incremental backups, which a raw image cannot hold; move it to a "
                           "directory, or delete them first ('virsh checkpoint-delete' while the VM runs, 'qemu-img "
                           "bitmap --remove' while it is off) and make the next backup a full one",
        disk->target);
}

char *dk_check_own(const GPtrArray *all, const char *to)
{
    for (guint i = 0; i < all->len; i++) {
        const DkDisk *disk = all->pdata[i];
        if (disk->name && ha_disk_same(disk->name, to))
            return g_strdup_printf("its %s lies there already; give another place", disk->target);
    }
    return NULL;
}

char *dk_check_others(const HkPlaces *places, const char *uuid, const char *from, const char *to)
{
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *vm = places->vms->pdata[i];
        for (guint j = 0; g_ascii_strcasecmp(vm->uuid, uuid) != 0 && j < vm->disks->len; j++) {
            const char *disk = vm->disks->pdata[j];
            if (ha_disk_same(ha_disk_name(disk), to))
                return g_strdup_printf("%s has %s already; give another place", vm->vm, to);
            if (ha_disk_same(ha_disk_name(disk), from))
                return g_strdup_printf("%s %s %s, and would lose it; move that VM's disk first", vm->vm,
                    ha_disk_is_read(disk) ? "is based on" : "uses", from);
        }
    }
    return NULL;
}

char *dk_check_room(const IoImage *image, guint64 free_bytes, guint64 total_bytes, char **ret_remark)
{
    guint64 usable = ha_carry_room(free_bytes, total_bytes);
    guint64 thin = MIN(image->held_bytes, image->size_bytes);
    g_autofree char *free_text = g_format_size_full(usable, G_FORMAT_SIZE_IEC_UNITS);
    g_autofree char *thin_text = g_format_size_full(thin, G_FORMAT_SIZE_IEC_UNITS);
    g_autofree char *full_text = g_format_size_full(image->size_bytes, G_FORMAT_SIZE_IEC_UNITS);

    *ret_remark = NULL;
    if (thin > usable)
        return g_strdup_printf("the copy needs %s (%s when it is full), and the target has room for %s besides its "
                               "reserve of 5 %%; make room, or give another place",
            thin_text, full_text, free_text);
    if (image->size_bytes > usable)
        *ret_remark = g_strdup_printf("it holds %s, and fits; should the guest fill its %s, there is room for %s",
            thin_text, full_text, free_text);
    return NULL;
}

char *dk_check_size(guint64 from_bytes, guint64 to_bytes, const char *to)
{
    if (from_bytes == to_bytes)
        return NULL;
    return g_strdup_printf("%s has %" G_GUINT64_FORMAT " bytes, and the disk %" G_GUINT64_FORMAT
                           ": both must be the same; make it anew in that size",
        to, to_bytes, from_bytes);
}

char *dk_check_host(
    const char *dir, const HaReportStorage *here, const char *node, const HaReportStorage *there, gboolean allow_local)
{
    if (!there->ok)
        return g_strdup_printf("%s on %s: %s; mount it there, or give another place", dir, node,
            there->reason ? there->reason : "it can't be had");
    if (there->read_only)
        return g_strdup_printf("%s is mounted read-only on %s; mount it for writing", dir, node);
    if (!allow_local && !there->shared)
        return g_strdup_printf(
            "%s is a directory of %s's own: another host could not start the VM; give a directory on "
            "shared storage, or accept that with --allow-local-disk",
            dir, node);
    if (!allow_local && !ha_pool_fault_same(here, there))
        return g_strdup_printf(
            "%s is another storage on %s than where the VM runs; its mount may be missing; mount the same on both", dir,
            node);
    return NULL;
}

char *dk_check_device(const char *path, const char *here, const char *node, const char *there, const char *missing)
{
    if (missing)
        return g_strdup_printf(
            "%s on %s: %s; the VM could not start there; attach it there, or accept that with --allow-local-disk", path,
            node, missing);
    if (*here && *there && strcmp(here, there) != 0)
        return g_strdup_printf("%s is another disk on %s (%s) than where the VM runs (%s); give a name in "
                               "/dev/disk/by-id of a disk that all hosts have, or accept that with --allow-local-disk",
            path, node, there, here);
    return NULL;
}
