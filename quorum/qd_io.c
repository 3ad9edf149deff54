/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum/qd_io.h"

#include <sys/eventfd.h>
#include <unistd.h>

struct QdIo {
    QdDisk *disk;
    int over; /* eventfd */
    gboolean busy;
    GMutex lock;
    GCond wake;
    gboolean wanted, done; /* under the lock */
    QdSlot slot;
    QdView view;
    GError *error;
};

static gpointer run(gpointer data)
{
    QdIo *io = data;
    const guint64 one = 1;
    for (;;) {
        g_mutex_lock(&io->lock);
        while (!io->wanted)
            g_cond_wait(&io->wake, &io->lock);
        io->wanted = FALSE;
        g_mutex_unlock(&io->lock);
        /* Between begin and end slot, view and error are this thread's. */
        qd_disk_round(io->disk, &io->slot, &io->view, &io->error);
        g_mutex_lock(&io->lock);
        io->done = TRUE;
        g_mutex_unlock(&io->lock);
        g_assert(write(io->over, &one, sizeof one) == sizeof one);
    }
    return NULL;
}

QdIo *qd_io_new(QdDisk *disk)
{
    QdIo *io = g_new0(QdIo, 1);
    io->disk = disk;
    io->over = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    g_assert(io->over >= 0);
    g_mutex_init(&io->lock);
    g_cond_init(&io->wake);
    g_thread_unref(g_thread_new("disk", run, io));
    return io;
}

int qd_io_fd(const QdIo *io)
{
    return io->over;
}

gboolean qd_io_busy(const QdIo *io)
{
    return io->busy;
}

void qd_io_begin(QdIo *io, const QdSlot *slot)
{
    g_assert(!io->busy);
    io->busy = TRUE;
    io->slot = *slot;
    g_mutex_lock(&io->lock);
    io->wanted = TRUE;
    g_cond_signal(&io->wake);
    g_mutex_unlock(&io->lock);
}

QdIoEnd qd_io_end(QdIo *io, QdView *ret_view, GError **error)
{
    guint64 count;
    g_mutex_lock(&io->lock);
    gboolean done = io->done;
    io->done = FALSE;
    g_mutex_unlock(&io->lock);
    if (!done)
        return QD_IO_BUSY;
    if (read(io->over, &count, sizeof count) < 0)
        g_debug("the disk I/O thread has not signaled completion yet, so the next wakeup will be spurious");
    io->busy = FALSE;
    if (io->error) {
        g_propagate_error(error, g_steal_pointer(&io->error));
        return QD_IO_FAILED;
    }
    *ret_view = io->view;
    return QD_IO_DONE;
}
