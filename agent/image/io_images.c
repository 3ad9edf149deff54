/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_images.h"

#include "agent/base/io_run.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/mount/io_mount.h"
#include "agent/base/io_user.h"

#include <string.h>

#define CHAIN_MAX 16u /* a header may name itself */
#define INFO_MS 5000u
#define RBD "rbd:///"

/* ---- names ---- */

char *io_images_name(const char *image)
{
    if (*image == '/')
        return io_definition_path_name(image);
    if (g_str_has_prefix(image, "rbd:"))
        return g_strdup_printf(RBD "%.*s", (int)strcspn(image + strlen("rbd:"), ":@"), image + strlen("rbd:"));
    gboolean nbd = g_str_has_prefix(image, "nbd://");
    if (!nbd && !g_str_has_prefix(image, "iscsi://"))
        return NULL;
    const char *host = strstr(image, "://") + 3, *user = strchr(host, '@'), *slash = strchr(host, '/');
    if (slash == NULL)
        return NULL;
    host = user && user < slash ? user + 1 : host;
    g_autofree char *address = g_strndup(host, (gsize)(slash - host)), *lower = g_ascii_strdown(address, -1);
    const char *port = strchr(lower, ':') ? "" : nbd ? ":10809" : ":3260";
    return g_strdup_printf("%s://%s%s%s", nbd ? "nbd" : "iscsi", lower, port, slash);
}

/* The other way round. */
static char *address_of(const char *name)
{
    return g_str_has_prefix(name, RBD) ? g_strconcat("rbd:", name + strlen(RBD), NULL) : g_strdup(name);
}

char *io_images_backing_path(const char *image, const char *name)
{
    if (*name == '\0' || name[strcspn(name, ":/")] == ':')
        return NULL;
    g_autofree char *directory = g_path_get_dirname(image);
    return g_path_is_absolute(name) ? g_strdup(name) : g_build_filename(directory, name, NULL);
}

/* A comma within a value is written twice. */
static char *option_value(const char *text)
{
    g_auto(GStrv) parts = g_strsplit(text, ",", -1);

    return g_strjoinv(",,", parts);
}

char *io_images_direct(const char *path, const char *format)
{
    g_autofree char *driver = option_value(format), *file = option_value(path);

    return g_strdup_printf("driver=%s,file.driver=file,file.cache.direct=on,file.filename=%s", driver, file);
}

/* ---- headers ---- */

/* Returns: (transfer full) what stands behind @label in its line; NULL: no such line. */
static char *value_of(const char *text, const char *label)
{
    const char *line = strstr(text, label);

    return line ? g_strndup(line + strlen(label), strcspn(line + strlen(label), "\n")) : NULL;
}

/* "golden.img (actual path: /srv/golden.img)" */
static char *actual(char *image)
{
    static const char mark[] = " (actual path: ";
    char *at = image ? strstr(image, mark) : NULL;

    if (at == NULL)
        return image;
    char *path = g_strndup(at + strlen(mark), strlen(at + strlen(mark)) - 1);
    g_free(image);
    return path;
}

/* @prefix: nullable. */
static IoRun *run_info(const IoUserPrefix *prefix, const char *how, const char *image)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();

    if (prefix)
        g_strv_builder_addv(builder, (const char **)prefix->words);
    g_strv_builder_add_many(builder, "qemu-img", "info", "-U", how, image, NULL);
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    return io_run((const char *const *)argv, NULL, INFO_MS);
}

/* An NFS client that reads a file gets a delegation for it, unless it uses O_DIRECT. If this host then failed, the VM
 * could not start on any host until the lease had ended, although it never ran here. GlusterFS would keep
 * the header in the page cache, also after a merge on another host has changed it. */
static IoRun *info_of(const char *name, const char *format)
{
    g_autofree char *type = *name == '/' ? io_mount_shared_type(name) : NULL;
    gboolean direct =
        type && (g_str_has_prefix(type, "nfs") || g_str_equal(type, "autofs") || strstr(type, "glusterfs"));
    g_autofree char *image = direct ? io_images_direct(name, format) : address_of(name);
    g_autofree char *how = direct ? g_strdup("--image-opts") : g_strconcat("-f", format, NULL);
    IoRun *run = run_info(NULL, how, image);
    IoUserPrefix prefix;
    IoUser qemu;

    if (!run->error || !strstr(run->err, "Permission denied") || !io_user_qemu(&qemu))
        return run;
    io_run_free(run);
    io_user_prefix(&qemu, &prefix); /* with root_squash only QEMU's user can read the image */
    return run_info(&prefix, how, image);
}

static gboolean has_header(const char *format)
{
    return format && strcmp(format, "raw") != 0;
}

/* A header that cannot be read ends the chain. Returns: FALSE after a timeout. */
static gboolean add_chain(GPtrArray *names, const char *disk, const char *disk_format)
{
    g_autofree char *at = g_strdup(disk), *format = g_strdup(disk_format);

    for (guint i = 0; i < CHAIN_MAX && at && has_header(format); i++) {
        g_autoptr(IoRun) info = info_of(at, format);

        if (info->error)
            return info->outcome != IO_TOOL_TIMED_OUT;
        g_autofree char *image = actual(value_of(info->out, "\nbacking file: "));
        g_free(at);
        g_free(format);
        at = image ? io_images_name(image) : NULL;
        format = value_of(info->out, "\nbacking file format: ");
        if (at)
            g_ptr_array_add(names, g_strconcat(HA_DISK_READ, at, NULL));
    }
    return TRUE;
}

/* ---- definitions ---- */

xmlNode *io_images_last_listed(xmlNode *image)
{
    while (io_xml_child(image, "backingStore"))
        image = io_xml_child(image, "backingStore");
    return image;
}

/* Returns: without @names, whether there is a header to read; with them, whether all were read in time. */
static gboolean read_disks(const char *xml, gboolean only_own, GPtrArray *names)
{
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), NULL);
    xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);

    for (; disk; disk = io_xml_next(disk, "disk")) {
        const xmlNode *last = io_images_last_listed(disk);
        const char *format = io_xml_attr(io_xml_child(last, last == disk ? "driver" : "format"), "type");
        if (!has_header(format) || (only_own && !io_definition_disk_is_own(disk)))
            continue;
        g_autofree char *image = io_definition_disk_name(last);
        if (image && !names)
            return TRUE;
        if (image && !add_chain(names, image, format))
            return FALSE;
    }
    return names != NULL;
}

gboolean io_images_asks(const char *xml)
{
    return read_disks(xml, TRUE, NULL);
}

GPtrArray *io_images_read(const char *xml)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);

    return read_disks(xml, TRUE, names) ? g_steal_pointer(&names) : NULL;
}

GPtrArray *io_images_read_all(const char *xml)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);

    return read_disks(xml, FALSE, names) ? g_steal_pointer(&names) : NULL;
}
