/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_file.h"

#include "agent/base/io_qcow2.h"
#include "agent/definition/io_definition_owner.h"
#include "agent/image/io_lineage.h"
#include "agent/mount/io_mount.h"
#include "agent/base/io_user.h"
#include "agent/migrate/mig_moved.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define NAMES_MAX 100u

static gboolean fail(const char *what, const char *path, GError **error)
{
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s %s: %s", what, path, g_strerror(errno));
    return FALSE;
}

static char *mark_of(const char *path)
{
    g_autofree char *dir = g_path_get_dirname(path), *name = g_path_get_basename(path);

    return g_strdup_printf("%s/.%s.hactl-copy", dir, name);
}

static gboolean sync_dir_of(const char *path, GError **error)
{
    g_autofree char *dir = g_path_get_dirname(path);
    int fd = io_user_open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    gboolean ok = fd >= 0 && fsync(fd) == 0;

    if (!ok)
        fail("cannot sync the directory", dir, error);
    if (fd >= 0)
        close(fd);
    return ok;
}

/* The mark first: a file without one is nobody's to remove. */
static int make_one(const char *path, const char *id, GError **error)
{
    g_autofree char *mark = mark_of(path);

    if (!g_file_set_contents_full(
            mark, id, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error))
        return -1;
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) {
        fail("cannot create", path, error);
        g_unlink(mark);
    }
    return fd;
}

static char *path_for(const char *dir, const char *name, guint number)
{
    const char *dot = strrchr(name, '.');
    gsize stem = dot && dot > name ? (gsize)(dot - name) : strlen(name);

    if (number == 1)
        return g_build_filename(dir, name, NULL);
    return g_strdup_printf("%s/%.*s-%u%s", dir, (int)stem, name, number, name + stem);
}

void dk_file_drop_cache(const char *address)
{
    int fd = g_path_is_absolute(address) ? io_user_open(address, O_RDONLY | O_NONBLOCK | O_CLOEXEC) : -1;

    if (fd < 0)
        return; /* qemu-img will say why */
    io_qcow2_refresh(fd);
    posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    close(fd);
}

void dk_file_drop_chain_cache(const char *address, const char *format)
{
    g_autoptr(IoLineage) lineage = io_lineage_read("");
    const HaImage *image = g_path_is_absolute(address) ? io_lineage_file(lineage, address, format) : NULL;

    for (guint depth = 0; image && depth < HA_LINEAGE_DEPTH_MAX; depth++, image = image->below)
        dk_file_drop_cache(image->path);
}

static char *parent_of(const char *path)
{
    g_autofree char *whole = g_canonicalize_filename(path, NULL);

    return g_path_get_dirname(whole);
}

/* A backing file counts by its path: under a second mount of the same directory, it keeps that mount in use. */
gboolean dk_file_chain_is_in(const char *path, const char *format, const char *dir)
{
    g_autoptr(IoLineage) lineage = io_lineage_read("");
    g_autofree char *parent = parent_of(path);
    struct stat own, wanted;

    if (io_user_stat(parent, &own) != 0 || io_user_stat(dir, &wanted) != 0 || own.st_ino != wanted.st_ino ||
        own.st_dev != wanted.st_dev)
        return FALSE;
    const HaImage *image = io_lineage_file(lineage, path, format)->below;
    for (guint depth = 0; image && depth < HA_LINEAGE_DEPTH_MAX; depth++, image = image->below) {
        g_autofree char *other = parent_of(image->path);
        if (!g_str_equal(other, parent))
            return FALSE;
    }
    return TRUE;
}

gboolean dk_file_is_shared(const char *address)
{
    struct stat file;

    return g_path_is_absolute(address) &&
           (io_mount_is_shared(address) || (io_user_stat(address, &file) == 0 && S_ISBLK(file.st_mode)));
}

static gboolean exists(const char *path)
{
    struct stat file;

    return io_user_stat(path, &file) == 0;
}

static gboolean find_qemu(IoUser *ret_user)
{
    return geteuid() == 0 && io_user_qemu(ret_user);
}

