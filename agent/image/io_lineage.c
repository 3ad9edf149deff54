/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_lineage.h"

#include "agent/base/io_qcow2.h"
#include "agent/base/io_user.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_snapshots.h"
#include "agent/image/io_former.h"
#include "agent/image/io_images.h"
#include "agent/image/io_note.h"
#include "agent/image/io_overlay.h"
#include "agent/mount/io_mount.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    HaImage image; /* the first member */
    mode_t mode;
    gboolean opened;
    IoQcow2 header;
} File;

/* ---- one file ---- */

typedef struct {
    const char *path;
    char real[PATH_MAX];
} Resolution;

static int resolve(void *data)
{
    Resolution *asked = data;

    return realpath(asked->path, asked->real) ? 0 : -1;
}

static File *file_new(const char *path)
{
    File *file = g_new0(File, 1);
    Resolution resolution = {.path = path};
    struct stat status;

    file->image.path = g_strdup(path);
    if (io_user_stat(path, &status) != 0 || io_user_retry(resolve, &resolution) != 0) {
        file->image.error = errno;
        file->image.shared = g_path_is_absolute(path) && io_mount_is_shared(path);
        return file;
    }
    file->mode = status.st_mode;
    file->image.name = g_path_get_basename(resolution.real);
    file->image.device = status.st_dev;
    file->image.inode = status.st_ino;
    file->image.shared = io_mount_is_shared(resolution.real);
    file->image.modified_ns = (gint64)status.st_mtim.tv_sec * 1000000000 + status.st_mtim.tv_nsec;
    return file;
}

