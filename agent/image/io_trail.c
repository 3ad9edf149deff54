/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_trail.h"

#include "agent/base/io_xml.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/image/io_former.h"
#include "agent/image/io_lineage.h"
#include "agent/image/io_note.h"
#include "agent/image/io_overlay.h"
#include "agent/mount/io_mount.h"

#include <errno.h>

static gboolean fail(const char *what, const char *path, GError **error)
{
    g_set_error(error, G_FILE_ERROR, (gint)g_file_error_from_errno(errno), "cannot record that the VM %s %s: %s", what,
        path, g_strerror(errno));
    return FALSE;
}

gboolean io_trail_end(const char *uuid, const char *path, GError **error)
{
    IoNoteLeft note;
    g_auto(GStrv) found = g_path_is_absolute(path) ? io_note_read_left(path, uuid, &note) : NULL;

    return !found || io_note_remove(path, IO_NOTE_LEFT) || fail("uses", path, error);
}

static gboolean leave(const char *uuid, const HaImage *image, gboolean merged, IoTrailImage to, GError **error)
{
    const IoNoteLeft note = {uuid, image->modified_ns, to.format ? to.format : "", to.path};

    if (merged && io_overlay_is(image->path))
        return io_overlay_mark(image->path, HA_OVERLAY_OUTDATED, NULL, error);
    return io_note_write_left(image->path, &note) || fail("has left", image->path, error);
}

/* Below hactl's overlays, and above the target of a merge, lie the VM's former images. Others may be templates. */
gboolean io_trail_link(const char *uuid, IoTrailImage from, IoTrailImage to, GError **error)
{
    g_autoptr(IoLineage) lineage = io_lineage_read("");
    const HaImage *image = io_lineage_file(lineage, from.path, from.format);
    const HaImage *top = io_lineage_file(lineage, to.path, to.format);
    for (guint depth = 0; image && depth < HA_LINEAGE_DEPTH_MAX; depth++, image = image->below) {
        gboolean merged = ha_image_depth(image, top) > 0;
        if (ha_image_same(image, top) || (depth > 0 && ha_image_depth(top, image) > 0))
            break;
        if (!leave(uuid, image, merged, to, error))
            return FALSE;
        if (!merged && !io_overlay_is(image->path))
            break;
    }
    return TRUE;
}

gboolean io_trail_leave(const char *uuid, IoTrailImage from, IoTrailImage to, GError **error)
{
    return io_trail_end(uuid, to.path, error) && io_trail_link(uuid, from, to, error);
}

/* ---- definitions ---- */

/* @name: of the disk, for what is no file. */
static IoTrailImage image_of(const xmlNode *disk, const char *name)
{
    const char *file = io_xml_attr(io_xml_child(disk, "source"), "file");
    const char *format = io_xml_attr(io_xml_child(disk, "driver"), "type");

    return file ? (IoTrailImage){file, format ? format : "raw"} : (IoTrailImage){name, NULL};
}

static const xmlNode *counterpart(const xmlNode *root, const xmlNode *disk)
{
    const char *target = io_xml_attr(io_xml_child(disk, "target"), "dev");
    const xmlNode *other = target ? io_xml_path(root, "devices", "disk", NULL) : NULL;

    while (other && !io_xml_attr_is(io_xml_child(other, "target"), "dev", target))
        other = io_xml_next(other, "disk");
    return other;
}

static gboolean record_changes(const char *before, const char *after, gboolean left, GError **error)
{
    g_autoptr(xmlDoc) old_doc = io_xml_parse(before, -1, NULL), doc = io_xml_parse(after, -1, NULL);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    const xmlNode *disk = uuid ? io_xml_path(io_xml_root(doc), "devices", "disk", NULL) : NULL;

    for (; disk; disk = io_xml_next(disk, "disk")) {
        g_autofree char *name = io_definition_disk_is_own(disk) ? io_definition_disk_name(disk) : NULL;
        IoTrailImage from = image_of(counterpart(io_xml_root(old_doc), disk), ""), to = image_of(disk, name);
        if (name == NULL || g_str_equal(from.path, to.path) || (!from.format && !to.format))
            continue;
        gboolean leaves = left && from.format && io_mount_is_shared(from.path);
        if (!(leaves ? io_trail_leave(uuid, from, to, error) : io_trail_end(uuid, to.path, error)))
            return FALSE;
    }
    return TRUE;
}

gboolean io_trail_leave_all(const char *before, const char *after, GError **error)
{
    return record_changes(before, after, TRUE, error);
}

gboolean io_trail_end_all(const char *before, const char *after, GError **error)
{
    return record_changes(before, after, FALSE, error);
}

/* ---- other storage ---- */

char *io_trail_entry(const char *name, const char *file, IoTrailImage to)
{
    return file && to.format && io_mount_is_shared(file) ? NULL : io_trail_entry_instead(name, file, to);
}

char *io_trail_entry_instead(const char *name, const char *file, IoTrailImage to)
{
    g_autoptr(IoLineage) lineage = io_lineage_read("");
    gint64 modified_ns = file ? io_lineage_file(lineage, file, NULL)->modified_ns : 0;

    return io_former_entry(
        name, &(IoNoteLeft){NULL, modified_ns, to.format ? to.format : "", to.path, to.format ? NULL : to.xml});
}

GStrv io_trail_entries_left(const char *before, const char *after)
{
    g_autoptr(xmlDoc) old_doc = io_xml_parse(before, -1, NULL), doc = io_xml_parse(after, -1, NULL);
    g_autoptr(GStrvBuilder) entries = g_strv_builder_new();
    const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);

    for (; disk; disk = io_xml_next(disk, "disk")) {
        const xmlNode *old = io_definition_disk_is_own(disk) ? counterpart(io_xml_root(old_doc), disk) : NULL;
        g_autofree char *from = old ? io_definition_disk_name(old) : NULL, *to = io_definition_disk_name(disk);
        const char *file = io_xml_attr(io_xml_child(old, "source"), "file");
        if (!from || !to || g_str_equal(from, to))
            continue;
        IoTrailImage image = image_of(disk, to);
        g_autofree char *xml = io_xml_dump((xmlNode *)disk);
        g_autofree char *entry = io_trail_entry(from, file, (IoTrailImage){image.path, image.format, xml});
        if (entry)
            g_strv_builder_add(entries, entry);
    }
    return g_strv_builder_end(entries);
}

GStrv io_trail_entries_used(const char *before, const char *after)
{
    g_autoptr(GPtrArray) old = g_ptr_array_new_with_free_func(g_free), names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GStrvBuilder) entries = g_strv_builder_new();
    g_autofree char *uuid = io_trail_uuid(after);

    g_free(io_definition_disks_of(before, old));
    g_free(io_definition_disks_of(after, names));
    for (guint i = 0; i < names->len; i++) {
        g_autofree char *entry = io_former_entry(names->pdata[i], NULL);
        if (!g_ptr_array_find_with_equal_func(old, names->pdata[i], g_str_equal, NULL) &&
            io_former_has(uuid, names->pdata[i]))
            g_strv_builder_add(entries, entry);
    }
    return g_strv_builder_end(entries);
}

char *io_trail_uuid(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    return io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
}
