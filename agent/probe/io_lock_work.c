/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_lock_work.h"

#include "agent/base/io_qcow2.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* virtlockd locks the first byte. QEMU (block/file-posix.c) locks byte 100 + n for each permission that it uses, and
 * byte 200 + n for each that it denies to others; writing is n = 1. */
#define BYTE_VIRTLOCKD 0
#define BYTE_WRITES 101
#define BYTE_DENIES_WRITES 201

/* ---- locks ---- */

static gboolean is_locked(int fd, off_t byte)
{
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = byte, .l_len = 1};

    return fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

static gboolean conflicts(int fd, IoLockUse use)
{
    switch (use) {
    case IO_LOCK_WRITES:
        return is_locked(fd, BYTE_WRITES) || is_locked(fd, BYTE_DENIES_WRITES) || is_locked(fd, BYTE_VIRTLOCKD);
    case IO_LOCK_SHARES:
        return is_locked(fd, BYTE_DENIES_WRITES);
    case IO_LOCK_READS:
        return is_locked(fd, BYTE_WRITES);
    }
    return FALSE;
}

/* ---- the backing file ---- */

static void find_backing(int fd, IoLockFound *found)
{
    IoQcow2 header;

    if (!io_qcow2_read(fd, &header))
        return;
    G_STATIC_ASSERT(sizeof found->backing == sizeof header.backing);
    memcpy(found->backing, header.backing, sizeof found->backing);
    found->backing_is_qcow2 = strcmp(header.backing_format, "qcow2") == 0;
}

/* An image is opened as QEMU will open it: only an open for writing recalls another client's read delegation. */
void io_lock_work(gconstpointer input, gpointer ret_found)
{
    const IoLockWork *work = input;
    IoLockFound *found = ret_found;
    int fd = io_qcow2_open(work->path, work->use == IO_LOCK_READS ? O_RDONLY : O_RDWR);

    if (fd < 0) /* also a device node, whose locks are local to a host */
        return;
    found->locked = conflicts(fd, (IoLockUse)work->use);
    if (!found->locked)
        io_qcow2_refresh(fd);
    if (work->find_backing)
        find_backing(fd, found);
    close(fd);
}
