/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_volume.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_cleanup.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_lvm_change.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/migrate/mig_moved.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define ZERO_STEP_BYTES (G_GUINT64_CONSTANT(256) << 20) /* Ctrl-C takes effect between two steps */
#define REFRESH_S 300u
#define MOVED_STEM_BYTES 28 /* the device mapper limits the length of group and volume together */

static CliLvmChange *begin(const char *title, const HaPoolSpec *pool, GError **error)
{
    return cli_lvm_change_begin(title, pool->name, pool->source, pool->id, error);
}

/* @why: (transfer full), nullable. Returns: TRUE if there is no reason. */
static gboolean allowed(const char *title, char *why, GError **error)
{
    if (why)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, why);
    g_free(why);
    return !why;
}

static gboolean fail(const char *title, const GError *cause, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", title, cause->message);
    return FALSE;
}

static const CliLvmVolume *find(const CliLvmChange *change, const char *path, GError **error)
{
    g_autofree char *pool = NULL, *name = NULL;
    gboolean here = ha_lvm_parse(path, &pool, &name) && g_str_equal(pool, change->pool);
    const CliLvmVolume *volume = here ? cli_lvm_group_find(change->group, name) : NULL;
    if (!volume)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: the pool %s has no volume %s; run 'hactl volume list' to see its volumes", change->title, change->pool,
            path);
    return volume;
}

/* ---- unfinished volumes ---- */

typedef struct {
    const char *title;
    const HaPoolSpec *pool;
    char *name, *path; /* NULL: there is none, or none any more */
    guint64 size_bytes;
    int fd; /* while it is open, no other command takes it for abandoned */
} Space;

static gboolean let_go(Space *space, GError **error)
{
    g_autoptr(GError) cause = NULL;
    if (space->fd >= 0)
        close(space->fd);
    space->fd = -1;
    return io_lvm_deactivate("", space->pool->name, space->name, &cause) || fail(space->title, cause, error);
}

/* Unless it was finished, it is removed: now if that is possible, otherwise by a later change. */
static void space_clear(Space *space)
{
    G_GNUC_UNUSED g_auto(CliCleanup) cleanup = cli_cleanup_begin();
    g_autoptr(GError) error = NULL;
    g_autoptr(CliLvmChange) change =
        space->name && let_go(space, &error) ? begin(space->title, space->pool, &error) : NULL;
    if (change && cli_lvm_group_find(change->group, space->name))
        cli_lvm_change_remove(change, space->name, &error);
    if (error) {
        g_autofree char *warning =
            g_strdup_printf("%s is left over, and the next change of the pool will remove it", space->path);
        cli_error_warn(space->title, warning);
    }
    if (space->path)
        job_file_gone(space->path);
    g_free(space->name);
    g_free(space->path);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Space, space_clear)

static gboolean reserve(CliLvmChange *change, guint64 bytes, Space *space, GError **error)
{
    const CliLvmGroup *group = change->group;
    g_autoptr(GError) cause = NULL;
    if (!allowed(change->title, cli_lvm_hosts_stale(change->hosts, change->pool, group), error) ||
        !allowed(change->title, cli_lvm_group_lacks(group, change->pool, bytes), error))
        return FALSE;
    guint64 extents = cli_lvm_group_extents(group, bytes);
    g_autofree char *count = g_strdup_printf("%" G_GUINT64_FORMAT, extents);
    space->name = g_strconcat(HA_LVM_UNFINISHED, change->turn->token, NULL);
    space->path = ha_lvm_path(change->pool, space->name);
    space->size_bytes = extents * group->extent_bytes;
    const char *const create[] = {"lvcreate", "--type", "linear", "--extents", count, "--activate", "n", "--zero", "n",
        "--wipesignatures", "n", "--setautoactivation", "n", "--setactivationskip", "y", "--name", space->name,
        group->name, NULL};
    if (!job_file(&(HaJobFile){.path = space->path}, error) || !cli_lvm_change_run(change, create, error))
        return FALSE;
    if (!io_lvm_activate("", change->pool, change->device, space->name, &cause))
        return fail(change->title, cause, error);
    space->fd = open(space->path, O_RDWR | O_CLOEXEC);
    if (space->fd < 0)
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_FAILED, "%s: cannot open %s: %s", change->title, space->path, g_strerror(errno));
    return space->fd >= 0;
}

