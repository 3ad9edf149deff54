/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Volumes that are image files in a shared directory. */
#include "agent/base/io_user.h"
#include "agent/cli/cli_error.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_pool_file.h"
#include "agent/ops/pool/cli_volume_backend.h"
#include "agent/ops/pool/cli_volume_tool.h"
#include "agent/disk/dk_file.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#define NAMES_MAX 100U

static gboolean fail(const char *what, const char *path, GError **error)
{
    g_set_error(
        error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s; run 'hactl pool check'", what, path, g_strerror(errno));
    return FALSE;
}

static gboolean room(const HaPoolSpec *pool, guint64 *ret_free_bytes, guint64 *ret_total_bytes, GError **error)
{
    return cli_pool_file_verify(pool, error) && (dk_file_room(pool->path, ret_free_bytes, ret_total_bytes) ||
                                                    fail("read the free space of", pool->path, error));
}

/* Inode numbers are reused. A file handle also has the inode's generation, and is the same on all hosts, except with
 * FUSE. Returns: (transfer full) its digest; NULL if there is none. */
static char *handle_of(const char *path)
{
    int fd = io_user_open(path, O_PATH | O_CLOEXEC), mount_id = 0;
    if (fd < 0)
        return NULL;
    g_autofree struct file_handle *handle = g_malloc0(sizeof *handle + MAX_HANDLE_SZ);
    handle->handle_bytes = MAX_HANDLE_SZ;
    struct statfs filesystem;
    gboolean found = fstatfs(fd, &filesystem) == 0 && filesystem.f_type != FUSE_SUPER_MAGIC &&
                     name_to_handle_at(fd, "", handle, &mount_id, AT_EMPTY_PATH) == 0;
    close(fd);
    return found ? g_compute_checksum_for_data(G_CHECKSUM_SHA1, handle->f_handle, handle->handle_bytes) : NULL;
}

static char *identity_of(const char *path, const struct stat *file)
{
    char *handle = handle_of(path);
    return handle ? handle : g_strdup_printf("%" G_GUINT64_FORMAT, (guint64)file->st_ino);
}

static char *identify(const HaPoolSpec *pool, const char *path)
{
    struct stat file;
    return io_user_stat(path, &file) == 0 && S_ISREG(file.st_mode) ? identity_of(path, &file) : NULL;
}

static gboolean remove_file(
    const HaPoolSpec *pool, const char *path, const char *identity, gboolean fresh, GError **error)
{
    struct stat file;
    if (!cli_pool_file_verify(pool, error))
        return FALSE;
    if (io_user_stat(path, &file) != 0)
        return errno == ENOENT || fail("remove", path, error);
    g_autofree char *found = identity_of(path, &file);
    if (!S_ISREG(file.st_mode) || (identity && !g_str_equal(identity, found))) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s is not the expected image file; check it, and remove it yourself", path);
        return FALSE;
    }
    return io_user_unlink(path) == 0 || errno == ENOENT || fail("remove", path, error);
}

static char *path_of(const HaPoolSpec *pool, const char *vm, const char *label, guint number, gboolean iso)
{
    g_autofree char *stem = cli_volume_stem(vm, label);
    g_autofree char *suffix = number > 1 ? g_strdup_printf("-%u", number) : g_strdup("");
    return g_strdup_printf("%s/%s%s.%s", pool->path, stem, suffix, iso ? "iso" : "qcow2");
}

static void plan(CliVolume *volume, const char *vm, const char *label, gboolean iso)
{
    volume->format = iso ? "raw" : "qcow2";
    volume->path = path_of(volume->pool, vm, label, 1, iso);
}

static gboolean exists(const HaPoolSpec *pool, const char *path, gboolean *ret_exists, GError **error)
{
    struct stat file;
    *ret_exists = io_user_stat(path, &file) == 0 || errno != ENOENT;
    return TRUE;
}

static gboolean claim_name(CliVolume *volume, const char *vm, const char *label, gboolean iso, GError **error)
{
    for (guint number = 1; number <= NAMES_MAX; number++) {
        g_autofree char *path = path_of(volume->pool, vm, label, number, iso);
        struct stat file;
        if (job_path_is_reserved(path) || io_user_stat(path, &file) == 0)
            continue;
        if (!job_file(&(HaJobFile){.path = path}, error))
            return FALSE;
        switch (cli_pool_file_create(path, &file, error)) {
        case CLI_POOL_FILE_CREATED:
            volume->path = g_steal_pointer(&path);
            volume->identity = identity_of(volume->path, &file);
            return job_file(&(HaJobFile){volume->path, volume->identity, .disposable = TRUE}, error);
        case CLI_POOL_FILE_FAILED:
            job_file_gone(path);
            return FALSE;
        case CLI_POOL_FILE_EXISTS:
            job_file_gone(path);
            break;
        }
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s already has %u images named after %s and %s; remove those that are not needed", volume->pool->path,
        NAMES_MAX, vm, label);
    return FALSE;
}

static gboolean make(
    CliVolume *volume, const char *vm, const char *label, guint64 size_bytes, gboolean iso, GError **error)
{
    if (!claim_name(volume, vm, label, iso, error))
        return FALSE;
    volume->format = iso ? "raw" : "qcow2";
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT, size_bytes);
    const char *words[] = {"create", "-q", "-f", volume->format, volume->path, size, NULL};
    g_autofree char *out = cli_volume_tool(words, error);
    if (out)
        return TRUE;
    gboolean removed = remove_file(volume->pool, volume->path, volume->identity, TRUE, NULL);
    if (removed)
        job_file_gone(volume->path);
    g_prefix_error(error, "cannot format %s%s: ", volume->path, removed ? "" : ", which is left behind");
    return FALSE;
}

/* Without --shrink, qemu-img refuses a smaller size. It also refuses an image that a VM has locked. */
static gboolean grow(
    const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes, gboolean running, GError **error)
{
    if (running)
        return TRUE;
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT, size_bytes);
    const char *words[] = {"resize", "-q", "-f", format, path, size, NULL};
    dk_file_drop_cache(path);
    g_autofree char *out = cli_volume_tool(words, error);
    if (!out)
        g_prefix_error(error, "cannot grow %s: ", path);
    return out != NULL;
}

const CliVolumeBackend cli_volume_dir = {.thin = TRUE,
    .plan = plan,
    .exists = exists,
    .room = room,
    .make = make,
    .grow = grow,
    .identify = identify,
    .remove = remove_file};
