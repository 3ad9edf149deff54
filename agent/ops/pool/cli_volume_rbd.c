/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Volumes that are RBD images. Each name ends in random digits, so that none is ever used twice: an older definition or
 * a record of a job then cannot mean a later image. */
#include "agent/cli/cli_error.h"
#include "agent/job/job.h"
#include "agent/migrate/mig_moved.h"
#include "agent/ops/pool/cli_volume_backend.h"
#include "agent/probe/io_rados.h"

#include <gio/gio.h>
#include <string.h>

#define LONG_MS 3600000U /* removing takes longer the larger an image is */
#define LIST_MS 300000U
#define WATCH_US ((gint64)40 * G_USEC_PER_SEC) /* an image counts as open for 30 s after its client was killed */
#define RETRY_US ((gulong)2 * G_USEC_PER_SEC)
#define SUFFIX_VALUES (1 << 24)

static gboolean fail(const char *what, const char *path, const GError *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s", what, path, why->message);
    return FALSE;
}

/* @words: of `rbd`; the image's name is added. */
static gboolean run(const char *path, const char *const *words, guint timeout_ms, GError **error)
{
    g_autoptr(IoRbd) rbd = io_rbd_of_path(path, error);
    g_autofree char *out = rbd ? io_rbd_run_on_image(rbd, words, timeout_ms, error) : NULL;
    return out != NULL;
}

static gboolean room(const HaPoolSpec *pool, guint64 *ret_free_bytes, guint64 *ret_total_bytes, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(pool->path, &why);
    IoRadosFound found = {0};
    if (!rbd || !io_rados_visit(&(IoRadosVisit){rbd, IO_RADOS_READ}, &found, &why)) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why->message);
        return FALSE;
    }
    if (found.missing || !g_str_equal(rbd->id, pool->id)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "this host does not find the marker of pool %s in Ceph; run 'hactl pool check'", pool->name);
        return FALSE;
    }
    *ret_free_bytes = found.total_bytes ? found.free_bytes : CLI_VOLUME_UNKNOWN;
    *ret_total_bytes = found.total_bytes ? found.total_bytes : CLI_VOLUME_UNKNOWN;
    return TRUE;
}

typedef struct {
    char *id; /* Ceph's; NULL if there is no such image */
    guint64 size_bytes;
} Image;

static void image_clear(Image *image)
{
    g_free(image->id);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Image, image_clear)

static gboolean read_image(const char *path, Image *ret_image, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(path, &why);
    const char *const words[] = {"info", "--", rbd ? rbd->image : NULL, NULL};
    g_autoptr(JsonNode) node = rbd ? io_rbd_ask(rbd, words, IO_RBD_QUICK_MS, &why) : NULL;
    JsonObject *info = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    if (info)
        *ret_image = (Image){g_strdup(json_object_get_string_member_with_default(info, "id", "")),
            (guint64)json_object_get_int_member_with_default(info, "size", 0)};
    return node || io_rbd_is_missing(why) || fail("read", path, why, error);
}

static char *identify(const HaPoolSpec *pool, const char *path)
{
    g_autoptr(GError) error = NULL;
    Image image = {0};
    if (!read_image(path, &image, &error))
        cli_error_warn(path, error->message);
    return image.id;
}

static gboolean exists(const HaPoolSpec *pool, const char *path, gboolean *ret_exists, GError **error)
{
    g_auto(Image) image = {0};
    if (!read_image(path, &image, error))
        return FALSE;
    *ret_exists = image.id != NULL;
    return TRUE;
}

static void plan(CliVolume *volume, const char *vm, const char *label, gboolean iso)
{
    g_autofree char *stem = cli_volume_stem(vm, label);
    volume->format = "raw";
    volume->path = g_strdup_printf("%s/%s-%06x", volume->pool->path, stem, (guint)g_random_int_range(0, SUFFIX_VALUES));
    g_autoptr(IoRbd) rbd = io_rbd_of_path(volume->path, NULL); /* `room` has reported a failure */
    volume->source_xml = rbd ? io_rbd_source_xml(rbd) : NULL;
}

