/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_lvm.h"

#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/mount/io_device_below.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <gio/gio.h>
#include <stdlib.h>
#include <string.h>

#define SECTOR_BYTES 512u
#define LVM_MS 120000u /* above a path failover of multipath */
#define TRIES 3u       /* a read can fail while another host rewrites the metadata */

/* ---- what is active ---- */

void io_lvm_mapping_free(IoLvmMapping *mapping)
{
    g_free(mapping->volume);
    g_free(mapping->uuid);
    g_free(mapping);
}

static void add_mapping(GPtrArray *mappings, const char *root, const char *kernel, const char *pool)
{
    g_autofree char *name = io_device_attribute(root, kernel, "dm/name"), *its_pool = NULL, *volume = NULL;
    g_autofree char *path = name ? g_strconcat("/dev/mapper/", name, NULL) : NULL;
    if (!ha_lvm_parse(path, &its_pool, &volume) || !g_str_equal(its_pool, pool))
        return;
    g_autofree char *uuid = io_device_attribute(root, kernel, "dm/uuid");
    g_autofree char *sectors = io_device_attribute(root, kernel, "size");
    if (!uuid || !sectors) /* it has just been removed */
        return;
    IoLvmMapping *mapping = g_new(IoLvmMapping, 1);
    *mapping = (IoLvmMapping){
        g_steal_pointer(&volume), g_steal_pointer(&uuid), g_ascii_strtoull(sectors, NULL, 10) * SECTOR_BYTES};
    g_ptr_array_add(mappings, mapping);
}

GPtrArray *io_lvm_mappings(const char *root, const char *pool, GError **error)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/block", NULL);
    g_autoptr(GDir) dir = g_dir_open(path, 0, error);
    if (!dir)
        return NULL;
    GPtrArray *mappings = g_ptr_array_new_with_free_func((GDestroyNotify)io_lvm_mapping_free);
    for (const char *kernel = g_dir_read_name(dir); kernel; kernel = g_dir_read_name(dir))
        if (g_str_has_prefix(kernel, "dm-"))
            add_mapping(mappings, root, kernel, pool);
    return mappings;
}

gboolean io_lvm_is_active(const char *root, const char *pool, const char *volume)
{
    g_autoptr(GPtrArray) mappings = io_lvm_mappings(root, pool, NULL);
    for (guint i = 0; mappings && i < mappings->len; i++)
        if (g_str_equal(((const IoLvmMapping *)mappings->pdata[i])->volume, volume))
            return TRUE;
    return FALSE;
}

/* ---- LVM's tools ---- */

/* LVM gives the cause first and ends with a summary, so the last line alone says little. */
static char *words_of(const IoRun *run)
{
    g_auto(GStrv) lines = g_strsplit(run->outcome == IO_TOOL_EXITED ? run->err : "", "\n", -1);
    g_autoptr(GString) text = g_string_new(NULL);
    for (char **line = lines; *line; line++) {
        gsize len = strlen(g_strstrip(*line));
        if (len > 0 && !g_str_has_prefix(*line, "WARNING"))
            g_string_append_printf(text, "%s%.*s", text->len ? ", " : "", (int)len - ((*line)[len - 1] == '.'), *line);
    }
    return g_utf8_make_valid(text->len ? text->str : run->error, -1);
}

static char *run_tool(const char *const *argv, const char *name, GError **error)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, LVM_MS);
    if (!run->error)
        return g_steal_pointer(&run->out);
    g_autofree char *words = words_of(run);
    g_set_error(error, G_IO_ERROR, run->outcome == IO_TOOL_EXITED ? G_IO_ERROR_FAILED : G_IO_ERROR_TIMED_OUT,
        "%s failed: %s", name, words);
    return NULL;
}

char *io_lvm_run(
    const char *const *before, const char *pool, const char *device, const char *const *words, GError **error)
{
    g_autofree char *program = g_find_program_in_path("lvm");
    if (!program) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, "LVM is not installed; install the package lvm2");
        return NULL;
    }
    g_autofree char *node = realpath(device, NULL);
    if (!node) {
        g_set_error(
            error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, "%s: %s; connect this host to the LUN", device, g_strerror(errno));
        return NULL;
    }
    /* Discarded extents need not read as zeros, which growing a volume relies on. */
    g_autofree char *settings = g_strdup_printf(
        "devices { hints=\"none\" issue_discards=0 } activation { volume_list=[\"" HA_LVM_GROUP "%s\"] }", pool);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add(builder, "LVM_SUPPRESS_FD_WARNINGS=1");
    if (before)
        g_strv_builder_addv(builder, (const char **)before);
    g_strv_builder_add_many(builder, "lvm", words[0], "--devices", node, "--config", settings, NULL);
    g_strv_builder_addv(builder, (const char **)words + 1);
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    return run_tool((const char *const *)argv, words[0], error);
}

char *io_lvm_device(const char *root, const char *pool, GError **error)
{
    g_autofree char *link = g_strconcat(root, ST_LVM, "/", pool, NULL);
    char *device = g_file_read_link(link, NULL);
    if (!device)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
            "this host knows no LVM pool %s; check 'hactl pool list', and that hactld is running here", pool);
    return device;
}

/* ---- activation ---- */

