/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_chain.h"

#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/image/io_images.h"
#include "agent/disk/dk_file.h"
#include "agent/image/io_overlay.h"

#include <errno.h>
#include <fcntl.h>
#include <json-glib/json-glib.h>
#include <string.h>
#include <unistd.h>

static void bitmap_free(gpointer data)
{
    g_free(((DkBitmap *)data)->name);
    g_free(data);
}

static void link_free(gpointer data)
{
    DkLink *link = data;

    g_free(link->path);
    g_free(link->name);
    g_ptr_array_unref(link->bitmaps);
    g_free(link);
}

/* @name: nullable. */
static DkLink *add_link(GPtrArray *chain, const char *path, const char *name)
{
    DkLink *link = g_new0(DkLink, 1);

    link->path = g_strdup(path);
    link->name = g_strdup(name ? name : path);
    link->bitmaps = g_ptr_array_new_with_free_func(bitmap_free);
    g_ptr_array_add(chain, link);
    return link;
}

GPtrArray *dk_chain_of_xml(const char *xml, const char *target)
{
    GPtrArray *chain = g_ptr_array_new_with_free_func(link_free);
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *image = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);

    while (image && !io_xml_attr_is(io_xml_child(image, "target"), "dev", target))
        image = io_xml_next(image, "disk");
    for (; io_xml_child(image, "source"); image = io_xml_child(image, "backingStore")) {
        g_autofree char *name = io_definition_disk_name(image);
        const char *file = io_xml_attr(io_xml_child(image, "source"), "file");
        if (!file && !name)
            break;
        add_link(chain, file ? file : name, name);
    }
    return chain;
}

gint dk_chain_index(const GPtrArray *chain, const char *path)
{
    g_autofree char *name = io_definition_path_name(path);

    for (guint i = 0; i < chain->len; i++)
        if (ha_disk_same(((const DkLink *)chain->pdata[i])->name, name))
            return (gint)i;
    return -1;
}

/* ---- headers ---- */

/* Returns: (transfer full) its output. */
static char *qemu_img(const char *const *words, guint timeout_ms, GError **error)
{
    g_auto(GStrv) argv = dk_image_command(words, NULL, NULL, error);
    g_autoptr(IoRun) tool = argv ? io_run((const char *const *)argv, NULL, timeout_ms) : NULL;

    if (tool && tool->error)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s%s", tool->error,
            g_file_test("/usr/bin/qemu-img", G_FILE_TEST_EXISTS) ? "" : "; install the package qemu-utils (qemu-img)");
    return tool && !tool->error ? g_strdup(tool->out) : NULL;
}

static gboolean run(const char *const *words, guint timeout_ms, GError **error)
{
    g_autofree char *out = qemu_img(words, timeout_ms, error);

    return out != NULL;
}

/* @object: nullable. */
static JsonNode *member(JsonObject *object, const char *name, JsonNodeType type)
{
    JsonNode *node = object ? json_object_get_member(object, name) : NULL;

    return node && JSON_NODE_TYPE(node) == type ? node : NULL;
}

static JsonObject *object_in(JsonObject *object, const char *name)
{
    JsonNode *node = member(object, name, JSON_NODE_OBJECT);

    return node ? json_node_get_object(node) : NULL;
}

/* A bitmap that is recording has the flag "auto"; one that is open, or was open at a crash, also has "in-use". */
static void read_bitmap(JsonObject *object, DkLink *link)
{
    DkBitmap *bitmap = g_new0(DkBitmap, 1);
    JsonNode *node = member(object, "flags", JSON_NODE_ARRAY);
    JsonArray *flags = node ? json_node_get_array(node) : NULL;

    bitmap->name = g_strdup(json_object_get_string_member_with_default(object, "name", ""));
    bitmap->granularity_bytes = (guint64)json_object_get_int_member_with_default(object, "granularity", 0);
    bitmap->valid =
        flags && json_array_get_length(flags) == 1 && g_strcmp0(json_array_get_string_element(flags, 0), "auto") == 0;
    g_ptr_array_add(link->bitmaps, bitmap);
}

