/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_qcow2.h"

#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

/* QEMU's docs/interop/qcow2.rst. */
#define MAGIC "QFI\xfb"
#define AT_VERSION 4
#define AT_BACKING_OFFSET 8
#define AT_BACKING_BYTES 16
#define AT_ENCRYPTION 32
#define AT_L1_ENTRIES 36
#define AT_L1_OFFSET 40
#define AT_INCOMPATIBLE 72
#define AT_HEADER_BYTES 100
#define V2_HEADER_BYTES 72
#define DATA_FILE 4U
#define BACKING_FORMAT 0xe2792acaU
#define L1_BYTES_MAX (32U << 20)

#define BLOCK_BYTES 8192

typedef struct {
    _Alignas(4096) unsigned char bytes[BLOCK_BYTES]; /* for O_DIRECT */
} Block;

/* With O_DIRECT an NFS 4.1 client asks for no delegation, which would block the other hosts if this one failed. */
int io_qcow2_open(const char *path, int access)
{
    struct stat file;

    if (io_user_stat(path, &file) < 0)
        return -1;
    if (!S_ISREG(file.st_mode)) {
        errno = ENOTSUP;
        return -1;
    }
    int fd = io_user_open(path, access | O_DIRECT | O_CLOEXEC);
    return fd < 0 && errno == EINVAL ? io_user_open(path, access | O_CLOEXEC) : fd;
}

void io_qcow2_refresh(int fd)
{
    struct statfs filesystem;
    struct statx file;

    if (fstatfs(fd, &filesystem) < 0 || filesystem.f_type != FUSE_SUPER_MAGIC)
        return;
    /* These fail only if the storage does, which the next read reports. */
    (void)statx(fd, "", AT_EMPTY_PATH | AT_STATX_FORCE_SYNC, STATX_BASIC_STATS, &file);
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
}

static uint64_t big_endian(const Block *block, uint64_t at, unsigned bytes)
{
    uint64_t value = 0;

    for (unsigned i = 0; i < bytes; i++)
        value = value << 8 | block->bytes[at + i];
    return value;
}

static void read_extensions(const Block *block, uint64_t at, uint64_t end, IoQcow2 *header)
{
    while (at + 8 <= end) {
        uint64_t type = big_endian(block, at, 4), bytes = big_endian(block, at + 4, 4);
        if (type == 0 || at + 8 + bytes > end)
            return;
        if (type == BACKING_FORMAT && bytes < sizeof header->backing_format)
            memcpy(header->backing_format, block->bytes + at + 8, bytes);
        at += 8 + (bytes + 7) / 8 * 8;
    }
}

bool io_qcow2_read(int fd, IoQcow2 *ret_header)
{
    Block block;
    ssize_t n = pread(fd, block.bytes, BLOCK_BYTES, 0);

    if (n < 0)
        return false;
    *ret_header = (IoQcow2){.valid = n >= AT_HEADER_BYTES + 4 && memcmp(block.bytes, MAGIC, strlen(MAGIC)) == 0};
    if (!ret_header->valid)
        return true;
    bool v3 = big_endian(&block, AT_VERSION, 4) >= 3;
    ret_header->encrypted = big_endian(&block, AT_ENCRYPTION, 4) != 0;
    ret_header->has_data_file = v3 && (big_endian(&block, AT_INCOMPATIBLE, 8) & DATA_FILE) != 0;
    ret_header->table_offset = big_endian(&block, AT_L1_OFFSET, 8);
    ret_header->table_bytes = big_endian(&block, AT_L1_ENTRIES, 4) * 8;
    uint64_t offset = big_endian(&block, AT_BACKING_OFFSET, 8), bytes = big_endian(&block, AT_BACKING_BYTES, 4);
    if (offset == 0 || offset > (uint64_t)n || bytes > (uint64_t)n - offset || bytes >= sizeof ret_header->backing)
        return true;
    memcpy(ret_header->backing, block.bytes + offset, bytes);
    read_extensions(&block, v3 ? big_endian(&block, AT_HEADER_BYTES, 4) : V2_HEADER_BYTES, offset, ret_header);
    return true;
}

/* The first write allocates an L2 table, which the L1 table then points to. */
bool io_qcow2_is_empty(int fd, const IoQcow2 *header)
{
    uint64_t at = header->table_offset, end = at + header->table_bytes;
    Block block;

    if (!header->valid || header->table_bytes > L1_BYTES_MAX || at > INT64_MAX / 2)
        return false;
    while (at < end) {
        uint64_t first = at - at % BLOCK_BYTES;
        ssize_t n = pread(fd, block.bytes, BLOCK_BYTES, (off_t)first);
        if (n <= (ssize_t)(at - first))
            return false;
        for (; at < end && at < first + (uint64_t)n; at++)
            if (block.bytes[at - first] != 0)
                return false;
    }
    return true;
}