static void file_free(File *file)
{
    g_free(file->image.path);
    g_free(file->image.name);
    g_free(file->image.format);
    g_free(file->image.xml);
    g_free(file);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(File, file_free)

static void read_header(File *file)
{
    int fd = io_qcow2_open(file->image.path, O_RDONLY);

    file->opened = TRUE;
    if (fd >= 0)
        io_qcow2_refresh(fd);
    if (fd < 0 || !io_qcow2_read(fd, &file->header))
        file->image.error = errno;
    else if (io_overlay_is(file->image.path))
        file->image.written = !io_qcow2_is_empty(fd, &file->header);
    if (fd >= 0)
        close(fd);
}

static File *add_file(IoLineage *lineage, File *file)
{
    g_ptr_array_add(lineage->model.images, file);
    g_hash_table_insert(lineage->files, file->image.path, file);
    return file;
}

static File *find_file(IoLineage *lineage, const char *path)
{
    File *file = g_hash_table_lookup(lineage->files, path);

    return file ? file : add_file(lineage, file_new(path));
}

/* A device or a network disk is known by its name alone. */
static HaImage *find_other(IoLineage *lineage, const char *name)
{
    File *file = g_hash_table_lookup(lineage->files, name);

    if (file == NULL) {
        file = g_new0(File, 1);
        file->image.path = g_strdup(name);
        add_file(lineage, file);
    }
    return &file->image;
}

/* The guest can write any header into a raw image. */
static gboolean may_have_header(const char *format)
{
    return g_str_equal(format, "qcow2") || *format == '\0';
}

static File *read_chain(IoLineage *lineage, const char *path)
{
    File *top = find_file(lineage, path), *file = top;

    for (guint depth = 0; depth < HA_LINEAGE_DEPTH_MAX && S_ISREG(file->mode) && !file->opened; depth++) {
        read_header(file);
        g_autofree char *below = io_images_backing_path(file->image.path, file->header.backing);
        if (below == NULL)
            break;
        file->image.below = &find_file(lineage, below)->image;
        if (!may_have_header(file->header.backing_format))
            break;
        file = (File *)file->image.below;
    }
    return top;
}

const HaImage *io_lineage_image(IoLineage *lineage, const char *path)
{
    return &read_chain(lineage, path)->image;
}

static HaImage *read_as(IoLineage *lineage, const char *path, const char *format)
{
    return &(g_strcmp0(format, "qcow2") == 0 ? read_chain : find_file)(lineage, path)->image;
}

const HaImage *io_lineage_file(IoLineage *lineage, const char *path, const char *format)
{
    return read_as(lineage, path, format);
}

static GStrv read_left(const IoLineage *lineage, const char *path, IoNoteLeft *ret_note)
{
    gboolean absolute = g_path_is_absolute(path);
    g_autofree char *name = absolute && *lineage->former ? io_definition_path_name(path) : g_strdup(path);
    GStrv found = io_former_find(lineage->former, name, ret_note);

    return found || !absolute ? found : io_note_read_left(path, lineage->uuid, ret_note);
}

static void read_trail(IoLineage *lineage, HaImage *image)
{
    for (; !image->successor; image = image->successor) {
        IoNoteLeft note;
        g_auto(GStrv) found = read_left(lineage, image->path, &note);
        if (!found)
            return;
        image->left_ns = note.modified_ns;
        image->successor = *note.format ? read_as(lineage, note.to, note.format) : find_other(lineage, note.to);
        if (*note.format && !image->successor->format)
            image->successor->format = g_strdup(note.format);
        if (!image->successor->xml)
            image->successor->xml = g_strdup(note.to_xml);
    }
}

void io_lineage_end_trail(IoLineage *lineage, const char *path)
{
    find_file(lineage, path)->image.successor = NULL;
}

gboolean io_lineage_same(const char *a, const char *b)
{
    if (ha_disk_same(a, b))
        return TRUE;
    if (*a != '/' || *b != '/')
        return FALSE;
    const char *name_a = strrchr(a, '/'), *name_b = strrchr(b, '/');
    if (!g_str_equal(name_a, name_b) && (name_a - a != name_b - b || strncmp(a, b, (gsize)(name_a - a)) != 0))
        return FALSE;
    g_autoptr(File) one = file_new(a), other = file_new(b);
    return ha_image_same(&one->image, &other->image);
}

/* ---- directories ---- */

typedef struct {
    const char *path;
    DIR *dir;
} Listing;

static int open_listing(void *data)
{
    Listing *listing = data;

    listing->dir = opendir(listing->path);
    return listing->dir ? 0 : -1;
}

/* Returns: (transfer full) the paths of the files beside @image; NULL with errno. */
static GStrv list_beside(const char *image)
{
    g_autofree char *directory = g_path_get_dirname(image);
    Listing listing = {.path = directory};

    if (io_user_retry(open_listing, &listing) != 0)
        return NULL;
    GPtrArray *paths = g_ptr_array_new();
    for (const struct dirent *entry; (entry = readdir(listing.dir));)
        if (entry->d_type != DT_DIR && !strstr(entry->d_name, ".hactl-"))
            g_ptr_array_add(paths, g_build_filename(directory, entry->d_name, NULL));
    closedir(listing.dir);
    g_ptr_array_add(paths, NULL);
    return (GStrv)g_ptr_array_free(paths, FALSE);
}

/* Returns: borrowed. */
static GStrv neighbors_of(IoLineage *lineage, const char *image)
{
    g_autofree char *directory = g_path_get_dirname(image);
    GStrv paths = g_hash_table_lookup(lineage->listings, directory);

    if (paths)
        return paths;
    paths = list_beside(image);
    if (paths)
        g_hash_table_insert(lineage->listings, g_steal_pointer(&directory), paths);
    return paths;
}

char *io_lineage_check_unneeded(IoLineage *lineage, const char *path)
{
    GStrv neighbors = neighbors_of(lineage, path);

    if (neighbors == NULL)
        return g_strdup_printf("cannot list the files beside %s: %s; run 'hactl pool check'", path, g_strerror(errno));
    for (; *neighbors; neighbors++)
        read_chain(lineage, *neighbors);
    const HaImage *above = ha_lineage_dependent(&lineage->model, &find_file(lineage, path)->image);
    if (above == NULL)
        return NULL;
    return g_strdup_printf("the image %s is based on %s, so that file must not change; first replace that image by a "
                           "copy from 'qemu-img convert', or delete it if you no longer need it",
        above->path, path);
}

/* ---- a domain's disks ---- */

static const char *file_of(const xmlNode *image)
{
    const char *path = io_xml_attr(io_xml_child(image, "source"), "file");

    return path && g_path_is_absolute(path) ? path : NULL;
}

static gboolean is_qcow2_file(const xmlNode *image)
{
    return file_of(image) &&
           io_xml_attr_is(io_xml_child(image, io_xml_is(image, "disk") ? "driver" : "format"), "type", "qcow2");
}

static HaImage *read_own(IoLineage *lineage, const char *path)
{
    HaImage *image = &read_chain(lineage, path)->image;

    if (!image->overlay && io_overlay_is(path)) {
        image->overlay = TRUE;
        image->mark = io_overlay_mark_of(path, &image->marked_ns);
    }
    read_trail(lineage, image);
    return image;
}

/* QEMU needs no permission to list a directory, so a start goes on without it. */
static HaImage *read_with_overlays(IoLineage *lineage, const char *image)
{
    for (GStrv path = neighbors_of(lineage, image); path && *path; path++)
        if (io_overlay_is_for(strrchr(*path, '/') + 1, image))
            read_own(lineage, *path);
    return read_own(lineage, image);
}

static GPtrArray *chain_of(IoLineage *lineage, xmlNode *disk)
{
    GPtrArray *chain = g_ptr_array_new();
    const xmlNode *last = io_images_last_listed(disk);

    for (const xmlNode *image = disk; image; image = io_xml_child(image, "backingStore"))
        if (file_of(image))
            g_ptr_array_add(chain, (is_qcow2_file(image) ? read_chain : find_file)(lineage, file_of(image)));
    HaImage *below = is_qcow2_file(last) ? find_file(lineage, file_of(last))->image.below : NULL;
    for (; below && chain->len < HA_LINEAGE_DEPTH_MAX; below = below->below)
        g_ptr_array_add(chain, below);
    return chain;
}

static void disk_free(HaLineageDisk *disk)
{
    g_free(disk->target);
    g_ptr_array_unref(disk->chain);
    g_ptr_array_unref(disk->overlays);
    g_ptr_array_unref(disk->snapshots);
    g_free(disk);
}

/* Below an overlay from virsh lie either the VM's own snapshots, which it has left, or those of a template. */
static void read_former_tops(IoLineage *lineage, const GPtrArray *chain)
{
    for (guint i = 1; i < chain->len; i++) {
        HaImage *image = chain->pdata[i];
        if (image->overlay || !io_overlay_is(image->path))
            continue;
        read_trail(lineage, image);
        if (image->successor)
            read_with_overlays(lineage, image->path);
    }
}

static GPtrArray *chain_of_other(IoLineage *lineage, const char *name)
{
    GPtrArray *chain = g_ptr_array_new();

    g_ptr_array_add(chain, find_other(lineage, name));
    return chain;
}

static void add_disk(IoLineage *lineage, xmlNode *node, const IoSnapshots *record)
{
    g_autofree char *name = !file_of(node) && *lineage->former ? io_definition_disk_name(node) : NULL;
    if (!file_of(node) && !name)
        return;
    g_autoptr(GPtrArray) chain = name ? chain_of_other(lineage, name) : chain_of(lineage, node);
    const char *target = io_xml_attr(io_xml_child(node, "target"), "dev");

    if (!target || !io_definition_disk_is_own(node))
        return;
    HaLineageDisk *disk = g_new(HaLineageDisk, 1);
    *disk = (HaLineageDisk){g_strdup(target), g_steal_pointer(&chain), g_ptr_array_new(), g_ptr_array_new()};
    g_ptr_array_add(lineage->model.disks, disk);
    if (!is_qcow2_file(node)) {
        read_trail(lineage, disk->chain->pdata[0]);
        return;
    }
    read_with_overlays(lineage, file_of(node));
    read_former_tops(lineage, disk->chain);
    for (guint i = 0; i < record->list->len; i++) {
        const IoSnapshotDisk *listed = io_snapshot_disk(record->list->pdata[i], target);
        if (listed == NULL)
            continue;
        g_ptr_array_add(disk->snapshots, read_with_overlays(lineage, listed->image));
        g_ptr_array_add(disk->overlays, read_own(lineage, listed->overlay));
    }
    for (guint i = 0; disk->snapshots->len > 0 && i < record->leftovers->len; i++) {
        HaImage *leftover = read_own(lineage, record->leftovers->pdata[i]);
        if (ha_image_depth(leftover, disk->snapshots->pdata[0]) > 0)
            g_ptr_array_add(disk->overlays, leftover);
    }
}

IoLineage *io_lineage_read(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    g_autoptr(IoSnapshots) record = io_snapshots_read(xml);
    IoLineage *lineage = g_new(IoLineage, 1);

    lineage->model.images = g_ptr_array_new_with_free_func((GDestroyNotify)file_free);
    lineage->model.disks = g_ptr_array_new_with_free_func((GDestroyNotify)disk_free);
    lineage->uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    lineage->former = io_former_read(lineage->uuid);
    lineage->files = g_hash_table_new(g_str_hash, g_str_equal);
    lineage->listings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_strfreev);
    for (xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        if (is_qcow2_file(disk) || io_definition_disk_is_own(disk))
            add_disk(lineage, disk, record);
    for (guint i = 0; i < lineage->model.images->len; i++) { /* the array grows */
        const HaImage *successor = ((const HaImage *)lineage->model.images->pdata[i])->successor;
        if (successor && g_strcmp0(successor->format, "qcow2") == 0)
            read_with_overlays(lineage, successor->path);
    }
    return lineage;
}

void io_lineage_free(IoLineage *lineage)
{
    if (lineage == NULL)
        return;
    g_hash_table_unref(lineage->listings);
    g_hash_table_unref(lineage->files);
    g_ptr_array_unref(lineage->model.disks);
    g_ptr_array_unref(lineage->model.images);
    g_free(lineage->uuid);
    g_free(lineage->former);
    g_free(lineage);
}

static gboolean has_strays(const xmlNode *disk)
{
    g_auto(GStrv) paths = list_beside(file_of(disk));

    for (GStrv path = paths; path && *path; path++) {
        const xmlNode *image = disk;
        if (!io_overlay_is_for(strrchr(*path, '/') + 1, file_of(disk)))
            continue;
        while (image && g_strcmp0(file_of(image), *path) != 0)
            image = io_xml_child(image, "backingStore");
        if ((image != NULL) == (io_overlay_mark_of(*path, NULL) == HA_OVERLAY_OUTDATED))
            return TRUE;
    }
    return FALSE;
}

gboolean io_lineage_has_strays(const char *xml, const char *live)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL), running = io_xml_parse(live, -1, NULL);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));

    for (xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk")) {
        const xmlNode *open = io_xml_path(io_xml_root(running), "devices", "disk", NULL);
        g_autofree char *name = io_definition_disk_is_own(disk) ? io_definition_disk_name(disk) : NULL;
        if (name && io_former_has(uuid, name))
            return TRUE;
        if (!name || !file_of(disk))
            continue;
        while (open && g_strcmp0(file_of(open), file_of(disk)) != 0)
            open = io_xml_next(open, "disk");
        if (!open || io_note_find(file_of(disk), IO_NOTE_LEFT, NULL) || (is_qcow2_file(open) && has_strays(open)))
            return TRUE;
    }
    return FALSE;
}

