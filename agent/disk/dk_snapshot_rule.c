/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_rule.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/image/io_lineage.h"

#include <string.h>

#define DESCRIPTION_BYTES_MAX 500U

static gboolean is_one_line(const char *text)
{
    if (!g_utf8_validate(text, -1, NULL))
        return FALSE;
    for (; *text; text = g_utf8_next_char(text)) {
        gunichar character = g_utf8_get_char(text);
        if (g_unichar_iscntrl(character) || character == 0xfffe || character == 0xffff) /* XML has none of these */
            return FALSE;
    }
    return TRUE;
}

char *dk_snapshot_check_text(const char *name, const char *description)
{
    if (!g_regex_match_simple("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$", name, G_REGEX_DOLLAR_ENDONLY | G_REGEX_RAW, 0))
        return g_strdup("the snapshot name is not valid; use up to 64 letters, digits, \".\", \"_\" and \"-\", "
                        "beginning with a letter or digit");
    if (description && (strlen(description) > DESCRIPTION_BYTES_MAX || !is_one_line(description)))
        return g_strdup_printf(
            "the description is not valid; use one line of UTF-8 text with at most %u bytes", DESCRIPTION_BYTES_MAX);
    return NULL;
}

char *dk_snapshot_check_unfinished(const char *vm, const IoSnapshots *snapshots, const char *except)
{
    g_autofree char *typed = ha_vm_name_typed(vm);

    for (guint i = 0; i < snapshots->list->len; i++) {
        const IoSnapshot *one = snapshots->list->pdata[i];
        if (one->state == IO_SNAPSHOT_REVERTING && g_strcmp0(one->name, except) != 0)
            return g_strdup_printf(
                "the revert to snapshot %s was interrupted; first run 'hactl snapshot revert %s %s --force'", one->name,
                typed, one->name);
        if (one->state != IO_SNAPSHOT_COMPLETE && g_strcmp0(one->name, except) != 0)
            return g_strdup_printf("the %s of snapshot %s was interrupted; first run 'hactl snapshot delete %s %s'",
                one->state == IO_SNAPSHOT_CREATING ? "creation" : "deletion", one->name, typed, one->name);
    }
    return NULL;
}

char *dk_snapshot_check_sorts(const char *vm, const GPtrArray *disks, gboolean *ret_rbd)
{
    const DkDisk *rbd = NULL, *other = NULL;
    g_autofree char *typed = ha_vm_name_typed(vm);

    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (disk->own)
            *(ha_rbd_is_pooled(disk->name) ? &rbd : &other) = disk;
    }
    *ret_rbd = rbd != NULL;
    return rbd && other
               ? g_strdup_printf("disk %s is in an RBD pool and disk %s is not, and one snapshot cannot include "
                                 "both; bring them together with 'hactl storage move %s --to POOL'",
                     rbd->target, other->target, typed)
               : NULL;
}

char *dk_snapshot_check_disk(const char *vm, const DkDisk *disk, gboolean shared)
{
    g_autofree char *typed = ha_vm_name_typed(vm);

    if (!disk->is_file)
        return g_strdup_printf("disk %s (%s) is not a file, and snapshots need qcow2 files or volumes of an RBD pool, "
                               "which LVM volumes, other block devices and other network disks are not; "
                               "use the snapshots of that storage instead",
            disk->target, disk->name);
    if (!g_str_equal(disk->format, "qcow2"))
        return g_strdup_printf("disk %s (%s) has the format %s, and snapshots need qcow2; stop the VM, convert the "
                               "image with 'qemu-img convert -O qcow2', and enter the new file and format with "
                               "'hactl vm edit %s'",
            disk->target, disk->path, disk->format, typed);
    if (disk->encrypted)
        return g_strdup_printf(
            "disk %s is encrypted, and its overlay would not be; use a backup instead", disk->target);
    if (!shared)
        return g_strdup_printf("disk %s (%s) is not on shared storage; first move it there with 'hactl storage move'",
            disk->target, disk->path);
    return NULL;
}

char *dk_snapshot_check_defined(const char *vm, const char *target, const DkDisk *live, const DkDisk *next)
{
    g_autofree char *typed = ha_vm_name_typed(vm);

    if (live && next && live->own == next->own && ha_disk_same(live->name, next->name))
        return NULL;
    return g_strdup_printf(
        "disk %s is %s in the running VM, but %s in its definition; correct the definition with "
        "'hactl vm edit %s', or, only if you made that change yourself, apply it with 'hactl vm restart %s'",
        target, live ? live->name : "missing", next ? next->name : "missing", typed, typed);
}