/* GLib has no code for an exceeded quota. @why: nullable. */
static gboolean is_full(const GError *why)
{
    return why &&
           (g_str_has_suffix(why->message, g_strerror(ENOSPC)) || g_str_has_suffix(why->message, g_strerror(EDQUOT)));
}

/* As QEMU's user where that may: with root_squash, root's files would belong to nobody. */
static int make_as(const IoUser *qemu, const char *path, const char *id, GError **error)
{
    g_autoptr(GError) why = NULL;
    IoUser before;
    int fd = -1;

    if (qemu && io_user_enter(qemu, &before) == 0) {
        fd = make_one(path, id, &why);
        io_user_leave(&before);
    }
    if (fd < 0 && !is_full(why)) {
        g_clear_error(&why);
        fd = make_one(path, id, &why);
    }
    if (fd >= 0)
        return fd;
    if (is_full(why)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
            "not enough free space to create %s; free up space on that storage first", path);
        return -1;
    }
    g_propagate_error(error, g_steal_pointer(&why));
    if (qemu)
        g_prefix_error(error,
            "neither QEMU's user %s nor root can create the copy; if the export has root_squash, make "
            "the directory writable for %s: ",
            qemu->name, qemu->name);
    return fd;
}

static gboolean can_open(const IoUser *user, const char *path)
{
    IoUser before;

    if (io_user_enter(user, &before) != 0)
        return FALSE;
    int fd = open(path, O_RDWR | O_CLOEXEC);
    io_user_leave(&before);
    return fd >= 0 && close(fd) == 0;
}

/* Where libvirt changes no owners, the admin's choice for the source holds. Some file systems let nobody change an
 * owner: then it is enough that QEMU can use the file. */
static gboolean set_owner(int fd, const char *path, const IoUser *qemu, const char *like, GError **error)
{
    struct stat wanted = {0}, now;
    gboolean copied = like && io_user_stat(like, &wanted) == 0 &&
                      (!qemu || (wanted.st_uid != 0 && !io_definition_owner_is_dynamic()));

    if (!copied && !qemu)
        return TRUE;
    uid_t uid = copied ? wanted.st_uid : qemu->uid;
    gid_t gid = copied ? wanted.st_gid : qemu->gid;
    if ((fstat(fd, &now) == 0 && now.st_uid == uid && now.st_gid == gid) || fchown(fd, uid, gid) == 0)
        return TRUE;
    int failure = errno;
    if (qemu && can_open(qemu, path))
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "the owner of %s cannot be changed to %u:%u, so QEMU could not open it: %s; if the export has root_squash, "
        "make "
        "the directory writable for QEMU's user",
        path, (guint)uid, (guint)gid, g_strerror(failure));
    return FALSE;
}

typedef struct {
    int fd;
    mode_t mode;
} Mode;

static int change_mode(void *data)
{
    const Mode *wanted = data;

    return fchmod(wanted->fd, wanted->mode);
}

/* A backup user may read the image through its group. Where the file system has no modes, the copy is usable as it is.
 */
static void copy_mode(int fd, const char *path, const char *like)
{
    struct stat source;

    if (like && io_user_stat(like, &source) == 0 &&
        io_user_retry(change_mode, &(Mode){fd, (source.st_mode & 0066) | 0600}) != 0)
        g_printerr("%s keeps the mode 0600: %s\n", path, g_strerror(errno));
}

char *dk_file_make(const char *dir, const char *name, const char *id, const char *like, GError **error)
{
    IoUser user;
    const IoUser *qemu = find_qemu(&user) ? &user : NULL;

    for (guint number = 1; number <= NAMES_MAX; number++) {
        g_autofree char *path = path_for(dir, name, number), *mark = mark_of(path);
        if (exists(path) || exists(mark))
            continue;
        int fd = make_as(qemu, path, id, error);
        if (fd < 0)
            return NULL;
        gboolean usable = set_owner(fd, path, qemu, like, error);
        if (usable)
            copy_mode(fd, path, like);
        close(fd);
        if (usable)
            return g_steal_pointer(&path);
        if (io_user_unlink(path) != 0 || io_user_unlink(mark) != 0)
            g_prefix_error(error, "the empty file %s is left behind: ", path);
        return NULL;
    }
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
        "%s already has %u files named like %s; remove those that are not needed", dir, NAMES_MAX, name);
    return NULL;
}

