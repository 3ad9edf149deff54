/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_volume.h"

#include "agent/cli/cli_cleanup.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/disk/dk_domain.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_volume_backend.h"
#include "agent/ops/pool/cli_volume_tool.h"

#include <json-glib/json-glib.h>

#define SECTOR_BYTES 512U

static const CliVolumeBackend *const backends[HA_POOL_KINDS] = {
    [HA_POOL_KIND_DIR] = &cli_volume_dir,
    [HA_POOL_KIND_NFS] = &cli_volume_dir,
    [HA_POOL_KIND_LVM] = &cli_volume_lvm,
    [HA_POOL_KIND_CLONE] = &cli_volume_dir,
    [HA_POOL_KIND_RBD] = &cli_volume_rbd,
};

void cli_volume_free(CliVolume *volume)
{
    if (!volume)
        return;
    g_free(volume->path);
    g_free(volume->source_xml);
    ha_pool_spec_free(volume->pool);
    g_free(volume->identity);
    g_free(volume);
}

static gboolean titled(gboolean ok, const char *title, GError **error)
{
    if (!ok)
        g_prefix_error(error, "%s: ", title);
    return ok;
}

static const CliVolumeBackend *backend_of(const HaPoolSpec *pool, GError **error)
{
    if (!backends[pool->kind])
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "this hactl does not support %s pools; upgrade it",
            ha_pool_kind_word(pool->kind));
    return backends[pool->kind];
}

gboolean cli_volume_is_thin(const HaPoolSpec *pool)
{
    return backends[pool->kind] && backends[pool->kind]->thin;
}

gboolean cli_volume_is_file(const HaPoolSpec *pool)
{
    return backends[pool->kind] == &cli_volume_dir;
}

guint64 cli_volume_unit_bytes(const HaPoolSpec *pool)
{
    return MAX(backends[pool->kind]->unit_bytes, SECTOR_BYTES);
}

/* @now_bytes are needed at once, and @size_bytes when the disk is full. */
static gboolean check_room(const HaPoolSpec *pool, guint64 now_bytes, guint64 size_bytes, GError **error)
{
    const CliVolumeBackend *backend = backend_of(pool, error);
    guint64 free_bytes = 0;
    guint64 total_bytes = 0;
    if (!backend || !backend->room(pool, &free_bytes, &total_bytes, error))
        return FALSE;
    guint64 needed_bytes = backend->thin ? now_bytes : MAX(now_bytes, size_bytes);
    gboolean short_now = needed_bytes > free_bytes;
    if (!short_now && size_bytes <= total_bytes)
        return TRUE;
    g_autofree char *needed = cli_format_mib((((short_now ? needed_bytes : size_bytes) - 1) >> 20) + 1);
    g_autofree char *has = cli_format_mib((short_now ? free_bytes : total_bytes) >> 20);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "not enough space in pool %s: the disk needs %s, but the pool has %s %s; enlarge the pool, free some space, or "
        "use "
        "another pool",
        pool->name, needed, has, short_now ? "free" : "in total");
    return FALSE;
}

gboolean cli_volume_room(const HaPoolSpec *pool, guint64 bytes, const char *title, GError **error)
{
    return titled(check_room(pool, bytes, 0, error), title, error);
}

char *cli_volume_identity(const HaPoolSpec *pool, const char *path)
{
    return backends[pool->kind] ? backends[pool->kind]->identify(pool, path) : NULL;
}

static gboolean remove_volume(
    const HaPoolSpec *pool, const char *path, const char *identity, gboolean fresh, GError **error)
{
    const CliVolumeBackend *backend = backend_of(pool, error);
    if (!backend || !backend->remove(pool, path, identity, fresh, error))
        return FALSE;
    job_file_gone(path);
    return TRUE;
}

void cli_volume_discard(const CliVolume *volume, const char *title)
{
    G_GNUC_UNUSED g_auto(CliCleanup) cleanup = cli_cleanup_begin();
    g_autoptr(GError) error = NULL;
    if (!volume || remove_volume(volume->pool, volume->path, volume->identity, TRUE, &error))
        return;
    g_autofree char *warning = g_strdup_printf("the new volume %s is left behind: %s", volume->path, error->message);
    cli_error_warn(title, warning);
}

/* ---- new volumes ---- */

CliVolume *cli_volume_plan(const HaPoolSpec *pool, const char *vm, const char *label, gboolean iso)
{
    CliVolume *volume = g_new0(CliVolume, 1);
    volume->pool = ha_pool_spec_copy(pool);
    backends[pool->kind]->plan(volume, vm, label, iso);
    return volume;
}

typedef struct {
    const char *vm, *label;
    guint64 size_bytes;
    gboolean iso;
    char *source, *format; /* nullable: what to fill it with */
    guint64 held_bytes;    /* what a thin copy of the source takes */
} Order;