static gboolean change(const char *pool, const char *device, const char *const *words, GError **error)
{
    for (guint tries = 1;; tries++) {
        g_autoptr(GError) failure = NULL;
        g_autofree char *out = io_lvm_run(NULL, pool, device, words, &failure);
        if (out)
            return TRUE;
        if (tries == TRIES || !g_error_matches(failure, G_IO_ERROR, G_IO_ERROR_FAILED)) {
            g_propagate_error(error, g_steal_pointer(&failure));
            return FALSE;
        }
    }
}

gboolean io_lvm_activate(const char *root, const char *pool, const char *device, const char *volume, GError **error)
{
    g_autofree char *name = g_strconcat(HA_LVM_GROUP, pool, "/", volume, NULL);
    g_autofree char *lun = device ? g_strdup(device) : io_lvm_device(root, pool, error);
    const char *const activate[] = {"lvchange", "--activate", "y", "--ignoreactivationskip", name, NULL};
    const char *const refresh[] = {"lvchange", "--refresh", name, NULL};
    gboolean was_active = io_lvm_is_active(root, pool, volume);

    /* The first also fails if the active mapping belongs to an earlier volume of this name. */
    if (lun && change(pool, lun, activate, error) && (!was_active || change(pool, lun, refresh, error)))
        return TRUE;
    g_prefix_error(error, "cannot activate %s: ", name);
    return FALSE;
}

gboolean io_lvm_refresh(const char *root, const char *pool, const char *volume, GError **error)
{
    g_autofree char *name = g_strconcat(HA_LVM_GROUP, pool, "/", volume, NULL), *lun = io_lvm_device(root, pool, error);
    if (lun && change(pool, lun, (const char *const[]){"lvchange", "--refresh", name, NULL}, error))
        return TRUE;
    g_prefix_error(error, "cannot refresh %s: ", name);
    return FALSE;
}

gboolean io_lvm_deactivate(const char *root, const char *pool, const char *volume, GError **error)
{
    if (!io_lvm_is_active(root, pool, volume))
        return TRUE;
    /* lvchange would read the LUN first. */
    g_autofree char *mapping = ha_lvm_mapping(pool, volume);
    g_autofree char *out = run_tool((const char *const[]){"dmsetup", "remove", mapping, NULL}, "dmsetup", error);
    if (!out)
        g_prefix_error(error, "cannot deactivate " HA_LVM_GROUP "%s/%s: ", pool, volume);
    return out != NULL;
}

gboolean io_lvm_activate_path(const char *root, const char *path, GError **error)
{
    g_autofree char *pool = NULL, *volume = NULL;
    return !ha_lvm_parse(path, &pool, &volume) || io_lvm_activate(root, pool, NULL, volume, error);
}

gboolean io_lvm_deactivate_path(const char *root, const char *path, GError **error)
{
    g_autofree char *pool = NULL, *volume = NULL;
    return !ha_lvm_parse(path, &pool, &volume) || io_lvm_deactivate(root, pool, volume, error);
}

struct IoLvmLoan {
    char *root;
    char *path; /* NULL: nothing was activated */
};

IoLvmLoan *io_lvm_borrow(const char *root, const char *path, GError **error)
{
    g_autofree char *pool = NULL, *volume = NULL;
    gboolean inactive = ha_lvm_parse(path, &pool, &volume) && !io_lvm_is_active(root, pool, volume);
    if (inactive && !io_lvm_activate(root, pool, NULL, volume, error))
        return NULL;
    IoLvmLoan *loan = g_new(IoLvmLoan, 1);
    *loan = (IoLvmLoan){g_strdup(root), inactive ? g_strdup(path) : NULL};
    return loan;
}

void io_lvm_return(IoLvmLoan *loan)
{
    g_autoptr(GError) error = NULL;
    if (!io_lvm_deactivate_path(loan->root, loan->path, &error))
        g_message("%s", error->message);
    g_free(loan->root);
    g_free(loan->path);
    g_free(loan);
}

/* ---- a domain's volumes ---- */

/* With backing stores, and the targets of copies. */
static void add_paths(GPtrArray *paths, const xmlNode *parent)
{
    for (const xmlNode *node = io_xml_child(parent, NULL); node; node = io_xml_next(node, NULL)) {
        const char *path = io_xml_is(node, "source") ? io_xml_attr(node, "dev") : NULL;
        if (path && !g_ptr_array_find_with_equal_func(paths, path, g_str_equal, NULL))
            g_ptr_array_add(paths, g_strdup(path));
        add_paths(paths, node);
    }
}

GPtrArray *io_lvm_paths(const char *xml, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    if (!doc) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "the domain's XML is not well-formed");
        return NULL;
    }
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    const xmlNode *root = io_xml_root(doc);
    const xmlNode *disk = io_xml_is(root, "disk") ? root : io_xml_path(root, "devices", "disk", NULL);
    for (; disk; disk = io_xml_next(disk, "disk"))
        add_paths(paths, disk);
    return paths;
}

gboolean io_lvm_prepare(const char *root, const char *xml, GError **error)
{
    g_autoptr(GPtrArray) paths = io_lvm_paths(xml, error);
    for (guint i = 0; paths && i < paths->len; i++)
        if (!io_lvm_activate_path(root, paths->pdata[i], error))
            return FALSE; /* libvirt calls the hook's release next */
    return paths != NULL;
}

gboolean io_lvm_release(const char *root, const char *xml, GError **error)
{
    g_autoptr(GPtrArray) paths = io_lvm_paths(xml, error);
    gboolean done = paths != NULL;
    for (guint i = 0; paths && i < paths->len; i++)
        done &= io_lvm_deactivate_path(root, paths->pdata[i], done ? error : NULL);
    return done;
}