static gboolean make(
    CliVolume *volume, const char *vm, const char *label, guint64 size_bytes, gboolean iso, GError **error)
{
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT "B", size_bytes);
    g_autoptr(GError) why = NULL;
    plan(volume, vm, label, iso);
    if (!job_file(&(HaJobFile){.path = volume->path}, error))
        return FALSE;
    if (!run(volume->path, (const char *const[]){"create", "--size", size, NULL}, IO_RBD_QUICK_MS, &why)) {
        if (!g_error_matches(why, G_IO_ERROR, G_IO_ERROR_FAILED)) /* after a timeout the image may exist */
            job_file_gone(volume->path);
        return fail("create", volume->path, why, error);
    }
    volume->identity = identify(volume->pool, volume->path);
    return job_file(&(HaJobFile){volume->path, volume->identity, .disposable = TRUE}, error);
}

/* QEMU resizes the image of a running VM. Without --allow-shrink, rbd refuses a smaller size. */
static gboolean grow(
    const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes, gboolean running, GError **error)
{
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT "B", size_bytes);
    g_autoptr(GError) why = NULL;
    g_auto(Image) image = {0};
    if (running)
        return TRUE;
    const char *const words[] = {"resize", "--no-progress", "--size", size, NULL};
    return read_image(path, &image, error) &&
           (image.size_bytes == size_bytes || run(path, words, LONG_MS, &why) || fail("grow", path, why, error));
}

/* rbd refuses an image that has snapshots, or that any client has open. Snapshots here are not hactl's, so they stay.
 */
static gboolean remove_image(
    const HaPoolSpec *pool, const char *path, const char *identity, gboolean fresh, GError **error)
{
    guint64 free_bytes = 0, total_bytes = 0;
    g_auto(Image) image = {0};
    g_autoptr(GError) why = NULL;
    if (!room(pool, &free_bytes, &total_bytes, error) || !read_image(path, &image, error))
        return FALSE;
    if (image.id && identity && !g_str_equal(image.id, identity)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "%s is not the expected image; check it, and remove it yourself", path);
        return FALSE;
    }
    const char *const words[] = {"rm", "--no-progress", NULL};
    gint64 until_us = g_get_monotonic_time() + WATCH_US;
    for (guint tries = 0; image.id && !run(path, words, LONG_MS, &why) && !io_rbd_is_missing(why); tries++) {
        if (!io_rbd_is_busy(why) || g_get_monotonic_time() >= until_us)
            return fail("remove", path, why, error);
        if (tries == 0)
            cli_error_warn(path, "Ceph reports the image as in use; trying again for 40 s");
        g_clear_error(&why);
        g_usleep(RETRY_US);
    }
    return TRUE;
}

static gboolean list_images(const HaPoolSpec *pool, const char *title, CliVolumeList *list, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd =
        room(pool, &list->free_bytes, &list->total_bytes, &why) ? io_rbd_of_path(pool->path, &why) : NULL;
    g_autoptr(GPtrArray) images =
        rbd ? io_rbd_list(rbd, (const char *const[]){"ls", "--long", NULL}, LIST_MS, &why) : NULL;
    if (!images)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: pool %s: %s", title, pool->name, why->message);
    for (guint i = 0; images && i < images->len; i++) {
        JsonObject *image = images->pdata[i];
        const char *name = json_object_get_string_member_with_default(image, "image", "");
        if (!json_object_has_member(image, "snapshot"))
            cli_volume_list_add(list, g_strjoin("/", pool->path, name, NULL),
                (guint64)json_object_get_int_member_with_default(image, "size", 0), NULL);
    }
    return images != NULL;
}

static gboolean set_aside(const char *title, const HaPoolSpec *pool, const char *path, char **ret_where, GError **error)
{
    g_autofree char *where = mig_moved_name(path, g_get_real_time() / G_USEC_PER_SEC);
    g_autoptr(GError) why = NULL;
    const char *const words[] = {"rename", "--dest-pool", pool->source, "--dest", strrchr(where, '/') + 1, NULL};
    if (run(path, words, IO_RBD_QUICK_MS, &why))
        *ret_where = g_steal_pointer(&where);
    else if (!io_rbd_is_missing(why))
        return fail("rename", path, why, error);
    return TRUE;
}

const CliVolumeBackend cli_volume_rbd = {
    .thin = TRUE,
    .plan = plan,
    .room = room,
    .make = make,
    .grow = grow,
    .identify = identify,
    .remove = remove_image,
    .exists = exists,
    .list = list_images,
    .set_aside = set_aside,
};