static void order_clear(Order *order)
{
    g_free(order->source);
    g_free(order->format);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Order, order_clear)

typedef struct {
    const CliVolume *volume;
    const Order *order;
} Filling;

static gboolean fill(const char *path, gpointer data, GError **error)
{
    const CliVolume *volume = ((const Filling *)data)->volume;
    const Order *order = ((const Filling *)data)->order;
    g_autofree char *xml = volume->source_xml ? cli_volume_disk_xml(volume, "vda", "virtio") : NULL;
    g_autoptr(DkDisk) remote = xml ? dk_disk_parse(xml) : NULL;
    /* With the default cache mode, qemu-img does not wait until the data is on the storage. */
    const char *words[] = {"convert", "-n", "--target-is-zero", "-t", "writeback", "-f", order->format, "-O",
        volume->format, order->source, remote ? remote->address : path, NULL};
    g_autofree char *out = cli_volume_tool_login(words, remote ? remote->secret : NULL, error);
    if (!out)
        g_prefix_error(error, "cannot copy %s to pool %s: ", order->source, volume->pool->name);
    return out != NULL;
}

static gboolean build(CliVolume *volume, const Order *order, guint64 size_bytes, const char *title, GError **error)
{
    const CliVolumeBackend *backend = backends[volume->pool->kind];
    Filling filling = {volume, order};
    if (backend->build)
        return backend->build(
            volume, order->vm, order->label, size_bytes, order->source ? fill : NULL, &filling, error);
    if (!backend->make(volume, order->vm, order->label, size_bytes, order->iso, error))
        return FALSE;
    if (!order->source || fill(volume->path, &filling, error))
        return TRUE;
    cli_volume_discard(volume, title);
    return FALSE;
}

static CliVolume *make(const HaPoolSpec *pool, const Order *order, const char *title, GError **error)
{
    g_autoptr(CliVolume) volume = g_new0(CliVolume, 1);
    guint64 size_bytes = (order->size_bytes + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
    volume->pool = ha_pool_spec_copy(pool);
    job_step("%s %s in pool %s", order->source ? "copying the image of" : "creating", order->label, pool->name);
    gboolean made =
        check_room(pool, order->held_bytes, size_bytes, error) && build(volume, order, size_bytes, title, error);
    return titled(made, title, error) ? g_steal_pointer(&volume) : NULL;
}

CliVolume *cli_volume_create(
    const HaPoolSpec *pool, const char *vm, const char *label, guint64 size_bytes, const char *title, GError **error)
{
    g_assert(size_bytes > 0);
    return make(pool, &(Order){.vm = vm, .label = label, .size_bytes = size_bytes}, title, error);
}

static JsonObject *ask(const char *const *words, GError **error)
{
    g_autofree char *out = cli_volume_tool(words, error);
    g_autoptr(JsonNode) root = out ? json_from_string(out, NULL) : NULL;
    if (root && JSON_NODE_HOLDS_OBJECT(root))
        return json_node_dup_object(root);
    if (out)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "the output of qemu-img %s is not JSON", words[0]);
    return NULL;
}

static JsonObject *member(JsonObject *object, const char *name)
{
    JsonNode *node = object ? json_object_get_member(object, name) : NULL;
    return node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
}

static gboolean refers_to_files(JsonObject *info)
{
    JsonObject *data = member(member(info, "format-specific"), "data");
    return json_object_has_member(info, "backing-filename") || (data && json_object_has_member(data, "data-file"));
}

static gboolean check_source(JsonObject *info, const Order *order, guint64 wanted_bytes, GError **error)
{
    g_autofree char *size = cli_format_mib((order->size_bytes + (1U << 20) - 1) >> 20);
    if (refers_to_files(info))
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s depends on a backing file or a data file; if you trust the image, make a standalone copy with qemu-img "
            "convert, and use that",
            order->source);
    else if (order->size_bytes == 0)
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "%s is empty; check that it was copied completely", order->source);
    else if (wanted_bytes && wanted_bytes < order->size_bytes)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s holds a disk of %s, which cannot be shrunk; ask for at least that size", order->source, size);
    else
        return TRUE;
    return FALSE;
}

