/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_checkpoints.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/base/io_xml.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"

#include <glib/gstdio.h>
#include <string.h>

#define LIBVIRT_DIR "/var/lib/libvirt/qemu/checkpoint"
#define QEMU_DIR "/run/libvirt/qemu"

IoCheckpoints io_checkpoints_of(const char *vm, const char *run_dir)
{
    return (IoCheckpoints){vm, run_dir, LIBVIRT_DIR, QEMU_DIR};
}

char *io_checkpoints_key(const char *uuid)
{
    g_autofree char *text = g_strconcat("checkpoints of ", uuid, NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);

    return g_strdup_printf("%.8s-%.4s-%.4s-%.4s-%.12s", sum, sum + 8, sum + 12, sum + 16, sum + 20);
}

/* ---- between the agent and hactld ---- */

static char *run_path(const IoCheckpoints *at, const char *kind)
{
    g_autofree char *id = ha_vm_name_id(at->vm);

    return g_strdup_printf("%s/%s.%s", at->run_dir, id, kind);
}

static char *pid_of(const IoCheckpoints *at)
{
    g_autofree char *path = g_strdup_printf("%s/%s.pid", at->qemu_dir, at->vm);

    return st_file_read(path);
}

gboolean io_checkpoints_are_restored(const IoCheckpoints *at)
{
    g_autofree char *path = run_path(at, "checkpoints"), *noted = st_file_read(path), *pid = noted ? pid_of(at) : NULL;

    return pid && strcmp(pid, noted) == 0;
}

