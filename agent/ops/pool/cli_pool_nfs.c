/* SPDX-License-Identifier: GPL-2.0-or-later */
/* NFS pools: a systemd mount unit on every host (cli_pool_unit.h). */
#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_pool_dir.h"
#include "agent/ops/pool/cli_pool_file.h"
#include "agent/ops/pool/cli_pool_kind.h"
#include "agent/ops/pool/cli_pool_unit.h"
#include "agent/mount/io_mount.h"
#include "agent/setup/su_service.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define UNITS "/etc/systemd/system"
#define BUSY_US 3000000
#define SYSTEMCTL_MS                                                                                                   \
    (3 * CLI_POOL_UNIT_TIMEOUT_S * 1000) /* the timeout, then SIGTERM and SIGKILL with as much each                    \
                                          */

#define REFUSE(error, ...) (g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, __VA_ARGS__), FALSE)

typedef struct {
    char *name, *file;
    char *text; /* nullable: of the file, if hactl wrote it for this pool */
} Unit;

static Unit unit_of(const HaPoolSpec *pool)
{
    Unit unit = {.name = cli_pool_unit_name(pool)};
    unit.file = g_build_filename(UNITS, unit.name, NULL);
    unit.text = st_file_read(unit.file);
    if (!cli_pool_unit_is_own(pool, unit.text))
        g_clear_pointer(&unit.text, g_free);
    return unit;
}

static void unit_clear(Unit *unit)
{
    g_free(unit->name);
    g_free(unit->file);
    g_free(unit->text);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Unit, unit_clear)

/* @unit: nullable. */
static gboolean systemctl(const char *verb, const char *unit, GError **error)
{
    const char *argv[] = {"systemctl", verb, "--", unit, NULL};
    g_autofree char *out = io_run_output(argv, NULL, SYSTEMCTL_MS, error);
    return out != NULL;
}

static char *property_of(const Unit *unit, const char *name, GError **error)
{
    const char *argv[] = {"systemctl", "show", "--value", "--property", name, "--", unit->name, NULL};
    char *value = io_run_output(argv, NULL, IO_RUN_QUICK_MS, error);
    return value ? g_strstrip(value) : NULL;
}

/* By the mount table, which cannot hang. */
static gboolean is_mounted(const HaPoolSpec *pool)
{
    g_autofree char *table = st_file_read(IO_MOUNT_TABLE);
    g_auto(GStrv) points = io_mount_shared_points(table ? table : "");
    return g_strv_contains((const char *const *)points, pool->path);
}

/* ---- the mount point ---- */

static gboolean check_empty(const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(GDir) directory = g_dir_open(path, 0, &why);
    if (!directory && !g_error_matches(why, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        return REFUSE(error, "%s cannot be the mount point: %s; choose another with --path", path, why->message);
    return !directory || !g_dir_read_name(directory) ||
           REFUSE(error,
               "%s is not empty, and the mount would hide its files; move them away, or choose another mount point "
               "with --path",
               path);
}

static gboolean is_bare(int fd)
{
    struct stat own;
    struct stat parent;
    return fstat(fd, &own) == 0 && fstatat(fd, "..", &parent, 0) == 0 && own.st_dev == parent.st_dev;
}

/* Only the immutable flag keeps root from writing an image to the local disk while the export is not mounted. Where the
 * file system or a container does not allow the flag, the mode still keeps QEMU out. */
static gboolean seal(int fd, gboolean sealed)
{
    int flags = 0;
    gboolean has_flags = ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0;
    if (sealed && !(flags & FS_IMMUTABLE_FL) && fchmod(fd, 0555) != 0)
        return FALSE;
    int wanted = sealed ? flags | FS_IMMUTABLE_FL : flags & ~FS_IMMUTABLE_FL;
    gboolean set = !has_flags || wanted == flags || ioctl(fd, FS_IOC_SETFLAGS, &wanted) == 0;
    if (sealed)
        return set || errno == EOPNOTSUPP || errno == ENOTTY || errno == EPERM;
    return set && fchmod(fd, 0755) == 0;
}

static gboolean seal_mount_point(const char *path, gboolean sealed, GError **error)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    gboolean ok = fd < 0 ? !sealed && errno == ENOENT : !is_bare(fd) || seal(fd, sealed);
    int failure = errno;
    if (fd >= 0)
        close(fd);
    return ok || REFUSE(error, "cannot change the attributes of the mount point %s: %s; check the host's file system",
                     path, g_strerror(failure));
}

/* ---- setting up ---- */

static gboolean check_tools(GError **error)
{
    if (!su_service_has_systemd())
        return REFUSE(error, "the host does not run systemd; mount the export yourself, and add it with --dir");
    return g_file_test("/sbin/mount.nfs", G_FILE_TEST_IS_EXECUTABLE) ||
           REFUSE(error, "the NFS client is not installed; run 'apt install nfs-common' on every host");
}

/* systemd also has a unit for each line of fstab, and for whatever is mounted. */
static gboolean check_unclaimed(const HaPoolSpec *pool, const Unit *unit, GError **error)
{
    g_autofree char *state = property_of(unit, "LoadState", error);
    if (!state)
        return FALSE;
    if (!g_str_equal(state, "not-found") || g_file_test(unit->file, G_FILE_TEST_EXISTS))
        return REFUSE(error,
            "%s is already a mount point, or /etc/fstab or a mount unit names it; remove that mount, or keep it and "
            "add the "
            "pool with --dir",
            pool->path);
    if (io_mount_is_shared(pool->path))
        return REFUSE(
            error, "%s is inside another shared file system; choose a local mount point with --path", pool->path);
    return cli_pool_file_check_direct(pool->path, error) && check_empty(pool->path, error);
}

static gboolean inspect(const HaPoolSpec *pool, GError **error)
{
    g_auto(Unit) unit = unit_of(pool);
    g_autofree char *what = g_strdup_printf("\nWhat=%s\n", pool->source);
    if (unit.text && !strstr(unit.text, what) && is_mounted(pool))
        return REFUSE(error, "another export of an earlier pool is still mounted at %s; run 'umount %s' on that host",
            pool->path, pool->path);
    return check_tools(error) && (unit.text || check_unclaimed(pool, &unit, error));
}

static gboolean install(const HaPoolSpec *pool, const Unit *unit, GError **error)
{
    g_autofree char *text = cli_pool_unit_text(pool);
    g_autofree char *link = g_build_filename(UNITS, "remote-fs.target.wants", unit->name, NULL);
    gboolean current = g_strcmp0(unit->text, text) == 0;
    if (current && g_file_test(link, G_FILE_TEST_EXISTS))
        return TRUE;
    return (current || g_file_set_contents_full(unit->file, text, -1,
                           G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0644, error)) &&
           systemctl("enable", unit->name, error); /* which also reloads the units */
}

static char *journal_of(const Unit *unit, gint64 since_s)
{
    g_autofree char *since = g_strdup_printf("--since=@%" G_GINT64_FORMAT, since_s);
    g_autofree char *match = g_strconcat("_SYSTEMD_UNIT=", unit->name, NULL);
    const char *sync[] = {"journalctl", "--sync", NULL};
    const char *read[] = {"journalctl", "--quiet", "--output=cat", "--lines=20", since, match, NULL};
    io_run_free(io_run(sync, NULL, IO_RUN_QUICK_MS)); /* without it, the message may only lack its details */
    return io_run_output(read, NULL, IO_RUN_QUICK_MS, NULL);
}

static gboolean start(const HaPoolSpec *pool, const Unit *unit, GError **error)
{
    gint64 since_s = g_get_real_time() / G_USEC_PER_SEC;
    if (systemctl("start", unit->name, NULL) && is_mounted(pool))
        return TRUE;
    g_autofree char *result = property_of(unit, "Result", NULL);
    g_autofree char *journal = journal_of(unit, since_s);
    g_autofree char *why = cli_pool_unit_failure(pool, result, journal);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, why);
    return FALSE;
}

