/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_stale_work.h"

#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <unistd.h>

#define BLOCK_BYTES 4096
#define FOLIO_MAX_BYTES (4 << 20)

/* O_DIRECT cannot be set on a borrowed descriptor, so the cached copy is dropped instead. Returns: errno. */
static int read_from_server(int fd)
{
    alignas(BLOCK_BYTES) static char block[BLOCK_BYTES];

    posix_fadvise(fd, 0, FOLIO_MAX_BYTES, POSIX_FADV_DONTNEED);
    return pread(fd, block, sizeof block, 0) < 0 ? errno : 0;
}

static bool fails(int fd)
{
    int error = read_from_server(fd);

    return error == EIO || error == EBADF || error == EBADFD;
}

/* Through /proc it is the same file, even if its name has been given to another. */
static bool works_when_reopened(int held)
{
    char path[sizeof "/proc/self/fd/2147483647"];

    snprintf(path, sizeof path, "/proc/self/fd/%d", held);
    int fd = io_user_open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    bool works = read_from_server(fd) == 0;
    close(fd);
    return works;
}

void io_stale_work(gconstpointer input, gpointer ret_stale)
{
    const IoStaleWork *work = input;
    int pidfd = pidfd_open(work->pid, 0), held = pidfd < 0 ? -1 : pidfd_getfd(pidfd, work->fd, 0);
    struct stat file;

    /* The second failure rules out storage that has come back between the two reads. */
    *(gboolean *)ret_stale = held >= 0 && fstat(held, &file) == 0 && S_ISREG(file.st_mode) && fails(held) &&
                             works_when_reopened(held) && fails(held);
    if (held >= 0)
        close(held);
    if (pidfd >= 0)
        close(pidfd);
}