static void read_link(JsonObject *object, GPtrArray *chain)
{
    const char *path = json_object_get_string_member_with_default(object, "filename", "");
    g_autofree char *name = io_images_name(path);
    DkLink *link = add_link(chain, path, name);
    JsonNode *node = member(object_in(object_in(object, "format-specific"), "data"), "bitmaps", JSON_NODE_ARRAY);
    JsonArray *bitmaps = node ? json_node_get_array(node) : NULL;

    link->size_bytes = (guint64)json_object_get_int_member_with_default(object, "virtual-size", 0);
    link->used_bytes = (guint64)json_object_get_int_member_with_default(object, "actual-size", 0);
    link->encrypted = json_object_get_boolean_member_with_default(object, "encrypted", FALSE);
    link->unformatted = json_object_has_member(object, "backing-filename") &&
                        !json_object_has_member(object, "backing-filename-format");
    for (guint i = 0; bitmaps && i < json_array_get_length(bitmaps); i++)
        read_bitmap(json_array_get_object_element(bitmaps, i), link);
}

GPtrArray *dk_chain_read(const char *path, GError **error)
{
    dk_file_drop_chain_cache(path, "qcow2");
    const char *words[] = {"info", "-U", "--backing-chain", "--output=json", "-f", "qcow2", path, NULL};
    g_autofree char *json = qemu_img(words, IO_RUN_QUICK_MS, error);
    g_autoptr(JsonNode) root = json ? json_from_string(json, NULL) : NULL;
    JsonArray *images = root && JSON_NODE_HOLDS_ARRAY(root) ? json_node_get_array(root) : NULL;

    if (images == NULL || json_array_get_length(images) == 0) {
        if (json)
            g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "the output of qemu-img is not understood");
        g_prefix_error(error, "cannot inspect disk image %s: ", path);
        return NULL;
    }
    GPtrArray *chain = g_ptr_array_new_with_free_func(link_free);
    for (guint i = 0; i < json_array_get_length(images); i++)
        read_link(json_array_get_object_element(images, i), chain);
    return chain;
}

gboolean dk_chain_sync(const char *path, GError **error)
{
    int fd = io_user_open(path, O_RDONLY | O_CLOEXEC);
    gboolean ok = fd >= 0 && fsync(fd) == 0;

    if (!ok)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "cannot sync %s: %s", path, g_strerror(errno));
    if (fd >= 0)
        close(fd);
    return ok;
}

/* ---- overlays ---- */

static const DkBitmap *find_bitmap(const DkLink *link, const char *name)
{
    for (guint i = 0; i < link->bitmaps->len; i++)
        if (g_str_equal(((const DkBitmap *)link->bitmaps->pdata[i])->name, name))
            return link->bitmaps->pdata[i];
    return NULL;
}

static gboolean has_valid(const DkLink *link, const char *name)
{
    const DkBitmap *bitmap = find_bitmap(link, name);

    return bitmap && bitmap->valid;
}

static gboolean add_bitmap(const char *path, const DkBitmap *like, GError **error)
{
    g_autofree char *granularity = g_strdup_printf("%" G_GUINT64_FORMAT, like->granularity_bytes);
    const char *words[] = {"bitmap", "--add", "-g", granularity, "-f", "qcow2", "--", path, like->name, NULL};

    return run(words, IO_RUN_QUICK_MS, error);
}

static gboolean continue_bitmaps(const char *image, const char *overlay, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_chain_read(image, error);
    const DkLink *link = chain ? chain->pdata[0] : NULL;

    for (guint i = 0; link && i < link->bitmaps->len; i++) {
        const DkBitmap *bitmap = link->bitmaps->pdata[i];
        if (bitmap->valid && !add_bitmap(overlay, bitmap, error))
            return FALSE;
    }
    return link != NULL;
}

/* -u: the image may be locked by its VM. */
static gboolean format_overlay(const char *image, const IoImage *like, const char *overlay, GError **error)
{
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT, like->size_bytes);
    const char *words[] = {"create", "-q", "-f", "qcow2", "-u", "-b", image, "-F", "qcow2", overlay, size,
        like->options ? "-o" : NULL, like->options, NULL};

    return run(words, IO_RUN_QUICK_MS, error);
}