static gboolean set_up(const HaPoolSpec *pool, GError **error)
{
    g_auto(Unit) unit = unit_of(pool);
    if (!inspect(pool, error) || !install(pool, &unit, error))
        return FALSE;
    if (is_mounted(pool))
        return TRUE;
    if (g_mkdir_with_parents(pool->path, 0755) != 0)
        return REFUSE(
            error, "cannot create the mount point %s: %s; check the host's file system", pool->path, g_strerror(errno));
    return seal_mount_point(pool->path, TRUE, error) && start(pool, &unit, error);
}

/* ---- tearing down ---- */

static gboolean unmount(const HaPoolSpec *pool)
{
    const char *argv[] = {"umount", "--no-canonicalize", pool->path, NULL};
    g_autofree char *out = io_run_output(argv, NULL, CLI_POOL_UNIT_TIMEOUT_S * 1000, NULL);
    return out != NULL;
}

/* Stopping an active unit would also stop the admin's services that use the mount. hactld's own probe or heartbeat may
 * have the directory open for a moment. */
static gboolean stop(const HaPoolSpec *pool, const Unit *unit, GError **error)
{
    g_autofree char *state = property_of(unit, "ActiveState", error);
    if (!state || (g_str_equal(state, "activating") && !systemctl("stop", unit->name, error)))
        return FALSE;
    gint64 until_us = g_get_monotonic_time() + BUSY_US;
    while (is_mounted(pool) && !unmount(pool) && g_get_monotonic_time() < until_us)
        g_usleep(BUSY_US / 4);
    return !is_mounted(pool) ||
           REFUSE(error, "cannot unmount %s, which is in use or not responding; run 'fuser -vm %s' to see what uses it",
               pool->path, pool->path);
}

/* The unit file goes last: it is the evidence that the mount and its mount point are hactl's. */
static gboolean tear_down(const HaPoolSpec *pool, GError **error)
{
    g_auto(Unit) unit = unit_of(pool);
    if (!unit.text)
        return TRUE;
    if (!stop(pool, &unit, error) || !seal_mount_point(pool->path, FALSE, error))
        return FALSE;
    gboolean own = g_str_has_prefix(pool->path, HA_POOL_MOUNTS "/"); /* any other may have been there before */
    if (own && rmdir(pool->path) != 0 && errno != ENOENT && errno != ENOTEMPTY)
        return REFUSE(error, "cannot remove the mount point %s: %s; remove it yourself", pool->path, g_strerror(errno));
    if (su_service_is("failed", unit.name) && !systemctl("reset-failed", unit.name, error))
        return FALSE;
    const char *disable[] = {"systemctl", "disable", "--no-reload", "--", unit.name, NULL};
    g_autofree char *out = io_run_output(disable, NULL, IO_RUN_QUICK_MS, error);
    if (out && unlink(unit.file) != 0)
        return REFUSE(error, "cannot remove %s: %s; remove it yourself", unit.file, g_strerror(errno));
    return out && systemctl("daemon-reload", NULL, error);
}

const CliPoolKind cli_pool_kind_nfs = {
    .prove = cli_pool_dir_prove,
    .undo = cli_pool_dir_undo,
    .inspect = inspect,
    .set_up = set_up,
    .verify = cli_pool_file_verify,
    .tear_down = tear_down,
};
