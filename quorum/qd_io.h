/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qd_io - the thread that does the quorum disk's I/O, one round at a time, so that a hanging disk blocks only this
 * thread.
 */
#ifndef QD_IO_H
#define QD_IO_H

#include "quorum/qd_disk.h"

typedef struct QdIo QdIo;

/** qd_io_new - @disk: borrowed, the thread's alone from now on. There is no end: the process ends with it. */
QdIo *qd_io_new(QdDisk *disk);

/** qd_io_fd - becomes readable when a round is over. */
int qd_io_fd(const QdIo *io);

/** qd_io_begin - @slot: copied. No other round may be under way. */
void qd_io_begin(QdIo *io, const QdSlot *slot);

/** qd_io_busy - is a round under way, or over and not yet taken? */
gboolean qd_io_busy(const QdIo *io);

typedef enum {
    QD_IO_BUSY,
    QD_IO_DONE,
    QD_IO_FAILED,
} QdIoEnd;

/** qd_io_end - take the round's result. @ret_view: set on QD_IO_DONE, @error on QD_IO_FAILED. */
QdIoEnd qd_io_end(QdIo *io, QdView *ret_view, GError **error);

#endif