/* ---- the chain for libvirt ---- */

/* A network image at the end needs no rule, and libvirt finds it by the last header. */
static gboolean is_plain(const File *file)
{
    for (guint depth = 0; depth < HA_LINEAGE_DEPTH_MAX; depth++) {
        const File *below = (const File *)file->image.below;
        if (!file->header.valid || file->header.has_data_file || (depth > 0 && file->header.encrypted))
            return FALSE;
        if (below == NULL)
            return !g_str_has_prefix(file->header.backing, "json:");
        if (below->image.error || !g_utf8_validate(below->image.path, -1, NULL))
            return FALSE;
        if (!g_str_equal(file->header.backing_format, "qcow2"))
            return g_str_equal(file->header.backing_format, "raw");
        file = below;
    }
    return FALSE;
}

/* An image that libvirt finds by itself inherits the security labels, and keeps them when a merge makes it the top. */
static xmlNode *add_backing_store(xmlNode *above, const xmlNode *disk, const File *file, const char *format)
{
    xmlNode *store = xmlNewChild(above, NULL, BAD_CAST "backingStore", NULL);

    xmlSetProp(store, BAD_CAST "type", BAD_CAST(S_ISBLK(file->mode) ? "block" : "file"));
    xmlSetProp(xmlNewChild(store, NULL, BAD_CAST "format", NULL), BAD_CAST "type", BAD_CAST format);
    xmlNode *source = xmlNewChild(store, NULL, BAD_CAST "source", NULL);
    xmlSetProp(source, BAD_CAST(S_ISBLK(file->mode) ? "dev" : "file"), BAD_CAST file->image.path);
    for (xmlNode *label = io_xml_path(disk, "source", "seclabel", NULL); label; label = io_xml_next(label, "seclabel"))
        xmlAddChild(source, xmlDocCopyNode(label, source->doc, 1));
    return store;
}

static gboolean spell_out_disk(const IoLineage *lineage, xmlNode *disk)
{
    xmlNode *last = io_images_last_listed(disk);
    const File *file = is_qcow2_file(last) ? g_hash_table_lookup(lineage->files, file_of(last)) : NULL;

    if (!file || !file->image.below || !is_plain(file))
        return FALSE;
    for (gboolean raw = FALSE; !raw && file->image.below; file = (const File *)file->image.below) {
        last = add_backing_store(last, disk, (const File *)file->image.below, file->header.backing_format);
        raw = g_str_equal(file->header.backing_format, "raw");
    }
    return TRUE;
}

char *io_lineage_spell_out(const IoLineage *lineage, const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    gboolean changed = FALSE;

    for (xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        changed |= spell_out_disk(lineage, disk);
    return changed ? io_xml_dump(io_xml_root(doc)) : g_strdup(xml);
}