char *dk_chain_add_overlay(const char *image, const char *name, gboolean bitmaps, GError **error)
{
    g_autofree char *dir = g_path_get_dirname(image);
    g_auto(IoImage) like = {0};
    g_autoptr(GError) undone = NULL;

    if (!dk_image_read((DkImageAt){.name = image, .address = image, .format = "qcow2"}, &like, error))
        return NULL;
    g_autofree char *overlay = dk_file_make(dir, name, name, image, error);
    const DkCopy made = {.id = (char *)name, .made = TRUE, .to_path = overlay};
    if (overlay == NULL)
        return NULL;
    if (format_overlay(image, &like, overlay, error) && (!bitmaps || continue_bitmaps(image, overlay, error)) &&
        dk_chain_sync(overlay, error) && dk_file_keep(&made, error))
        return g_steal_pointer(&overlay);
    if (!dk_file_drop(&made, &undone))
        g_prefix_error(error, "%s: ", undone->message);
    return NULL;
}

/* ---- commits ---- */

/* A bitmap that the overlay does not continue has missed changes, such as a revert. Once its image is on top again, a
 * backup program would trust it. */
static gboolean drop_stale_bitmaps(const DkLink *top, const DkLink *base, GError **error)
{
    for (guint i = 0; i < base->bitmaps->len; i++) {
        const DkBitmap *bitmap = base->bitmaps->pdata[i];
        const char *words[] = {"bitmap", "--remove", "-f", "qcow2", "--", base->path, bitmap->name, NULL};
        if (!(bitmap->valid && has_valid(top, bitmap->name)) && !run(words, IO_RUN_QUICK_MS, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean merge_bitmaps(const DkLink *top, const DkLink *base, GError **error)
{
    for (guint i = 0; i < top->bitmaps->len; i++) {
        const DkBitmap *bitmap = top->bitmaps->pdata[i], *below = find_bitmap(base, bitmap->name);
        const char *words[] = {"bitmap", "--merge", bitmap->name, "-b", top->path, "-F", "qcow2", "-f", "qcow2", "--",
            base->path, bitmap->name, NULL};
        if (!bitmap->valid || (below && !below->valid))
            continue;
        if ((!below && !add_bitmap(base->path, bitmap, error)) || !run(words, IO_RUN_QUICK_MS, error))
            return FALSE;
    }
    return TRUE;
}

/* A bitmap that is damaged in the base is lost. The overlay must lose it first, or its part would pass for the whole.
 */
static gboolean drop_broken_bitmaps(const DkLink *top, const DkLink *base, GError **error)
{
    for (guint i = 0; i < base->bitmaps->len; i++) {
        const DkBitmap *bitmap = base->bitmaps->pdata[i];
        const char *words[] = {"bitmap", "--remove", "-f", "qcow2", "--", top->path, bitmap->name, NULL};
        if (!bitmap->valid && has_valid(top, bitmap->name) && !run(words, IO_RUN_QUICK_MS, error))
            return FALSE;
    }
    return TRUE;
}

gboolean dk_chain_commit(const char *overlay, const char *parent, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_chain_read(overlay, error);

    if (chain == NULL)
        return FALSE;
    g_assert(chain->len > 1);
    const DkLink *top = chain->pdata[0], *base = chain->pdata[1];
    const char *cache = dk_file_is_shared(overlay) ? "none" : "writeback";
    const char *commit[] = {"commit", "-q", "-d", "-t", cache, "-f", "qcow2", overlay, NULL};
    const char *rebase[] = {"rebase", "-u", "-t", cache, "-f", "qcow2", "-b", base->path, "-F", "qcow2", parent, NULL};
    if (!drop_broken_bitmaps(top, base, error) || !drop_stale_bitmaps(top, base, error) ||
        !run(commit, IO_RUN_NO_TIMEOUT, error))
        return FALSE;
    dk_file_drop_cache(base->path);
    return merge_bitmaps(top, base, error) && dk_chain_sync(base->path, error) &&
           (parent == NULL || (run(rebase, IO_RUN_QUICK_MS, error) && dk_chain_sync(parent, error)));
}
