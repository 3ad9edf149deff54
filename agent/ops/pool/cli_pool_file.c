/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_file.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/base/io_user.h"
#include "agent/cli/cli_error.h"
#include "agent/core/util/ha_typed.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_dlm.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#define HANG_S 20

#define REFUSE(error, ...) (g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, __VA_ARGS__), FALSE)

/* ---- files for QEMU ---- */

/* Returns: NULL where this process cannot act as that user. */
static const IoUser *find_qemu(IoUser *room)
{
    return geteuid() == 0 && io_user_qemu(room) ? room : NULL;
}

/* @user: nullable: as this process. Returns: a descriptor, or -1 with errno. */
static int open_as(const IoUser *user, const char *path, int flags)
{
    IoUser before;
    int failure = user ? io_user_enter(user, &before) : 0;
    if (failure) {
        errno = failure;
        return -1;
    }
    int fd = open(path, flags | O_RDWR | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (user)
        io_user_leave(&before);
    return fd;
}

static gboolean can_open(const IoUser *user, const char *path)
{
    int fd = open_as(user, path, 0);
    return fd >= 0 && close(fd) == 0;
}

static gboolean refuse_access(const IoUser *qemu, const char *path, int failure, GError **error)
{
    g_autofree char *directory = g_path_get_dirname(path);
    if (failure == EROFS)
        return REFUSE(error, "%s is read-only; export and mount it read-write for every host", directory);
    if (!qemu || (failure != EACCES && failure != EPERM))
        return REFUSE(error, "cannot create a file in %s: %s; check the storage", directory, g_strerror(failure));
    return REFUSE(error,
        "QEMU's user %s cannot have files in %s: %s; on the file server, run 'chown %u:%u DIRECTORY' and 'chmod 755 "
        "DIRECTORY' for the exported directory",
        qemu->name, directory, g_strerror(failure), (guint)qemu->uid, (guint)qemu->gid);
}

/* With root_squash only QEMU's user can create its files. Without it the directory is usually root's, who gives them
 * away. Some file systems let nobody change an owner: then it is enough that QEMU can open the file. */
CliPoolFile cli_pool_file_create(const char *path, struct stat *ret_file, GError **error)
{
    IoUser user;
    const IoUser *qemu = find_qemu(&user);
    int fd = open_as(qemu, path, O_CREAT | O_EXCL);
    gboolean by_root = fd < 0 && qemu && (errno == EACCES || errno == EPERM);
    if (by_root)
        fd = open_as(NULL, path, O_CREAT | O_EXCL);
    if (fd < 0 && errno == EEXIST)
        return CLI_POOL_FILE_EXISTS;
    if (fd < 0) {
        refuse_access(qemu, path, errno, error);
        return CLI_POOL_FILE_FAILED;
    }
    int chown_failure = by_root && fchown(fd, qemu->uid, qemu->gid) != 0 ? errno : 0;
    gboolean usable = fsync(fd) == 0 && fstat(fd, ret_file) == 0 && can_open(qemu, path);
    int failure = chown_failure ? chown_failure : errno;
    close(fd);
    if (usable)
        return CLI_POOL_FILE_CREATED;
    refuse_access(qemu, path, failure, error);
    if (io_user_unlink(path) != 0)
        g_prefix_error(error, "the empty file %s is left behind: ", path);
    return CLI_POOL_FILE_FAILED;
}

gboolean cli_pool_file_check_direct(const char *path, GError **error)
{
    g_autofree char *real = io_mount_resolve(path);
    return g_str_equal(real, path) || REFUSE(error, "%s leads through a symbolic link; use the path %s", path, real);
}

/* ---- work that may hang ---- */

typedef struct Work Work;
struct Work {
    gboolean (*run)(Work *work, GError **error);
    HaPoolSpec *pool;
    char *marker;
    gboolean created;
    GError *error;
    GAsyncQueue *done;
};

static void work_clear(gpointer data)
{
    Work *work = data;
    ha_pool_spec_free(work->pool);
    g_free(work->marker);
    g_clear_error(&work->error);
    g_async_queue_unref(work->done);
}

static gpointer work_thread(gpointer data)
{
    Work *work = data;
    work->run(work, &work->error);
    g_async_queue_push(work->done, work);
    g_atomic_rc_box_release_full(work, work_clear);
    return NULL;
}

static gboolean within_time(
    gboolean (*run)(Work *work, GError **error), const HaPoolSpec *pool, gboolean *ret_created, GError **error)
{
    Work *work = g_atomic_rc_box_new0(Work);
    *work = (Work){.run = run, .pool = ha_pool_spec_copy(pool), .done = g_async_queue_new()};
    work->marker = g_strdup_printf("%s/.hactl-pool-%s", pool->path, pool->id ? pool->id : "");
    g_thread_unref(g_thread_new("pool", work_thread, g_atomic_rc_box_acquire(work)));
    gboolean ended = g_async_queue_timeout_pop(work->done, (guint64)HANG_S * G_USEC_PER_SEC) != NULL;
    gboolean ok = ended && !work->error;
    if (!ended)
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "%s has not responded for %d s; check the file server and the network to it, or wait 90 s if the server "
            "has just started",
            pool->path, HANG_S);
    else if (!ok)
        g_propagate_error(error, g_steal_pointer(&work->error));
    else if (ret_created)
        *ret_created = work->created;
    g_atomic_rc_box_release_full(work, work_clear);
    return ok;
}

