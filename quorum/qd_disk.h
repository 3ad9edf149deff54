/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_disk - read and write a quorum disk, bypassing all caches of this host. Every call blocks for as long as the disk
 * does.
 */
#ifndef QD_DISK_H
#define QD_DISK_H

#include "quorum/rule/qd_rule.h"

#define QD_ERROR qd_error_quark()
GQuark qd_error_quark(void);

typedef enum {
    QD_ERROR_DISK,    /* it does not do what it is told */
    QD_ERROR_CONTENT, /* it is no quorum disk, or another cluster's */
    QD_ERROR_CONF,    /* corosync.conf does not fit to it */
    QD_ERROR_AWAY,    /* corosync does not answer */
} QdError;

typedef struct QdDisk QdDisk;

/** qd_disk_open - a block device, or a file on a file system that all hosts share. Refuses what is smaller than
 * QD_DISK_BYTES, or has no direct I/O. */
QdDisk *qd_disk_open(const char *path, gboolean writable, GError **error);
void qd_disk_free(QdDisk *disk);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(QdDisk, qd_disk_free)

const char *qd_disk_path(const QdDisk *disk);

/** qd_disk_read_label - Returns: FALSE with QD_ERROR_CONTENT for anything but a label of a layout that is known. */
gboolean qd_disk_read_label(QdDisk *disk, QdLabel *ret_label, GError **error);

/** qd_disk_is_empty - are there zeros wherever hactl would write? FALSE with @error when it can't be read. */
gboolean qd_disk_is_empty(QdDisk *disk, GError **error);

/** qd_disk_read - the label and all slots, at once. @generation: another label is an error; 0: any will do. */
gboolean qd_disk_read(QdDisk *disk, guint64 generation, QdSight *ret_slots, GError **error);

/** qd_disk_round - a node's slot is looked at and written, then all are read. */
gboolean qd_disk_round(QdDisk *disk, const QdSlot *slot, QdView *ret_view, GError **error);

gboolean qd_disk_write_slot(QdDisk *disk, const QdSlot *slot, GError **error);

/** qd_disk_format - write the label, and zeros into every slot. */
gboolean qd_disk_format(QdDisk *disk, const QdLabel *label, GError **error);

#endif
