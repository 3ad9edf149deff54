/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_image.h"

#include "agent/base/io_run.h"

#include <gio/gio.h>
#include <json-glib/json-glib.h>
#include <string.h>

#define TOOL_MS 30000u
#define QEMU_FILLS_HOLES 10000000U

void io_image_clear(IoImage *image)
{
    g_clear_pointer(&image->based_on, g_free);
    g_clear_pointer(&image->options, g_free);
}

static JsonObject *object_in(JsonObject *parent, const char *name)
{
    JsonNode *node = parent ? json_object_get_member(parent, name) : NULL;

    return node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
}

static const char *on_off(JsonObject *data, const char *name)
{
    return json_object_get_boolean_member_with_default(data, name, FALSE) ? "on" : "off";
}

/* Version 2 of the format ("0.10") is upgraded, as qemu-img convert does. */
static char *options_of(JsonObject *top, JsonObject *data)
{
    gint64 cluster = json_object_get_int_member_with_default(top, "cluster-size", 0);

    if (cluster <= 0 || !json_object_has_member(data, "refcount-bits"))
        return NULL;
    return g_strdup_printf("cluster_size=%" G_GINT64_FORMAT ",refcount_bits=%" G_GINT64_FORMAT
                           ",compression_type=%s,lazy_refcounts=%s,extended_l2=%s",
        cluster, json_object_get_int_member(data, "refcount-bits"),
        json_object_get_string_member_with_default(data, "compression-type", "zlib"), on_off(data, "lazy-refcounts"),
        on_off(data, "extended-l2"));
}

static void take_top(JsonObject *top, IoImage *image)
{
    JsonObject *data = object_in(object_in(top, "format-specific"), "data");

    image->size_bytes = (guint64)json_object_get_int_member_with_default(top, "virtual-size", 0);
    image->based_on = g_strdup(json_object_get_string_member_with_default(top, "backing-filename", NULL));
    image->encrypted = json_object_get_boolean_member_with_default(top, "encrypted", FALSE);
    image->snapshots = json_object_has_member(top, "snapshots");
    image->bitmaps = data && json_object_has_member(data, "bitmaps");
    image->options = data ? options_of(top, data) : NULL;
}

static gboolean take(JsonArray *chain, IoImage *image)
{
    for (guint i = 0; i < json_array_get_length(chain); i++) {
        JsonObject *one = json_array_get_object_element(chain, i);
        gint64 size = json_object_get_int_member_with_default(one, "virtual-size", 0);
        image->held_bytes += (guint64)json_object_get_int_member_with_default(one, "actual-size", size);
        if (i == 0)
            take_top(one, image);
    }
    return image->size_bytes > 0;
}

gboolean io_image_parse(const char *json, IoImage *ret_image, GError **error)
{
    g_autoptr(JsonNode) root = json_from_string(json, NULL);
    g_auto(IoImage) image = {0};

    if (!root || !JSON_NODE_HOLDS_ARRAY(root) || !take(json_node_get_array(root), &image)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "qemu-img did not report the image's size");
        return FALSE;
    }
    *ret_image = image;
    memset(&image, 0, sizeof image);
    return TRUE;
}

/* QEMU names an image by its options if libvirt gave it another backing file than its header does. */
static gboolean is_file(const char *filename, const char *path)
{
    if (!g_str_has_prefix(filename, "json:"))
        return strcmp(filename, path) == 0;
    g_autoptr(JsonNode) options = json_from_string(filename + strlen("json:"), NULL);
    JsonObject *file =
        options && JSON_NODE_HOLDS_OBJECT(options) ? object_in(json_node_get_object(options), "file") : NULL;
    return file && strcmp(json_object_get_string_member_with_default(file, "filename", ""), path) == 0;
}

static JsonObject *running_image(JsonArray *devices, const char *path)
{
    for (guint i = 0; devices && i < json_array_get_length(devices); i++) {
        JsonNode *device = json_array_get_element(devices, i);
        JsonObject *inserted =
            JSON_NODE_HOLDS_OBJECT(device) ? object_in(json_node_get_object(device), "inserted") : NULL;
        /* Filters such as copy-on-read have the image as their backing image. */
        for (JsonObject *image = object_in(inserted, "image"); image; image = object_in(image, "backing-image")) {
            if (is_file(json_object_get_string_member_with_default(image, "filename", ""), path))
                return image;
        }
    }
    return NULL;
}

gboolean io_image_parse_running(const char *json, const char *path, IoImage *ret_image, GError **error)
{
    g_autoptr(JsonNode) root = json_from_string(json, NULL);
    JsonNode *answer =
        root && JSON_NODE_HOLDS_OBJECT(root) ? json_object_get_member(json_node_get_object(root), "return") : NULL;
    JsonObject *top = running_image(answer && JSON_NODE_HOLDS_ARRAY(answer) ? json_node_get_array(answer) : NULL, path);
    g_autoptr(JsonArray) chain = json_array_new();
    g_auto(IoImage) image = {0};

    for (JsonObject *one = top; one; one = object_in(one, "backing-image"))
        json_array_add_object_element(chain, json_object_ref(one));
    if (!take(chain, &image)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "QEMU does not list the image %s", path);
        return FALSE;
    }
    image.held_bytes = MIN(image.held_bytes, image.size_bytes);
    *ret_image = image;
    memset(&image, 0, sizeof image);
    return TRUE;
}

void io_image_take_measure(IoImage *image, const char *json)
{
    g_autoptr(JsonNode) root = json ? json_from_string(json, NULL) : NULL;
    JsonObject *answer = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    gint64 required = answer ? json_object_get_int_member_with_default(answer, "required", 0) : 0;

    image->held_bytes = required > 0 ? (guint64)required : image->size_bytes;
}

static char *ask(const char *verb, const char *option, const char *path, const char *format, GError **error)
{
    const char *argv[] = {"qemu-img", verb, "-U", option, "--output=json", "-f", format, path, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, TOOL_MS);

    if (!run->error)
        return g_steal_pointer(&run->out);
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "the image %s cannot be read: %s", path,
        *g_strchomp(run->err) ? run->err : run->error);
    return NULL;
}

gboolean io_image_read_file(const char *path, const char *format, IoImage *ret_image, GError **error)
{
    g_autofree char *info = ask("info", "--backing-chain", path, format, error);

    if (info == NULL || !io_image_parse(info, ret_image, error))
        return FALSE;
    g_autofree char *measure = ask("measure", "-Oqcow2", path, format, NULL);
    io_image_take_measure(ret_image, measure);
    return TRUE;
}

char *io_image_against(const char *disk, const char *name, const IoImage *image)
{
    if (image->encrypted)
        return g_strdup_printf("%s is encrypted, and the copy would not be; copy it while the VM is off", disk);
    if (image->snapshots)
        return g_strdup_printf("%s has internal snapshots, which would not be copied; list them with 'qemu-img "
                               "snapshot -l %s', and delete them with its option -d",
            disk, name);
    return NULL;
}

gboolean io_image_fills_holes(const char *format, guint64 qemu_version)
{
    return qemu_version >= QEMU_FILLS_HOLES && strcmp(format, "raw") == 0;
}