gboolean io_checkpoints_set_restored(const IoCheckpoints *at, GError **error)
{
    g_autofree char *path = run_path(at, "checkpoints"), *pid = pid_of(at);

    return pid == NULL || g_file_set_contents_full(path, pid, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

void io_checkpoints_unset_restored(const IoCheckpoints *at)
{
    g_autofree char *path = run_path(at, "checkpoints");

    (void)g_unlink(path); /* usually there is none */
}

gboolean io_checkpoints_put_lost(const IoCheckpoints *at, guint n, GError **error)
{
    g_autofree char *path = run_path(at, "checkpoints-lost"), *text = g_strdup_printf("%u", n);

    return g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

guint io_checkpoints_take_lost(const IoCheckpoints *at)
{
    g_autofree char *path = run_path(at, "checkpoints-lost"), *text = st_file_read(path);

    return text && g_unlink(path) == 0 ? (guint)g_ascii_strtoull(text, NULL, 10) : 0;
}

/* ---- libvirt's files ---- */

static GPtrArray *paths_of(const IoCheckpoints *at)
{
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *dir = g_build_filename(at->libvirt_dir, at->vm, NULL);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open))
        if (g_str_has_suffix(name, ".xml"))
            g_ptr_array_add(paths, g_build_filename(dir, name, NULL));
    ha_strings_sort(paths);
    return paths;
}

char *io_checkpoints_stamp(const IoCheckpoints *at)
{
    g_autoptr(GPtrArray) paths = paths_of(at);
    GString *stamp = g_string_new(NULL);
    GStatBuf file;

    for (guint i = 0; i < paths->len; i++)
        if (g_stat(paths->pdata[i], &file) == 0)
            g_string_append_printf(stamp, "%s %lld %lld.%09ld\n", (const char *)paths->pdata[i],
                (long long)file.st_size, (long long)file.st_mtim.tv_sec, file.st_mtim.tv_nsec);
    return g_string_free(stamp, FALSE);
}

/* The domain's XML is most of the file, may hold passwords, and is not needed to define the checkpoint again. */
static char *read_one(const char *path)
{
    g_autofree char *text = st_file_read(path);
    g_autoptr(xmlDoc) doc = text ? io_xml_parse(text, -1, NULL) : NULL;
    xmlNode *root = doc ? io_xml_root(doc) : NULL, *domain = io_xml_child(root, "domain");

    if (domain) {
        xmlUnlinkNode(domain);
        xmlFreeNode(domain);
    }
    return root ? io_xml_dump(root) : NULL;
}

/* libvirt removes the pid file before the checkpoints' files. */
GBytes *io_checkpoints_pack(const IoCheckpoints *at, char **ret_hash, GError **error)
{
    g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT(G_VARIANT_TYPE("a(say)"));

    if (!io_checkpoints_are_restored(at))
        return NULL;
    g_autoptr(GPtrArray) paths = paths_of(at);
    for (guint i = 0; i < paths->len; i++) {
        g_autofree char *xml = read_one(paths->pdata[i]);
        if (xml)
            g_variant_builder_add(&builder, "(s^ay)", "checkpoint", xml);
    }
    g_autoptr(GVariant) files = g_variant_ref_sink(g_variant_builder_end(&builder));
    return io_checkpoints_are_restored(at) ? io_firmware_pack_files(files, ret_hash, error) : NULL;
}

/* ---- a copy ---- */

static void checkpoint_free(gpointer data)
{
    IoCheckpoint *checkpoint = data;

    g_free(checkpoint->name);
    g_free(checkpoint->parent);
    g_free(checkpoint->xml);
    g_free(checkpoint);
}

static void add_one(GPtrArray *list, const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = doc ? io_xml_root(doc) : NULL;
    char *name = io_xml_copy_content(io_xml_child(root, "name"));

    if (name == NULL)
        return;
    IoCheckpoint *checkpoint = g_new0(IoCheckpoint, 1);
    g_autofree char *created = io_xml_copy_content(io_xml_child(root, "creationTime"));
    *checkpoint = (IoCheckpoint){name, io_xml_copy_content(io_xml_path(root, "parent", "name", NULL)), g_strdup(xml),
        created ? g_ascii_strtoll(created, NULL, 10) : 0};
    g_ptr_array_add(list, checkpoint);
}

static gboolean has_name(gconstpointer checkpoint, gconstpointer name)
{
    return g_strcmp0(((const IoCheckpoint *)checkpoint)->name, name) == 0;
}

/* The oldest ancestor of the first one that is still in @list. */
static guint first_root(GPtrArray *list)
{
    guint at = 0, parent = 0;

    for (guint steps = 0; steps < list->len; steps++, at = parent)
        if (!g_ptr_array_find_with_equal_func(list, ((const IoCheckpoint *)list->pdata[at])->parent, has_name, &parent))
            break;
    return at;
}

GPtrArray *io_checkpoints_unpack(const HaFirmware *copy, GError **error)
{
    g_autoptr(GVariant) files = io_firmware_files(copy, error);
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func(checkpoint_free);

    if (files == NULL)
        return NULL;
    for (gsize i = 0; i < g_variant_n_children(files); i++) {
        const char *xml = NULL;
        g_variant_get_child(files, i, "(&s^&ay)", NULL, &xml);
        add_one(list, xml);
    }
    GPtrArray *ordered = g_ptr_array_new_with_free_func(checkpoint_free);
    while (list->len)
        g_ptr_array_add(ordered, g_ptr_array_steal_index(list, first_root(list)));
    return ordered;
}

static const IoCheckpoint *find(GPtrArray *list, const char *name)
{
    guint at = 0;

    return g_ptr_array_find_with_equal_func(list, name, has_name, &at) ? list->pdata[at] : NULL;
}

void io_checkpoints_drop_superseded(const IoCheckpoints *at, GPtrArray *list)
{
    g_autoptr(GPtrArray) paths = paths_of(at);
    g_autoptr(GPtrArray) local = g_ptr_array_new_with_free_func(checkpoint_free);
    g_autoptr(GPtrArray) dropped = g_ptr_array_new_with_free_func(checkpoint_free);

    for (guint i = 0; i < paths->len; i++) {
        g_autofree char *xml = read_one(paths->pdata[i]);
        if (xml)
            add_one(local, xml);
    }
    for (guint i = 0; i < list->len;) {
        const IoCheckpoint *one = list->pdata[i], *namesake = find(local, one->name);
        if ((namesake && namesake->created_s > one->created_s) || find(dropped, one->parent))
            g_ptr_array_add(dropped, g_ptr_array_steal_index(list, i));
        else
            i++;
    }
}
