/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_device_work.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/vfs.h>
#include <unistd.h>

#define BLOCK_BYTES 4096
#define VIRTUAL "scsi t10." /* made of a model and a serial number, which virtual disks have in common */

/* ---- names ---- */

/* Returns: the length of the first line of DIR/FILE, at most @size - 1; 0: there is none. */
static size_t read_word(const char *dir, const char *file, char *ret_text, size_t size)
{
    char path[4096];
    int fd = snprintf(path, sizeof path, "%s/%s", dir, file) < (int)sizeof path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    ssize_t n = fd < 0 ? 0 : read(fd, ret_text, size - 1);

    if (fd >= 0)
        close(fd);
    ret_text[n > 0 ? n : 0] = '\0';
    ret_text[strcspn(ret_text, "\n")] = '\0';
    return strlen(ret_text);
}

static guint64 read_number(const char *dir, const char *file)
{
    char text[32];

    return read_word(dir, file, text, sizeof text) ? strtoull(text, NULL, 10) : 0;
}

static int name_by_file(const char *dir, const char *file, const char *kind, IoLookDevice *device)
{
    size_t at = strlen(kind);

    memcpy(device->name, kind, at);
    if (read_word(dir, file, device->name + at, sizeof device->name - at))
        return 1;
    device->name[0] = '\0';
    return 0;
}

static int name_rbd(const char *dir, IoLookDevice *device)
{
    char cluster[64], pool[32], image[64];

    if (!read_word(dir, "device/cluster_fsid", cluster, sizeof cluster) ||
        !read_word(dir, "device/pool_id", pool, sizeof pool) || !read_word(dir, "device/image_id", image, sizeof image))
        return 0;
    (void)snprintf(device->name, sizeof device->name, "rbd %s/%s/%s", cluster, pool, image);
    return 1;
}

/* DRBD has its own way to see to it that a number is one disk on every host; a secondary can't even be read. */
static int name_drbd(const char *dir, IoLookDevice *device)
{
    char event[512];

    (void)read_word(dir, "uevent", event, sizeof event); /* its first line: MAJOR=147 */
    if (strcmp(event, "MAJOR=147") != 0)
        return 0;
    memcpy(device->name, "drbd", sizeof "drbd");
    return 1;
}

/* On these each host makes up numbers of its own. */
static int has_numbers(const char *path)
{
    static const unsigned long others[] = {0x65735546 /* FUSE */, 0xff534d42 /* SMB */, 0xfe534d42};
    struct statfs fs;

    if (statfs(path, &fs) < 0)
        return 1;
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (((unsigned long)fs.f_type & 0xffffffff) == others[i])
            return 0;
    return 1;
}

static void name_loop(const char *dir, int fd, IoLookDevice *device)
{
    struct loop_info64 loop;
    char file[4096];

    if (ioctl(fd, LOOP_GET_STATUS64, &loop) < 0 || !loop.lo_inode ||
        (read_word(dir, "loop/backing_file", file, sizeof file) && !has_numbers(file)))
        return;
    (void)snprintf(device->name, sizeof device->name, "loop %llu", (unsigned long long)loop.lo_inode);
}

/* Returns: 0: what is on the disk has to be looked at, too. */
static int name_disk(const char *dir, int fd, IoLookDevice *device)
{
    if (name_by_file(dir, "device/wwid", "scsi ", device))
        return strncmp(device->name, VIRTUAL, strlen(VIRTUAL)) != 0;
    if (name_by_file(dir, "dm/uuid", "dm ", device) || name_by_file(dir, "wwid", "nvme ", device) ||
        name_rbd(dir, device) || name_drbd(dir, device))
        return 1;
    name_loop(dir, fd, device);
    return 0;
}

/* ---- marks ---- */

/* Where formats write what they are called. The rest tells disks apart that have none of them. */
static const struct {
    guint64 block; /* in bytes */
    guint32 at, len;
} places[HA_DEVICE_MARKS] = {
    {0, 0, 64},            /* XFS, NTFS, FAT; boot code */
    {0, 168, 40},          /* LUKS */
    {0, 440, 72},          /* MBR: the disk's signature and its partitions */
    {0, 544, 32},          /* LVM: the physical volume */
    {0, 568, 16},          /* GPT: the disk */
    {0, 1036, 16},         /* swap */
    {0, 1128, 16},         /* ext2 to ext4 */
    {BLOCK_BYTES, 16, 16}, /* MD */
    {65536, 32, 16},       /* btrfs */
    {1 << 20, 0, 64},      /* the first partition's */
    {1 << 20, 1128, 16},
    {1 << 20, 2048, 2048},
    {8 << 20, 0, BLOCK_BYTES},
    {32 << 20, 0, BLOCK_BYTES},
    {256 << 20, 0, BLOCK_BYTES},
    {1ull << 32, 0, BLOCK_BYTES},
};

/* FNV-1a. Returns: 0 when nothing but zeros is there. */
static guint32 hash(const unsigned char *data, size_t len)
{
    guint32 sum = 2166136261u;
    int written = 0;

    for (size_t i = 0; i < len; i++) {
        sum = (sum ^ data[i]) * 16777619u;
        written |= data[i];
    }
    return !written ? 0 : sum ? sum : 1;
}

static void read_marks(int fd, guint32 *ret_marks)
{
    static unsigned char block[BLOCK_BYTES] __attribute__((aligned(BLOCK_BYTES)));
    gint64 have = -1;

    for (size_t i = 0; i < HA_DEVICE_MARKS; i++) {
        if (have != (gint64)places[i].block &&
            pread(fd, block, sizeof block, (off_t)places[i].block) != (ssize_t)sizeof block)
            continue; /* the disk ends before it */
        have = (gint64)places[i].block;
        ret_marks[i] = hash(block + places[i].at, places[i].len);
    }
}

/* ---- both ---- */

void io_device_work(const char *sysfs, guint major, guint minor, int fd, IoLookDevice *ret_device)
{
    char dir[4096];

    (void)snprintf(dir, sizeof dir, "%s/dev/block/%u:%u", sysfs, major, minor);
    ret_device->sectors = read_number(dir, "size");
    ret_device->partition = (guint32)read_number(dir, "partition");
    if (ret_device->partition)
        (void)snprintf(dir, sizeof dir, "%s/dev/block/%u:%u/..", sysfs, major, minor);
    ret_device->instance = read_number(dir, "diskseq");
    if (!name_disk(dir, fd, ret_device))
        read_marks(fd, ret_device->marks);
}
