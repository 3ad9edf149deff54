/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_owner_work.h"

#include "agent/base/io_qcow2.h"
#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

/* With O_DIRECT an NFS 4.1 client asks for no delegation. Returns: a descriptor, or -1 with errno. */
static int open_as(const IoUser *user, const char *path, int access)
{
    IoUser before;
    int failure = io_user_enter(user, &before);

    if (failure) {
        errno = failure;
        return -1;
    }
    int fd = open(path, access | O_DIRECT | O_CLOEXEC);
    if (fd < 0 && errno == EINVAL)
        fd = open(path, access | O_CLOEXEC);
    io_user_leave(&before);
    return fd;
}

static gboolean has_data_file(int fd)
{
    IoQcow2 header;

    return io_qcow2_read(fd, &header) && header.has_data_file;
}

/* Returns: errno. */
static int give(const IoLockWork *work, IoOwnerFound *found)
{
    struct stat file;
    IoUser qemu;

    if (!io_user_qemu(&qemu))
        return ESRCH;
    if (io_user_stat(work->path, &file) < 0)
        return errno;
    if (!S_ISREG(file.st_mode))
        return ENOTSUP;
    if ((file.st_uid != qemu.uid || file.st_gid != qemu.gid) && chown(work->path, qemu.uid, qemu.gid) < 0)
        found->chown_error = errno;
    int fd = open_as(&qemu, work->path, work->use == IO_LOCK_READS ? O_RDONLY : O_RDWR);
    if (fd < 0)
        return errno;
    found->has_data_file = work->find_backing && has_data_file(fd);
    close(fd);
    return 0;
}

void io_owner_work(gconstpointer input, gpointer ret_found)
{
    const IoLockWork *work = input;
    IoOwnerFound *found = ret_found;

    found->error = give(work, found);
    if (!found->error && work->find_backing)
        io_lock_work(work, &found->header);
}