static gboolean inspect(Work *work, GError **error)
{
    const char *path = work->pool->path;
    struct stat directory;
    if (!cli_pool_file_check_direct(path, error))
        return FALSE;
    if (io_user_stat(path, &directory) != 0)
        return REFUSE(
            error, "cannot use %s: %s; mount the shared storage at that path on every host", path, g_strerror(errno));
    if (!S_ISDIR(directory.st_mode))
        return REFUSE(error, "%s is not a directory; name the directory that is to hold the disk images", path);
    g_autofree char *type = io_mount_shared_type(path), *table = NULL;
    if (!type)
        return REFUSE(error, "%s is on a local file system; mount the shared storage at that path on every host", path);
    if (!g_file_get_contents(IO_MOUNT_TABLE, &table, NULL, error))
        return FALSE;
    g_autofree char *options = io_mount_options(table, path);
    if (io_mount_uses_dlm(type, options) && io_mount_dlm_is_broken(""))
        return REFUSE(error,
            "%s would hang after any host failure, because dlm_stonith cannot load Pacemaker's library; on Debian 13, "
            "run '" HA_LOCKS_DLM_LINK "' on every host",
            path);
    return !io_mount_is_unfit_smb(type, options) ||
           REFUSE(error,
               "%s is an SMB mount on which QEMU's writes can fail; mount it with the options nobrl and hard on every "
               "host, or use NFS",
               path);
}

static gboolean mark(Work *work, GError **error)
{
    struct stat file;
    CliPoolFile made = cli_pool_file_create(work->marker, &file, error);
    work->created = made == CLI_POOL_FILE_CREATED;
    return made != CLI_POOL_FILE_FAILED;
}

static gboolean remove_own(const char *path, GError **error)
{
    return io_user_unlink(path) == 0 || errno == ENOENT ||
           REFUSE(error, "cannot remove %s: %s; remove it on the file server", path, g_strerror(errno));
}

static gboolean unmark(Work *work, GError **error)
{
    return remove_own(work->marker, error);
}

/* An NFS client remembers for a minute that a name does not exist, unless the directory is opened in between. If that
 * fails, so does the lookup that follows. */
static void revalidate(const char *directory)
{
    int fd = io_user_open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0)
        close(fd);
}

static gboolean verify(Work *work, GError **error)
{
    const HaPoolSpec *pool = work->pool;
    struct stat file;
    revalidate(pool->path);
    if (io_user_stat(work->marker, &file) == 0)
        return TRUE;
    if (errno != ENOENT)
        return REFUSE(error, "cannot read %s: %s; check the file server", pool->path, g_strerror(errno));
    if (!io_mount_is_shared(pool->path))
        return REFUSE(error, "the storage of pool %s is not mounted at %s; %s", pool->name, pool->path,
            pool->kind == HA_POOL_KIND_DIR ? "mount it" : "run 'hactl status' to see why");
    g_autofree char *typed = ha_typed_path(work->marker);
    return REFUSE(error,
        "%s does not lead to the storage of pool %s, because the marker file %s is missing; mount the right storage, "
        "or, if "
        "only the file was deleted, run the pool's 'hactl pool add' command again",
        pool->path, pool->name, typed);
}

static gboolean test(Work *work, GError **error)
{
    const char *path = work->pool->path;
    IoUser user;
    const IoUser *qemu = find_qemu(&user);
    struct stat file;
    revalidate(path);
    int failure = stat(work->marker, &file) == 0 ? 0 : errno;
    if (failure == ENOENT)
        return REFUSE(error,
            "%s is not the same storage as on the other hosts: a file that was just created there is missing on this "
            "host; "
            "make sure that every host gets the same file system from the same server",
            path);
    if (failure == EACCES)
        return REFUSE(error,
            "root cannot search %s, so libvirt would refuse to migrate VMs; on the file server, run 'chmod 755 "
            "DIRECTORY' for "
            "the exported directory",
            path);
    if (!can_open(qemu, work->marker))
        return qemu && errno == EACCES && file.st_uid != qemu->uid
                   ? REFUSE(error,
                         "QEMU's user %s (uid %u) cannot open a file in %s that another host made for it, and that "
                         "belongs to "
                         "uid %u; give that user the same uid on all hosts",
                         qemu->name, (guint)qemu->uid, path, (guint)file.st_uid)
                   : refuse_access(qemu, work->marker, errno, error);
    g_autofree char *own = g_strdup_printf("%s/.hactl-test-%08x", path, g_random_int());
    CliPoolFile made = cli_pool_file_create(own, &file, error);
    return made == CLI_POOL_FILE_CREATED ? remove_own(own, error) : made == CLI_POOL_FILE_EXISTS;
}

gboolean cli_pool_file_inspect(const HaPoolSpec *pool, GError **error)
{
    return within_time(inspect, pool, NULL, error);
}

gboolean cli_pool_file_mark(const HaPoolSpec *pool, gboolean *ret_created, GError **error)
{
    return within_time(mark, pool, ret_created, error);
}

gboolean cli_pool_file_unmark(const HaPoolSpec *pool, GError **error)
{
    return within_time(unmark, pool, NULL, error);
}

gboolean cli_pool_file_verify(const HaPoolSpec *pool, GError **error)
{
    return !pool->id || within_time(verify, pool, NULL, error);
}

gboolean cli_pool_file_test(const HaPoolSpec *pool, GError **error)
{
    return within_time(test, pool, NULL, error);
}