char *dk_snapshot_check_chain(const char *target, const GPtrArray *used, const GPtrArray *headers)
{
    for (guint i = 0; i < headers->len; i++) {
        const DkLink *link = headers->pdata[i], *in_use = i < used->len ? used->pdata[i] : NULL;
        if (link->encrypted)
            return g_strdup_printf("%s is encrypted, and its overlay would not be; use a backup instead", link->path);
        if (link->unformatted || used->len != headers->len || !in_use || !ha_disk_same(link->name, in_use->name))
            return g_strdup_printf("the image headers of disk %s do not record its backing files and their formats as "
                                   "the VM uses them; stop the VM and correct them with 'qemu-img rebase -u'",
                target);
    }
    if (headers->len >= DK_SNAPSHOT_CHAIN_MAX)
        return g_strdup_printf(
            "disk %s already consists of %u images, which is the limit; delete a snapshot first", target, headers->len);
    return NULL;
}

const char *dk_snapshot_user(const HkPlaces *places, const char *uuid, const char *path)
{
    g_autofree char *name = io_definition_path_name(path);

    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *vm = places->vms->pdata[i];
        for (guint j = 0; g_ascii_strcasecmp(vm->uuid, uuid) != 0 && j < vm->disks->len; j++)
            if (io_lineage_same(ha_disk_name(vm->disks->pdata[j]), name))
                return vm->vm;
    }
    return NULL;
}

guint64 dk_snapshot_merge_bytes(const DkLink *overlay, const DkLink *image)
{
    guint64 size_bytes = MAX(overlay->size_bytes, image->size_bytes);

    return MIN(overlay->used_bytes, size_bytes - MIN(size_bytes, image->used_bytes));
}

DkOverlay dk_snapshot_overlay(const GPtrArray *chain, const IoSnapshotDisk *disk)
{
    gint overlay = dk_chain_index(chain, disk->overlay), image = dk_chain_index(chain, disk->image);

    if (overlay < 0)
        return image < 0 ? DK_OVERLAY_LOST : DK_OVERLAY_ABSENT;
    if (image != overlay + 1)
        return DK_OVERLAY_LOST;
    return overlay == 0 ? DK_OVERLAY_TOP : DK_OVERLAY_INNER;
}

/* @newest: nullable. */
static char *without_snapshots(const char *xml, const IoSnapshot *newest)
{
    static const char *const any[] = {"/", NULL};
    g_autoptr(IoSnapshots) none = io_snapshots_read("");
    g_autoptr(GPtrArray) disks = dk_domain_disks(xml);
    char *bare = io_snapshots_write(xml, none);

    for (guint i = 0; newest && i < disks->len; i++) {
        const char *target = ((const DkDisk *)disks->pdata[i])->target;
        if (!io_snapshot_disk(newest, target) || !((const DkDisk *)disks->pdata[i])->is_file)
            continue;
        g_autofree char *before = bare;
        bare = io_snapshots_set_chain(before, target, any, NULL);
    }
    return bare;
}

gboolean dk_snapshot_same_otherwise(const char *started, const char *next)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(next);
    const IoSnapshot *newest = snapshots->list->len ? snapshots->list->pdata[snapshots->list->len - 1] : NULL;
    g_autofree char *a = without_snapshots(started, newest), *b = without_snapshots(next, newest);

    return g_str_equal(a, b);
}

/* A disk that was added later keeps its overlays: they hold its current content. */
GPtrArray *dk_snapshot_discarded(const IoSnapshots *snapshots, guint index)
{
    GPtrArray *files = g_ptr_array_new_with_free_func(g_free);

    for (guint i = index; i < snapshots->list->len; i++) {
        const IoSnapshot *one = snapshots->list->pdata[i];
        for (guint j = 0; j < one->disks->len; j++) {
            const IoSnapshotDisk *disk = one->disks->pdata[j];
            if (io_snapshot_disk(snapshots->list->pdata[index], disk->target))
                g_ptr_array_add(files, g_strdup(disk->overlay));
        }
    }
    return files;
}
