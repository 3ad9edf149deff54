/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_beat_work.h"

#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* A block of the coarsest disks: past the caches of this host it is written and read whole. */
static char block[QD_BLOCK_BYTES] __attribute__((aligned(QD_BLOCK_BYTES)));

/* Some filesystems have no direct I/O; then O_DSYNC, and opening it anew, do as well. */
static int open_file(int dir, const char *name, int flags)
{
    int fd = openat(dir, name, flags | O_DIRECT | O_NOFOLLOW | O_CLOEXEC, 0600);
    return fd < 0 && errno == EINVAL ? openat(dir, name, flags | O_NOFOLLOW | O_CLOEXEC, 0600) : fd;
}

static int write_own(int dir, const char *name, const char *text)
{
    int fd = open_file(dir, name, O_WRONLY | O_CREAT | O_DSYNC);
    if (fd < 0)
        return errno;
    memset(block, 0, sizeof block);
    memcpy(block, text, strnlen(text, HA_BEAT_BYTES));
    ssize_t done = pwrite(fd, block, sizeof block, 0);
    int failure = done < 0 ? errno : done < (ssize_t)sizeof block ? ENOSPC : 0;
    close(fd);
    return failure;
}

static int read_block(int fd, off_t at, void *ret_bytes, size_t bytes)
{
    ssize_t done = pread(fd, block, sizeof block, at);
    if (done < 0)
        return errno;
    if (done < (ssize_t)bytes)
        return ENODATA;
    memcpy(ret_bytes, block, bytes);
    return 0;
}

static int read_other(int dir, const char *name, char *ret_text)
{
    int fd = open_file(dir, name, O_RDONLY);
    if (fd < 0)
        return errno;
    int failure = read_block(fd, 0, ret_text, HA_BEAT_BYTES);
    ret_text[HA_BEAT_BYTES - 1] = '\0';
    close(fd);
    return failure;
}

static void close_file(int fd)
{
    if (fd >= 0)
        close(fd);
}

/* Returns: errno; 0 and @ret_dir. */
static int open_dir(const char *path, int *ret_dir)
{
    int pool = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), failure = pool < 0 ? errno : 0;
    if (!failure && mkdirat(pool, IO_BEAT_DIR, 0700) < 0 && errno != EEXIST)
        failure = errno;
    if (!failure)
        *ret_dir = openat(pool, IO_BEAT_DIR, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (!failure && *ret_dir < 0)
        failure = errno;
    close_file(pool);
    return failure;
}

typedef struct {
    const IoBeatWork *work;
    IoBeatFiles *result;
} Files;

/* Fails when this host's own record can't be written. */
static int write_and_read(void *data)
{
    const IoBeatWork *work = ((Files *)data)->work;
    IoBeatFiles *result = ((Files *)data)->result;
    int dir = -1, failure = open_dir(work->path, &dir);
    for (guint i = 0; i < work->n; i++)
        result->errors[i] = failure ? failure
                            : i > 0 ? read_other(dir, work->names[i], result->texts[i])
                                    : write_own(dir, work->names[i], work->own);
    close_file(dir);
    errno = result->errors[0];
    return result->errors[0] ? -1 : 0;
}

void io_beat_work_files(gconstpointer input, gpointer ret_result)
{
    (void)io_user_retry(write_and_read, &(Files){input, ret_result}); /* the errors are in the result */
}

void io_beat_work_slots(gconstpointer input, gpointer ret_result)
{
    const IoBeatWork *work = input;
    IoBeatSlots *result = ret_result;
    int fd = open(work->path, O_RDONLY | O_DIRECT | O_CLOEXEC), failure = errno;
    for (guint i = 0; i < work->n; i++)
        result->errors[i] =
            fd < 0 ? failure
            : work->ids[i] < 1 || work->ids[i] > QD_NODES_MAX
                ? ENODATA
                : read_block(fd, (off_t)work->ids[i] * QD_BLOCK_BYTES, result->records[i], QD_RECORD_BYTES);
    close_file(fd);
}