typedef struct {
    const char *path;
    struct statvfs room;
} Room;

static int ask_room(void *data)
{
    Room *asked = data;

    return statvfs(asked->path, &asked->room);
}

gboolean dk_file_room(const char *path, guint64 *ret_free_bytes, guint64 *ret_total_bytes)
{
    Room asked = {.path = path};

    if (io_user_retry(ask_room, &asked) != 0)
        return FALSE;
    *ret_free_bytes = (guint64)asked.room.f_bavail * asked.room.f_frsize;
    *ret_total_bytes = (guint64)asked.room.f_blocks * asked.room.f_frsize;
    return TRUE;
}

gboolean dk_file_is_squashed(const char *path)
{
    struct stat file;

    if (stat(path, &file) != 0)
        return errno == EACCES;
    if (!S_ISREG(file.st_mode))
        return FALSE;
    int fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0 && errno == EROFS)
        fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return errno == EACCES;
    close(fd);
    return FALSE;
}

gboolean dk_file_share_source(const DkCopy *copy, GError **error)
{
    IoUser qemu;

    if (!copy->from_path || !copy->to_path || !dk_file_is_squashed(copy->to_path) || !find_qemu(&qemu) ||
        can_open(&qemu, copy->from_path) || !io_mount_is_shared(copy->from_path))
        return TRUE;
    return chown(copy->from_path, qemu.uid, qemu.gid) == 0 ||
           fail("QEMU's user, the only user that can write the copy, cannot be made the owner of", copy->from_path,
               error);
}

static gboolean is_marked(const DkCopy *copy, const char *mark)
{
    char id[128];
    int fd = io_user_open(mark, O_RDONLY | O_CLOEXEC);
    ssize_t len = fd < 0 ? -1 : read(fd, id, sizeof id);

    if (fd >= 0)
        close(fd);
    return len == (ssize_t)strlen(copy->id) && memcmp(id, copy->id, (size_t)len) == 0;
}

gboolean dk_file_drop(const DkCopy *copy, GError **error)
{
    g_autofree char *mark = copy->made ? mark_of(copy->to_path) : NULL;

    if (mark == NULL || !is_marked(copy, mark))
        return TRUE;
    if (io_user_unlink(copy->to_path) != 0 && errno != ENOENT)
        return fail("cannot remove", copy->to_path, error);
    return io_user_unlink(mark) == 0 || errno == ENOENT || fail("cannot remove", mark, error);
}

gboolean dk_file_keep(const DkCopy *copy, GError **error)
{
    g_autofree char *mark = copy->made ? mark_of(copy->to_path) : NULL;

    if (mark == NULL || !is_marked(copy, mark))
        return TRUE;
    return (io_user_unlink(mark) == 0 || fail("cannot remove", mark, error)) && sync_dir_of(mark, error);
}

/* Whoever takes an old copy up may find another VM's disk under that name. */
static gboolean is_source(const DkCopy *copy)
{
    struct stat there;

    return io_user_stat(copy->from_path, &there) == 0 && there.st_ino == copy->from_inode;
}

gboolean dk_file_give_up(const DkCopy *copy, gint64 now_s, char **ret_where, GError **error)
{
    g_autofree char *name = copy->from_path ? mig_moved_name(copy->from_path, now_s) : NULL;

    *ret_where = NULL;
    if (name == NULL || !is_source(copy))
        return TRUE;
    switch (copy->source) {
    case DK_SOURCE_KEEP:
    case DK_SOURCES:
        *ret_where = g_strdup(copy->from_path);
        return TRUE;
    case DK_SOURCE_REMOVE:
        return io_user_unlink(copy->from_path) == 0 || fail("cannot remove", copy->from_path, error);
    case DK_SOURCE_RENAME:
        errno = EEXIST; /* a second later the name is another one */
        if (exists(name) || io_user_rename(copy->from_path, name) != 0)
            return fail("cannot rename", copy->from_path, error);
        *ret_where = g_steal_pointer(&name);
        return TRUE;
    }
    g_assert_not_reached();
}
