/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The volumes of an LVM pool, as cli_volume.c wants them. */
#include "agent/ops/pool/cli_volume_backend.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_lvm_change.h"
#include "agent/ops/pool/cli_lvm_volume.h"
#include "agent/core/settings/ha_lvm.h"

/* The caller puts its command in front of it. */
static char *title_of(const HaPoolSpec *pool)
{
    return g_strconcat("pool ", pool->name, NULL);
}

static gboolean has_unfinished(const CliLvmGroup *group)
{
    for (guint i = 0; i < group->volumes->len; i++)
        if (g_str_has_prefix(((const CliLvmVolume *)group->volumes->pdata[i])->name, HA_LVM_UNFINISHED))
            return TRUE;
    return FALSE;
}

static gboolean room(const HaPoolSpec *pool, guint64 *ret_free_bytes, guint64 *ret_total_bytes, GError **error)
{
    g_autofree char *title = title_of(pool);
    g_autoptr(CliLvmGroup) seen = cli_lvm_group_read(pool->name, pool->source, NULL);
    g_autoptr(CliLvmChange) change = NULL;
    /* A change says what is wrong, reads the group undisturbed, and frees what killed commands have left. */
    if (!seen || g_strcmp0(seen->uuid, pool->id) != 0 || has_unfinished(seen)) {
        change = cli_lvm_change_begin(title, pool->name, pool->source, pool->id, error);
        if (!change)
            return FALSE;
    }
    const CliLvmGroup *group = change ? change->group : seen;
    *ret_free_bytes = group->free_bytes;
    *ret_total_bytes = group->size_bytes;
    return TRUE;
}

static gboolean build(CliVolume *volume, const char *vm, const char *label, guint64 size_bytes, CliVolumeFill fill,
    gpointer data, GError **error)
{
    g_autofree char *title = title_of(volume->pool);
    volume->block = TRUE;
    volume->format = "raw";
    volume->path =
        cli_lvm_volume_create(title, volume->pool, vm, label, size_bytes, fill, data, &volume->identity, error);
    return volume->path != NULL;
}

static gboolean grow(
    const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes, gboolean running, GError **error)
{
    g_autofree char *title = title_of(pool);
    if (g_strcmp0(format, "raw") == 0)
        return cli_lvm_volume_grow(title, pool, path, size_bytes, error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s is not a raw disk, and only those can grow in an LVM pool; move the disk with 'hactl storage move' first",
        path);
    return FALSE;
}

static char *identify(const HaPoolSpec *pool, const char *path)
{
    g_autofree char *name = g_path_get_basename(path);
    g_autoptr(GError) error = NULL;
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, &error);
    if (!group) {
        cli_error_warn(path, error->message);
        return NULL;
    }
    const CliLvmVolume *volume = cli_lvm_group_find(group, name);
    return volume ? g_strdup(volume->uuid) : NULL;
}

static gboolean remove_volume(
    const HaPoolSpec *pool, const char *path, const char *identity, gboolean fresh, GError **error)
{
    g_autofree char *title = title_of(pool);
    return cli_lvm_volume_remove(title, pool, path, identity, fresh, error);
}

static void plan(CliVolume *volume, const char *vm, const char *label, gboolean iso)
{
    volume->block = TRUE;
    volume->format = "raw";
    volume->path = g_strdup_printf("%s/%s-%s", volume->pool->path, vm, label);
}

static gboolean exists(const HaPoolSpec *pool, const char *path, gboolean *ret_exists, GError **error)
{
    g_autofree char *name = g_path_get_basename(path);
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, error);
    if (group)
        *ret_exists = cli_lvm_group_find(group, name) != NULL;
    else
        g_prefix_error(error, "pool %s: ", pool->name);
    return group != NULL;
}

static GStrv hosts_with(const CliLvmHosts *hosts, const char *volume)
{
    g_autoptr(GStrvBuilder) nodes = g_strv_builder_new();
    for (guint i = 0; i < hosts->all->len; i++)
        if (cli_lvm_host_has(hosts->all->pdata[i], volume))
            g_strv_builder_add(nodes, ((const CliLvmHost *)hosts->all->pdata[i])->node);
    return g_strv_builder_end(nodes);
}

static gboolean list_volumes(const HaPoolSpec *pool, const char *title, CliVolumeList *list, GError **error)
{
    g_autoptr(CliLvmHosts) hosts = cli_lvm_hosts_read(title, error);
    if (!hosts)
        return FALSE;
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, error);
    if (!group) {
        g_prefix_error(error, "%s: pool %s: ", title, pool->name);
        return FALSE;
    }
    g_autoptr(xmlDoc) later = cli_lvm_mark_query(error);
    if (!later || !cli_lvm_hosts_survey(hosts, title, pool->name, FALSE, error))
        return FALSE;
    g_auto(CliLvmMark) before = cli_lvm_mark_parse(hosts->cib, pool->name),
                       after = cli_lvm_mark_parse(later, pool->name);
    if (before.version == after.version) /* otherwise hactl has changed it just now */
        cli_lvm_change_warn(title, group, after.version);
    for (guint i = 0; i < group->volumes->len; i++) {
        const CliLvmVolume *volume = group->volumes->pdata[i];
        cli_volume_list_add(
            list, ha_lvm_path(pool->name, volume->name), volume->size_bytes, hosts_with(hosts, volume->name));
    }
    list->free_bytes = group->free_bytes;
    list->total_bytes = group->size_bytes;
    return TRUE;
}

const CliVolumeBackend cli_volume_lvm = {
    .unit_bytes = 1U << 20,
    .plan = plan,
    .room = room,
    .build = build,
    .grow = grow,
    .identify = identify,
    .remove = remove_volume,
    .exists = exists,
    .list = list_volumes,
    .set_aside = cli_lvm_volume_set_aside,
};
