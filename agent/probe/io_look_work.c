/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_look_work.h"

#include "agent/base/io_user.h"
#include "agent/probe/io_device_work.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#define SECTOR_BYTES 4096

static guint32 us_since(const struct timespec *begun)
{
    struct timespec now;

    clock_gettime(CLOCK_MONOTONIC, &now);
    return (guint32)((now.tv_sec - begun->tv_sec) * 1000000 + (now.tv_nsec - begun->tv_nsec) / 1000);
}

static int read_device(const char *path, const struct statx *st, IoLookDevice *ret_device)
{
    static char sector[SECTOR_BYTES] __attribute__((aligned(SECTOR_BYTES)));
    int fd = open(path, O_RDONLY | O_DIRECT | O_NONBLOCK | O_CLOEXEC);
    int failure = fd < 0 || pread(fd, sector, sizeof sector, 0) < 0 ? errno : 0;

    if (!failure)
        io_device_work("/sys", st->stx_rdev_major, st->stx_rdev_minor, fd, ret_device);
    if (fd >= 0)
        close(fd);
    return failure;
}

static int ask_filesystem(int fd, IoLookFound *found)
{
    struct statvfs fs;

    if (fstatvfs(fd, &fs) < 0)
        return errno;
    found->total_bytes = (guint64)fs.f_blocks * fs.f_frsize;
    found->free_bytes = (guint64)fs.f_bavail * fs.f_frsize;
    found->read_only = (fs.f_flag & ST_RDONLY) != 0;
    return 0;
}

/* Opening a directory mounts what is to be mounted there on demand. Who may not read it (root on an NFS server that
 * trusts no root) can ask it all the same. */
static int open_path(const char *path)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    return fd < 0 && (errno == ENOTDIR || errno == EACCES) ? open(path, O_PATH | O_CLOEXEC) : fd;
}

static int ask(int fd, const char *path, IoLookFound *found)
{
    struct statx st;

    if (statx(fd, "", AT_EMPTY_PATH | AT_STATX_FORCE_SYNC, STATX_BASIC_STATS | STATX_BTIME, &st) < 0)
        return errno;
    found->mode = st.stx_mode;
    found->inode = st.stx_ino;
    found->born_s = st.stx_mask & STATX_BTIME ? st.stx_btime.tv_sec : 0;
    return S_ISBLK(st.stx_mode) ? read_device(path, &st, &found->device) : ask_filesystem(fd, found);
}

typedef struct {
    const char *path;
    IoLookFound *found;
} Look;

static int look(void *data)
{
    const Look *self = data;
    int fd = open_path(self->path);

    self->found->error = fd < 0 ? errno : ask(fd, self->path, self->found);
    if (fd >= 0)
        close(fd);
    errno = self->found->error;
    return self->found->error ? -1 : 0;
}

void io_look_work(gconstpointer input, gpointer ret_found)
{
    const IoLookWork *work = input;
    IoLookFound *found = ret_found;
    struct timespec begun;

    clock_gettime(CLOCK_MONOTONIC, &begun);
    (void)io_user_retry(look, &(Look){work->path, found}); /* the error is in @found */
    found->took_us = us_since(&begun);
}