static gboolean cannot_write(const Space *space, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: cannot write to the pool %s: %s; check the storage",
        space->title, space->pool->name, g_strerror(errno));
    return FALSE;
}

/* The kernel has the storage do it where that can, and otherwise writes the zeros itself. */
static gboolean zero(const Space *space, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new(space->title, 0);
    cli_busy_with(busy, "the new space to be zeroed");
    for (guint64 at = 0; at < space->size_bytes; at += ZERO_STEP_BYTES) {
        guint64 range[2] = {at, MIN(ZERO_STEP_BYTES, space->size_bytes - at)};
        if (poll(&(struct pollfd){.fd = cli_interrupt_fd(), .events = POLLIN}, 1, 0) > 0) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: interrupted", space->title);
            return FALSE;
        }
        job_progress((guint32)(1000 * at / space->size_bytes));
        if (ioctl(space->fd, BLKZEROOUT, range) != 0)
            return cannot_write(space, error);
    }
    return TRUE;
}

/* Returns: (transfer full) the right to change the group, with the space written out and inactive. */
static CliLvmChange *finish(Space *space, GError **error)
{
    if (fsync(space->fd) != 0) {
        cannot_write(space, error);
        return NULL;
    }
    g_autoptr(CliLvmChange) change = begin(space->title, space->pool, error);
    return change && find(change, space->path, error) && let_go(space, error) ? g_steal_pointer(&change) : NULL;
}

/* ---- creating ---- */

static char *free_name(const CliLvmGroup *group, const char *pool, const char *vm, const char *label)
{
    for (guint attempt = 1;; attempt++) {
        g_autofree char *name = ha_lvm_volume_name(vm, label, attempt), *path = ha_lvm_path(pool, name);
        if (!cli_lvm_group_find(group, name) && !job_path_is_reserved(path))
            return g_steal_pointer(&name);
    }
}

char *cli_lvm_volume_create(const char *title, const HaPoolSpec *pool, const char *vm, const char *label,
    guint64 size_bytes, CliVolumeFill fill, gpointer data, char **ret_uuid, GError **error)
{
    g_auto(Space) space = {.title = title, .pool = pool, .fd = -1};
    g_autoptr(CliLvmChange) change = begin(title, pool, error); /* declared later, so it ends first */
    if (!change || !reserve(change, MAX(size_bytes, 1), &space, error))
        return NULL;
    g_clear_pointer(&change, cli_lvm_change_end);
    if (!zero(&space, error) || (fill && !fill(space.path, data, error)))
        return NULL;
    change = finish(&space, error);
    if (!change)
        return NULL;
    g_autofree char *name = free_name(change->group, pool->name, vm, label), *path = ha_lvm_path(pool->name, name);
    char *uuid = cli_lvm_group_find(change->group, space.name)->uuid;
    if (!job_file(&(HaJobFile){path, uuid, .disposable = TRUE}, error) ||
        !cli_lvm_change_run(
            change, (const char *const[]){"lvrename", change->group->name, space.name, name, NULL}, error))
        return NULL;
    *ret_uuid = g_strdup(cli_lvm_group_find(change->group, space.name)->uuid);
    g_clear_pointer(&space.name, g_free);
    return g_steal_pointer(&path);
}

/* ---- growing ---- */

