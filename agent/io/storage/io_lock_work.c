/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_lock_work.h"

#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

/* virtlockd locks the first byte. QEMU (block/file-posix.c) locks byte 100 + n for each permission that it uses, and
 * byte 200 + n for each that it denies to others; writing is n = 1. */
#define BYTE_VIRTLOCKD 0
#define BYTE_WRITES 101
#define BYTE_DENIES_WRITES 201

/* QEMU's docs/interop/qcow2.rst. */
#define QCOW2_MAGIC "QFI\xfb"
#define QCOW2_AT_VERSION 4
#define QCOW2_AT_BACKING_OFFSET 8
#define QCOW2_AT_BACKING_BYTES 16
#define QCOW2_AT_HEADER_BYTES 100
#define QCOW2_V2_HEADER_BYTES 72
#define QCOW2_BACKING_FORMAT 0xe2792acau
#define HEADER_BYTES 8192

/* ---- opening ---- */

/* With O_DIRECT an NFS 4.1 client asks for no delegation, which would block the other hosts if this one failed. */
static int open_image(const char *path, int access)
{
    struct stat file;

    if (io_user_stat(path, &file) < 0)
        return -1;
    if (!S_ISREG(file.st_mode)) { /* the locks on a device node are local to a host */
        errno = ENOTSUP;
        return -1;
    }
    int fd = io_user_open(path, access | O_DIRECT | O_CLOEXEC);
    return fd < 0 && errno == EINVAL ? io_user_open(path, access | O_CLOEXEC) : fd;
}

/* NFS revalidates a file when it is opened, but FUSE (GlusterFS) trusts its cached size and pages for a while. A QEMU
 * that starts just after the one on another host has ended would miss its last writes, and overwrite them. */
static void forget_cache(int fd)
{
    struct statfs filesystem;
    struct statx file;

    if (fstatfs(fd, &filesystem) < 0 || filesystem.f_type != FUSE_SUPER_MAGIC)
        return;
    /* These fail only if the storage does, which the start reports. */
    (void)statx(fd, "", AT_EMPTY_PATH | AT_STATX_FORCE_SYNC, STATX_BASIC_STATS, &file);
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
}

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

static guint64 big_endian(const unsigned char *at, guint bytes)
{
    guint64 value = 0;

    for (guint i = 0; i < bytes; i++)
        value = value << 8 | at[i];
    return value;
}

/* The header extensions lie between the header and @end. */
static gboolean backing_is_qcow2(const unsigned char *header, guint64 end)
{
    gboolean v2 = big_endian(header + QCOW2_AT_VERSION, 4) == 2;
    guint64 at = v2 ? QCOW2_V2_HEADER_BYTES : big_endian(header + QCOW2_AT_HEADER_BYTES, 4);

    while (at + 8 <= end) {
        guint64 type = big_endian(header + at, 4), bytes = big_endian(header + at + 4, 4);
        if (type == 0 || at + 8 + bytes > end)
            break;
        if (type == QCOW2_BACKING_FORMAT)
            return bytes == strlen("qcow2") && memcmp(header + at + 8, "qcow2", bytes) == 0;
        at += 8 + (bytes + 7) / 8 * 8;
    }
    return FALSE;
}

static void find_backing(int fd, IoLockFound *found)
{
    static unsigned char header[HEADER_BYTES] __attribute__((aligned(4096)));
    ssize_t n = pread(fd, header, sizeof header, 0);

    if (n < QCOW2_AT_HEADER_BYTES + 4 || memcmp(header, QCOW2_MAGIC, strlen(QCOW2_MAGIC)) != 0)
        return;
    guint64 offset = big_endian(header + QCOW2_AT_BACKING_OFFSET, 8);
    guint64 bytes = big_endian(header + QCOW2_AT_BACKING_BYTES, 4);
    if (offset == 0 || offset > (guint64)n || bytes > (guint64)n - offset || bytes >= sizeof found->backing)
        return;
    memcpy(found->backing, header + offset, bytes);
    found->backing_is_qcow2 = backing_is_qcow2(header, offset);
}

/* An image is opened as QEMU will open it: only an open for writing recalls another client's read delegation. */
void io_lock_work(gconstpointer input, gpointer ret_found)
{
    const IoLockWork *work = input;
    IoLockFound *found = ret_found;
    int fd = open_image(work->path, work->use == IO_LOCK_READS ? O_RDONLY : O_RDWR);

    if (fd < 0)
        return;
    found->locked = conflicts(fd, (IoLockUse)work->use);
    if (!found->locked)
        forget_cache(fd);
    if (work->find_backing)
        find_backing(fd, found);
    close(fd);
}
