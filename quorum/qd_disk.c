/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum/qd_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

G_DEFINE_QUARK(qd - error - quark, qd_error)

struct QdDisk {
    char *path;
    int fd;
    guint8 *all;  /* QD_DISK_BYTES, aligned: direct I/O wants it so */
    guint8 *slot; /* QD_BLOCK_BYTES, aligned */
};

static gboolean refuse(GError **error, const char *path, const char *what, const char *remedy)
{
    g_set_error(error, QD_ERROR, QD_ERROR_DISK, "%s %s: %s; %s", what, path, g_strerror(errno), remedy);
    return FALSE;
}

static guint8 *aligned(gsize bytes)
{
    void *memory = NULL;
    g_assert(posix_memalign(&memory, QD_BLOCK_BYTES, bytes) == 0);
    memset(memory, 0, bytes);
    return memory;
}

void qd_disk_free(QdDisk *disk)
{
    if (!disk)
        return;
    close(disk->fd);
    free(disk->all);
    free(disk->slot);
    g_free(disk->path);
    g_free(disk);
}

const char *qd_disk_path(const QdDisk *disk)
{
    return disk->path;
}

static gboolean check_size(int fd, const char *path, GError **error)
{
    off_t bytes = lseek(fd, 0, SEEK_END);
    if (bytes < 0)
        return refuse(error, path, "cannot determine the size of", "specify a block device or a file");
    if ((gsize)bytes >= QD_DISK_BYTES)
        return TRUE;
    g_set_error(error, QD_ERROR, QD_ERROR_CONTENT,
        "%s has %" G_GINT64_FORMAT " bytes, but a quorum disk needs %" G_GSIZE_FORMAT "; use a disk of at least 1 MiB",
        path, (gint64)bytes, QD_DISK_BYTES);
    return FALSE;
}

QdDisk *qd_disk_open(const char *path, gboolean writable, GError **error)
{
    int fd = open(path, (writable ? O_RDWR : O_RDONLY) | O_DIRECT | O_DSYNC | O_CLOEXEC);
    if (fd < 0) {
        refuse(error, path, "cannot open",
            errno == EINVAL ? "use a LUN or NFS, because a file system without direct I/O cannot be shared"
                            : "check that the storage is connected and that the path is the same on every host");
        return NULL;
    }
    if (!check_size(fd, path, error)) {
        close(fd);
        return NULL;
    }
    QdDisk *disk = g_new0(QdDisk, 1);
    disk->path = g_strdup(path);
    disk->fd = fd;
    disk->all = aligned(QD_DISK_BYTES);
    disk->slot = aligned(QD_BLOCK_BYTES);
    return disk;
}

/* ---- blocks ---- */

static gboolean read_at(QdDisk *disk, guint8 *buffer, gsize bytes, gsize at, GError **error)
{
    ssize_t done = pread(disk->fd, buffer, bytes, (off_t)at);
    if (done == (ssize_t)bytes)
        return TRUE;
    if (done >= 0)
        errno = EIO;
    return refuse(error, disk->path, "cannot read", "is the storage connected?");
}

static gboolean write_at(QdDisk *disk, const guint8 *buffer, gsize bytes, gsize at, GError **error)
{
    ssize_t done = pwrite(disk->fd, buffer, bytes, (off_t)at);
    if (done == (ssize_t)bytes)
        return TRUE;
    if (done >= 0)
        errno = EIO;
    return refuse(error, disk->path, "cannot write to", "is the storage connected, and writable from this host?");
}

static QdSight sight_of(const guint8 *block)
{
    QdSight sight = {.digest = qd_block_digest(block)};
    sight.block = qd_slot_decode(block, &sight.slot);
    return sight;
}

static gboolean check_label(const QdDisk *disk, const guint8 *block, QdLabel *ret_label, GError **error)
{
    const char *what = NULL;
    switch (qd_label_decode(block, ret_label)) {
    case QD_BLOCK_OK:
        return TRUE;
    case QD_BLOCK_EMPTY:
        what = "is empty; run 'hactl quorum disk init' to make it a quorum disk";
        break;
    case QD_BLOCK_NOISE:
        what = "contains data that is not a quorum disk (wrong device, or overwritten); to use it anyway and destroy "
               "its contents, run 'hactl quorum disk init --force'";
        break;
    case QD_BLOCK_LAYOUT:
        what = "was initialized by a newer version of hactl; upgrade hactl on this host";
        break;
    }
    g_set_error(error, QD_ERROR, QD_ERROR_CONTENT, "%s %s", disk->path, what);
    return FALSE;
}

gboolean qd_disk_read_label(QdDisk *disk, QdLabel *ret_label, GError **error)
{
    return read_at(disk, disk->all, QD_BLOCK_BYTES, 0, error) && check_label(disk, disk->all, ret_label, error);
}

gboolean qd_disk_is_empty(QdDisk *disk, GError **error)
{
    return read_at(disk, disk->all, QD_DISK_BYTES, 0, error) && disk->all[0] == 0 &&
           memcmp(disk->all, disk->all + 1, QD_DISK_BYTES - 1) == 0;
}

gboolean qd_disk_read(QdDisk *disk, guint64 generation, QdSight *ret_slots, GError **error)
{
    QdLabel label;
    if (!read_at(disk, disk->all, QD_DISK_BYTES, 0, error) || !check_label(disk, disk->all, &label, error))
        return FALSE;
    if (generation != 0 && label.generation != generation) {
        g_set_error(
            error, QD_ERROR, QD_ERROR_CONTENT, "%s has been reinitialized for cluster '%s'", disk->path, label.cluster);
        return FALSE;
    }
    for (guint i = 0; i < QD_NODES_MAX; i++)
        ret_slots[i] = sight_of(disk->all + (gsize)QD_BLOCK_BYTES * (i + 1));
    return TRUE;
}

gboolean qd_disk_write_slot(QdDisk *disk, const QdSlot *slot, GError **error)
{
    qd_slot_encode(slot, disk->slot);
    return write_at(disk, disk->slot, QD_BLOCK_BYTES, (gsize)QD_BLOCK_BYTES * slot->node_id, error);
}

gboolean qd_disk_round(QdDisk *disk, const QdSlot *slot, QdView *ret_view, GError **error)
{
    if (!read_at(disk, disk->slot, QD_BLOCK_BYTES, (gsize)QD_BLOCK_BYTES * slot->node_id, error))
        return FALSE;
    ret_view->before = sight_of(disk->slot);
    return qd_disk_write_slot(disk, slot, error) && qd_disk_read(disk, slot->generation, ret_view->nodes, error);
}

gboolean qd_disk_format(QdDisk *disk, const QdLabel *label, GError **error)
{
    /* The label comes last: a disk without one is nobody's. */
    memset(disk->all, 0, QD_DISK_BYTES);
    if (!write_at(disk, disk->all, QD_DISK_BYTES, 0, error))
        return FALSE;
    qd_label_encode(label, disk->slot);
    return write_at(disk, disk->slot, QD_BLOCK_BYTES, 0, error);
}