static gboolean read_source(Order *order, const char *path, const char *format, guint64 wanted_bytes, GError **error)
{
    order->source = g_canonicalize_filename(path, NULL); /* qemu-img takes a relative "a:b" for a protocol */
    const char *info_words[] = {"info", "--output=json", order->source, format ? "-f" : NULL, format, NULL};
    g_autoptr(JsonObject) info = ask(info_words, error);
    if (!info) {
        g_prefix_error(error, "cannot read the image %s: ", order->source);
        return FALSE;
    }
    order->format = g_strdup(json_object_get_string_member_with_default(info, "format", "raw"));
    order->size_bytes = (guint64)MAX(json_object_get_int_member_with_default(info, "virtual-size", 0), 0);
    if (!check_source(info, order, wanted_bytes, error))
        return FALSE;
    const char *measure_words[] = {"measure", "--output=json", "-O", "qcow2", "-f", order->format, order->source, NULL};
    g_autoptr(JsonObject) measure = ask(measure_words, error);
    if (!measure) {
        g_prefix_error(error, "cannot read the image %s: ", order->source);
        return FALSE;
    }
    order->held_bytes =
        MIN((guint64)json_object_get_int_member_with_default(measure, "required", 0), order->size_bytes);
    order->size_bytes = MAX(order->size_bytes, wanted_bytes);
    return TRUE;
}

CliVolume *cli_volume_import(const HaPoolSpec *pool, const char *vm, const char *label, const char *source_path,
    const char *source_format, guint64 size_bytes, const char *title, GError **error)
{
    g_auto(Order) order = {.vm = vm, .label = label};
    gboolean ok = titled(read_source(&order, source_path, source_format, size_bytes, error), title, error);
    return ok ? make(pool, &order, title, error) : NULL;
}

CliVolume *cli_volume_copy_raw(const HaPoolSpec *pool, const char *vm, const char *label, const char *source_path,
    const char *title, GError **error)
{
    g_auto(Order) order = {.vm = vm, .label = label, .iso = TRUE};
    gboolean ok = titled(read_source(&order, source_path, "raw", 0, error), title, error);
    return ok ? make(pool, &order, title, error) : NULL;
}

/* ---- existing volumes ---- */

gboolean cli_volume_grow(const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes,
    gboolean running, const char *title, GError **error)
{
    const CliVolumeBackend *backend = pool ? backend_of(pool, error) : &cli_volume_dir;
    return titled(backend && (!pool || !backend->thin || check_room(pool, 0, size_bytes, error)) &&
                      backend->grow(pool, path, format, size_bytes, running, error),
        title, error);
}

gboolean cli_volume_exists(
    const HaPoolSpec *pool, const char *path, const char *title, gboolean *ret_exists, GError **error)
{
    return titled(backends[pool->kind]->exists(pool, path, ret_exists, error), title, error);
}

static void entry_free(CliVolumeEntry *entry)
{
    g_free(entry->path);
    g_strfreev(entry->active_on);
    g_free(entry);
}

void cli_volume_list_clear(CliVolumeList *list)
{
    g_clear_pointer(&list->entries, g_ptr_array_unref);
}

gboolean cli_volume_list(const HaPoolSpec *pool, const char *title, CliVolumeList *ret_list, GError **error)
{
    ret_list->entries = g_ptr_array_new_with_free_func((GDestroyNotify)entry_free);
    return backends[pool->kind]->list(pool, title, ret_list, error);
}

gboolean cli_volume_set_aside(
    const HaPoolSpec *pool, const char *path, const char *title, char **ret_where, GError **error)
{
    return backends[pool->kind]->set_aside(title, pool, path, ret_where, error);
}

gboolean cli_volume_remove(
    const HaPoolSpec *pool, const char *path, const char *identity, const char *title, GError **error)
{
    g_autofree char *plain = cli_pool_plain_path(path);
    if (!ha_pool_spec_holds(pool, plain)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s is not in pool %s; remove it yourself", title, path,
            pool->name);
        return FALSE;
    }
    return titled(remove_volume(pool, plain, identity, FALSE, error), title, error);
}

/* Without the host's page cache, a migration is safe on any shared storage. A thick volume has nothing to give back. */
static char *xml_of(const CliVolume *volume, const char *target, const char *bus, gboolean cdrom)
{
    const char *type = volume->block ? "block" : "file";
    g_autofree char *head = g_markup_printf_escaped("<disk type='%s' device='%s'>\n  <driver name='qemu' type='%s'",
        volume->source_xml ? "network" : type, cdrom ? "cdrom" : "disk", volume->format);
    g_autofree char *source =
        volume->source_xml ? g_strdup(volume->source_xml)
                           : g_markup_printf_escaped("<source %s='%s'/>", volume->block ? "dev" : "file", volume->path);
    g_autofree char *where = g_markup_printf_escaped("\n  <target dev='%s' bus='%s'/>\n", target, bus);
    return g_strconcat(head, " cache='none'", cdrom || volume->block ? "" : " discard='unmap'", "/>\n  ", source, where,
        cdrom ? "  <readonly/>\n" : "", "</disk>\n", NULL);
}

char *cli_volume_disk_xml(const CliVolume *volume, const char *target, const char *bus)
{
    return xml_of(volume, target, bus, FALSE);
}

char *cli_volume_cdrom_xml(const CliVolume *volume, const char *target, const char *bus)
{
    return xml_of(volume, target, bus, TRUE);
}
