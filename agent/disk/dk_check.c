/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_check.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/core/model/ha_pool_fault.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/image/io_lineage.h"

#include <string.h>

char *dk_check_disk(const char *target, const DkDisk *disk, const GPtrArray *all)
{
    if (disk == NULL) {
        g_autoptr(GString) names = g_string_new(NULL);
        for (guint i = 0; i < all->len; i++)
            g_string_append_printf(names, "%s%s", i ? ", " : "", ((const DkDisk *)all->pdata[i])->target);
        return g_strdup_printf("the VM has no disk %s; its disks are: %s", target, names->len ? names->str : "none");
    }
    if (!disk->own)
        return g_strdup_printf("%s is a CD-ROM, or a shareable or read-only disk; copy the image manually, then set "
                               "the new location with 'hactl vm edit'",
            target);
    if (disk->encrypted || !disk->address)
        return g_strdup_printf("%s is encrypted, or on a type of storage that hactl cannot copy from; copy it while "
                               "the VM is shut off, then set the new location with 'hactl vm edit'",
            target);
    if (strcmp(disk->format, "raw") != 0 && strcmp(disk->format, "qcow2") != 0)
        return g_strdup_printf("%s has the format %s, but hactl copies only raw and qcow2; convert it with 'qemu-img "
                               "convert' while the VM is shut off",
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
        *ret_remark =
            g_strdup_printf("%s has the backing file %s; the copy will contain all data and have no backing file",
                disk->target, image->based_on);
    return NULL;
}

char *dk_check_defined(const char *target, const DkDisk *live, const DkDisk *next)
{
    if (live && (next == NULL || !next->own))
        return g_strdup_printf("%s is attached to the running VM, but is not in its definition; add it with 'hactl vm "
                               "edit' first, or specify which disks to move",
            target);
    if (next && live == NULL)
        return g_strdup_printf("%s is in the VM's definition, but not attached until its next start; restart the VM "
                               "first, or specify which disks to move",
            target);
    if (live && !ha_disk_same(live->name, next->name))
        return g_strdup_printf("%s is %s now, and will be %s after the VM's next start; restart the VM first, or "
                               "revert that change with 'hactl vm edit'",
            target, live->name, next->name);
    return NULL;
}

char *dk_check_bitmaps(const DkDisk *disk, const IoImage *image, const char *to_format)
{
    if (!image->bitmaps || strcmp(to_format, "qcow2") == 0)
        return NULL;
    return g_strdup_printf(
        "%s has dirty bitmaps for incremental backups, which a raw image cannot store; move the disk to a directory, "
        "or delete the bitmaps first ('virsh checkpoint-delete' while the VM is running, 'qemu-img bitmap --remove' "
        "while it is shut off) and make the next backup a full one",
        disk->target);
}

char *dk_check_own(const GPtrArray *all, const char *to)
{
    for (guint i = 0; i < all->len; i++) {
        const DkDisk *disk = all->pdata[i];
        if (disk->name && ha_disk_same(disk->name, to))
            return g_strdup_printf("the target is already the VM's disk %s; choose another target", disk->target);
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
                return g_strdup_printf("%s already uses %s; choose another target", vm->vm, to);
            if (io_lineage_same(ha_disk_name(disk), from))
                return g_strdup_printf("%s %s %s and would lose it; move that VM's disk first", vm->vm,
                    ha_disk_is_read(disk) ? "has the backing file" : "uses", from);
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
        return g_strdup_printf("not enough free space: the copy needs %s (%s when fully allocated), and the target has "
                               "%s beyond its 5%% reserve; free up space or choose another target",
            thin_text, full_text, free_text);
    if (image->size_bytes > usable)
        *ret_remark = g_strdup_printf(
            "the current data (%s) fits, but the guest can fill up to %s, and the target has only %s available",
            thin_text, full_text, free_text);
    return NULL;
}

char *dk_check_size(guint64 from_bytes, guint64 to_bytes, const char *to)
{
    if (from_bytes == to_bytes)
        return NULL;
    return g_strdup_printf("%s has %" G_GUINT64_FORMAT " bytes, but the disk has %" G_GUINT64_FORMAT
                           ", and the sizes must match; recreate the target with the disk's size",
        to, to_bytes, from_bytes);
}

char *dk_check_host(
    const char *dir, const HaReportStorage *here, const char *node, const HaReportStorage *there, gboolean allow_local)
{
    if (!there->ok)
        return g_strdup_printf("%s on %s: %s; mount it there, or choose another target", dir, node,
            there->reason ? there->reason : "not accessible");
    if (there->read_only)
        return g_strdup_printf("%s is mounted read-only on %s; remount it read-write", dir, node);
    if (!allow_local && !there->shared)
        return g_strdup_printf("%s is a local directory on %s, so no other host could start the VM; choose a directory "
                               "on shared storage, or accept this with --allow-local-disk",
            dir, node);
    if (!allow_local && !ha_pool_fault_same(here, there))
        return g_strdup_printf("%s on %s is not the same storage as on the VM's host (a mount may be missing); mount "
                               "the same storage on both hosts",
            dir, node);
    return NULL;
}

char *dk_check_device(const char *path, const char *here, const char *node, const char *there, const char *missing)
{
    if (missing)
        return g_strdup_printf("%s on %s: %s, so the VM could not start there; attach the device there, or accept this "
                               "with --allow-local-disk",
            path, node, missing);
    if (*here && *there && strcmp(here, there) != 0)
        return g_strdup_printf("%s on %s (%s) is not the same disk as on the VM's host (%s); use the /dev/disk/by-id "
                               "path of a disk that all hosts have, or accept this with --allow-local-disk",
            path, node, there, here);
    return NULL;
}
