/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_images.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/definition/io_definition_owner.h"
#include "agent/image/io_image.h"
#include "agent/image/io_lineage.h"
#include "agent/mount/io_mount.h"
#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_ssh.h"

#include <string.h>

MigDomain *mig_images_of(const char *xml)
{
    MigDomain *domain = xml ? mig_domain_parse(xml, strlen(xml), NULL) : NULL;

    for (guint i = 0; domain && i < domain->disks->len;) {
        const MigDisk *disk = domain->disks->pdata[i];
        if (disk->writable && disk->file && disk->target && !io_mount_is_shared(disk->file))
            i++;
        else
            g_ptr_array_remove_index(domain->disks, i);
    }
    return domain;
}

static const MigDisk *disk_at(const MigDomain *domain, guint i)
{
    return domain->disks->pdata[i];
}

char *mig_images_against(const MigDomain *domain, const char *next)
{
    g_autoptr(MigDomain) later = mig_images_of(next);

    for (guint i = 0; i < domain->disks->len; i++) {
        const MigDisk *disk = disk_at(domain, i);
        char *against = ha_carry_against_image(disk->target, disk->format, disk->secret);
        if (against)
            return against;
    }
    for (guint i = 0; later && i < later->disks->len; i++)
        if (disk_at(later, i)->based)
            return ha_carry_against_base(disk_at(later, i)->target);
    return NULL;
}

/* ---- the plan ---- */

/* @why: (transfer full) nullable. */
static gboolean accept(char *why, GError **error)
{
    if (why == NULL)
        return TRUE;
    g_set_error_literal(error, MIG_ERROR, MIG_ERROR_REFUSED, why);
    g_free(why);
    return FALSE;
}

static char *against_pending(const MigImagesMove *move)
{
    g_autoptr(MigDomain) later = move->source_is_here ? mig_images_of(move->next) : NULL;

    for (guint i = 0; later && i < later->disks->len; i++) {
        const char *path = disk_at(later, i)->file;
        gboolean copied = FALSE;
        for (guint j = 0; j < move->disks->disks->len; j++)
            copied |= strcmp(disk_at(move->disks, j)->file, path) == 0;
        if (!copied && g_file_test(path, G_FILE_TEST_EXISTS))
            return ha_carry_against_pending(path);
    }
    return NULL;
}

/* The old images are renamed afterward. */
static char *against_dependents(const MigImagesMove *move)
{
    g_autoptr(IoLineage) lineage = io_lineage_read("");
    char *why = NULL;

    for (guint i = 0; move->source_is_here && !why && i < move->disks->disks->len; i++)
        why = io_lineage_check_unneeded(lineage, disk_at(move->disks, i)->file);
    return why;
}

/* QEMU tells what an image's files occupy, but not what their compressed clusters hold. If qemu-img cannot be asked,
 * that figure stays, and mig_room_guard.h stops a copy that turns out larger. */
static void measure_at(const char *uri, const MigDisk *disk, IoImage *image)
{
    g_autofree char *path = g_shell_quote(disk->file);
    g_autofree char *script = g_strconcat("qemu-img measure -U -O qcow2 --output=json -f qcow2 -- ", path, NULL);
    g_auto(GStrv) command = g_str_equal(disk->format, "qcow2") ? mig_ssh_command(uri, script) : NULL;
    g_autoptr(IoRun) ssh = command ? io_run((const char *const *)command, NULL, MIG_SSH_MS) : NULL;

    if (ssh && !ssh->error)
        io_image_take_measure(image, ssh->out);
}

static gboolean read_image(const MigImagesMove *move, const MigDisk *disk, IoImage *ret_image, GError **error)
{
    if (move->source_is_here)
        return io_image_read_file(disk->file, disk->format, ret_image, error);
    g_autofree char *blocks = mig_host_blocks(move->source, move->disks->name, error);
    if (!blocks || !io_image_parse_running(blocks, disk->file, ret_image, error))
        return FALSE;
    measure_at(move->source_uri, disk, ret_image);
    return TRUE;
}

static gboolean measure(const MigImagesMove *move, const MigDisk *disk, guint64 *ret_bytes, GError **error)
{
    g_auto(IoImage) image = {0};
    MigVersions versions = {0};

    if (!mig_host_versions(move->source, &versions, MIG_HOST_CALL_MS, error) ||
        !read_image(move, disk, &image, error) || !accept(io_image_against(disk->target, disk->file, &image), error))
        return FALSE;
    *ret_bytes = io_image_fills_holes(disk->format, versions.qemu) ? image.size_bytes : image.held_bytes;
    return TRUE;
}