/* Between the two commands the zeroed extents are free, and nobody else can allocate them. */
static gboolean append(CliLvmChange *change, const CliLvmVolume *volume, Space *space, GError **error)
{
    const CliLvmVolume *zeroed = cli_lvm_group_find(change->group, space->name);
    g_autofree char *name = g_strconcat(change->group->name, "/", volume->name, NULL);
    g_autofree char *more = g_strdup_printf("+%" G_GUINT64_FORMAT, zeroed->size_bytes / change->group->extent_bytes);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add_many(builder, "lvextend", "--extents", more, name, NULL);
    for (guint i = 0; i < zeroed->extents->len; i++)
        g_strv_builder_add(builder, zeroed->extents->pdata[i]);
    g_auto(GStrv) extend = g_strv_builder_end(builder);
    if (!cli_lvm_change_remove(change, space->name, error))
        return FALSE;
    g_clear_pointer(&space->name, g_free);
    return cli_lvm_change_run(change, (const char *const *)extend, error);
}

/* Of all members, since the VM may have been restarted elsewhere after they were asked. */
static gboolean refresh(const CliLvmChange *change, const char *path, GError **error)
{
    for (guint i = 0; i < change->hosts->all->len; i++) {
        const CliLvmHost *host = change->hosts->all->pdata[i];
        if (host->member && !cli_remote_run(change->title, host->node, "lvm-refresh", path, REFRESH_S, NULL, error))
            return FALSE;
    }
    return TRUE;
}

gboolean cli_lvm_volume_grow(
    const char *title, const HaPoolSpec *pool, const char *path, guint64 size_bytes, GError **error)
{
    g_auto(Space) space = {.title = title, .pool = pool, .fd = -1};
    g_autoptr(CliLvmChange) change = begin(title, pool, error);
    const CliLvmVolume *volume = change ? find(change, path, error) : NULL;
    if (!volume)
        return FALSE;
    if (volume->size_bytes >= size_bytes) /* an earlier attempt may have ended before the refresh */
        return refresh(change, path, error);
    g_autofree char *uuid = g_strdup(volume->uuid);
    guint64 old_bytes = volume->size_bytes;
    if (!reserve(change, size_bytes - old_bytes, &space, error))
        return FALSE;
    g_clear_pointer(&change, cli_lvm_change_end);
    change = zero(&space, error) ? finish(&space, error) : NULL;
    volume = change ? find(change, path, error) : NULL;
    if (!volume)
        return FALSE;
    if (!g_str_equal(volume->uuid, uuid) || volume->size_bytes != old_bytes)
        return allowed(title, g_strdup_printf("another command has changed %s meanwhile; try again", path), error);
    return append(change, volume, &space, error) && refresh(change, path, error);
}

/* ---- removing ---- */

gboolean cli_lvm_volume_remove(
    const char *title, const HaPoolSpec *pool, const char *path, const char *uuid, gboolean fresh, GError **error)
{
    if (!ha_lvm_parse(path, NULL, NULL))
        return allowed(title, g_strdup_printf("%s is not a volume", path), error);
    g_autoptr(CliLvmChange) change = begin(title, pool, error);
    const CliLvmVolume *volume = change ? find(change, path, NULL) : NULL;
    if (!volume)
        return change != NULL;
    if (uuid && !g_str_equal(uuid, volume->uuid))
        return allowed(title, g_strdup_printf("%s is another volume by now", path), error);
    return allowed(title, cli_lvm_hosts_user(change->hosts, pool->name, volume->name, fresh), error) &&
           cli_lvm_change_remove(change, volume->name, error);
}

gboolean cli_lvm_volume_set_aside(
    const char *title, const HaPoolSpec *pool, const char *path, char **ret_where, GError **error)
{
    g_autoptr(CliLvmChange) change = begin(title, pool, error);
    const CliLvmVolume *volume = change ? find(change, path, NULL) : NULL;
    if (!volume)
        return change != NULL;
    g_autofree char *user = cli_lvm_hosts_user(change->hosts, pool->name, volume->name, TRUE);
    g_autofree char *stem = g_strndup(volume->name, MOVED_STEM_BYTES);
    g_autofree char *name = user ? g_strdup(volume->name) : mig_moved_name(stem, g_get_real_time() / G_USEC_PER_SEC);
    const char *const words[] = {"lvrename", change->group->name, volume->name, name, NULL};
    if (!user && !cli_lvm_change_run(change, words, error))
        return FALSE;
    *ret_where = ha_lvm_path(pool->name, name);
    return TRUE;
}