/* Directories whose file systems have the same size are taken to be on one. */
static gboolean has_room(const MigImagesMove *move, GError **error)
{
    guint n = move->disks->disks->len;
    g_autofree MigRoom *rooms = g_new0(MigRoom, n);
    g_autofree guint64 *needs = g_new0(guint64, n);

    for (guint i = 0; i < n; i++) {
        const MigDisk *disk = disk_at(move->disks, i);
        guint64 needed = 0;
        if (!measure(move, disk, &needs[i], error) ||
            !mig_host_file_room(move->target, disk->file, &rooms[i], MIG_HOST_FILE_MS, error))
            return FALSE;
        for (guint j = 0; j <= i; j++)
            needed += rooms[j].total_bytes == rooms[i].total_bytes ? needs[j] : 0;
        if (!rooms[i].total_bytes || needed <= ha_carry_room(rooms[i].free_bytes, rooms[i].total_bytes))
            continue;
        g_autofree char *dir = g_path_get_dirname(disk->file);
        g_autofree char *lack = ha_carry_against_room(dir, rooms[i].free_bytes, needed);
        return accept(g_strdup_printf("%s: %s", move->where, lack), error);
    }
    return TRUE;
}

static gboolean are_free(MigHost *there, const char *where, const MigDomain *domain, GError **error)
{
    for (guint i = 0; i < domain->disks->len; i++) {
        const char *path = disk_at(domain, i)->file;
        gboolean taken = FALSE;
        if (!mig_host_file_find(there, path, &taken, error)) {
            g_prefix_error(error, "%s: ", where);
            return FALSE;
        }
        if (!taken)
            continue;
        g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED,
            "%s already has a file %s; if no VM needs the file, rename or remove it there", where, path);
        return FALSE;
    }
    return TRUE;
}

gboolean mig_images_plan(const MigImagesMove *move, GError **error)
{
    return accept(mig_images_against(move->disks, move->next), error) && accept(against_pending(move), error) &&
           accept(against_dependents(move), error) && are_free(move->target, move->where, move->disks, error) &&
           has_room(move, error);
}

/* ---- the files ---- */

gboolean mig_images_drop(MigHost *there, const MigDomain *domain, guint n, GError **error)
{
    for (guint i = 0; i < n; i++)
        if (!mig_host_file_drop(there, disk_at(domain, i)->file, error))
            return FALSE;
    return TRUE;
}

static void add_element(GString *layout, xmlNode *element)
{
    g_autofree char *xml = element ? io_xml_dump(element) : NULL;

    g_string_append(layout, xml ? xml : "");
}

char *mig_images_layout(const char *volume_xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(volume_xml, -1, NULL);
    xmlNode *target = doc ? io_xml_child(io_xml_root(doc), "target") : NULL;
    GString *layout = g_string_new(NULL);

    add_element(layout, io_xml_child(target, "clusterSize"));
    add_element(layout, io_xml_child(target, "features"));
    g_string_append(layout, "<permissions>"); /* not the owner: libvirt gives the file to QEMU's user on that host */
    add_element(layout, io_xml_path(target, "permissions", "mode", NULL));
    g_string_append(layout, "</permissions>");
    return g_string_free(layout, FALSE);
}

static gboolean make_one(MigHost *here, MigHost *there, const char *vm, const MigDisk *disk, GError **error)
{
    g_autofree char *volume = mig_host_file_xml(here, disk->file, error);
    g_autofree char *layout = volume ? mig_images_layout(volume) : NULL;
    MigDiskSize size = {0};

    return layout && mig_host_disk_size(here, vm, disk->target, &size, error) &&
           mig_host_file_make(there, disk->file, disk->format, size.capacity_bytes, layout, error);
}

gboolean mig_images_make(MigHost *here, MigHost *there, const MigDomain *domain, GError **error)
{
    for (guint i = 0; i < domain->disks->len; i++) {
        if (make_one(here, there, domain->name, disk_at(domain, i), error))
            continue;
        mig_images_drop(there, domain, i, NULL);
        return FALSE;
    }
    return TRUE;
}

GPtrArray *mig_images_targets(const MigDomain *domain)
{
    GPtrArray *targets = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; i < domain->disks->len; i++)
        g_ptr_array_add(targets, g_strdup(disk_at(domain, i)->target));
    g_ptr_array_add(targets, NULL);
    return targets;
}

/* libvirt creates the copies for root, so it has to give them to QEMU. Returns: (transfer full) NULL: no change. */
static char *without_labels(const MigDomain *domain, const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    xmlNode *root = doc ? io_xml_root(doc) : NULL;
    gboolean changed = FALSE;

    for (xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk")) {
        xmlNode *source = io_xml_child(disk, "source");
        for (guint i = 0; i < domain->disks->len && io_definition_owner_has_label(source); i++) {
            if (!io_xml_attr_is(source, "file", disk_at(domain, i)->file))
                continue;
            io_definition_owner_unlabel(source);
            changed = TRUE;
        }
    }
    return changed ? io_xml_dump(root) : NULL;
}

char *mig_images_xml(const MigDomain *domain, const char *xml)
{
    g_autoptr(GPtrArray) based = g_ptr_array_new();

    for (guint i = 0; i < domain->disks->len; i++)
        if (disk_at(domain, i)->based)
            g_ptr_array_add(based, disk_at(domain, i)->target);
    g_autofree char *plain = without_labels(domain, xml);
    return based->len ? mig_domain_flat(plain ? plain : xml, based) : g_steal_pointer(&plain);
}
