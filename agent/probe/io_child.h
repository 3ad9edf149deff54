/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_child - run system calls on storage in a child process, which may hang forever without harm.
 *
 * A dead NFS server, a FUSE file system whose server hangs, or a LUN without a path blocks every caller in the kernel,
 * and no signal interrupts that. A thread that is stuck there prevents its whole process from exiting. So the calls run
 * in a child that holds none of its parent's files, locks or memory.
 *
 * A child that has answered is reused for the next request from any caller, because starting a process every second
 * costs more than all the rest of a heartbeat. A child that hangs is abandoned, and another is started. Children exit
 * when their parent does.
 */
#ifndef IO_CHILD_H
#define IO_CHILD_H

#include "agent/probe/io_child_work.h"

#define IO_CHILD_PROGRAM "/usr/lib/hactl/hactl-storage"
#define IO_CHILD_PROGRAM_ENV "HACTL_STORAGE_PROGRAM" /* another one, for tests */

/* An overloaded host is no fault of the storage: up to so much time on a CPU, or waiting for one, extends a timeout. */
#define IO_CHILD_CPU_MAX_MS 10000

/* On the default main context, never inside io_child_begin. Either done, or overdue and then (perhaps never) returned;
 * after done or returned the IoChild is not the caller's any more. With io_child_allow_late, done may follow overdue.
 */
typedef struct {
    void (*done)(gconstpointer result, gpointer data); /* borrowed; NULL: the child died of something else */
    void (*overdue)(gpointer data);
    void (*returned)(gpointer data);
} IoChildHandler;

typedef struct IoChild IoChild;

/**
 * io_child_begin - @input: borrowed for the time of this call. @input_bytes, @result_bytes: the work's. @timeout_ms:
 * above 0. @handler: borrowed, static.
 * Returns: borrowed; NULL and @error when the system gives no process.
 */
IoChild *io_child_begin(IoChildWork work, gconstpointer input, gsize input_bytes, gsize result_bytes, guint timeout_ms,
    const IoChildHandler *handler, gpointer data, GError **error);

/** io_child_allow_late - an overdue child may answer for @late_ms more before it is killed. Call it after the begin. */
void io_child_allow_late(IoChild *child, guint late_ms);

/** io_child_drop - no callback any more; the work is done, or hangs on. @child: nullable. */
void io_child_drop(IoChild *child);

/** io_child_await - begin, and run the default main context until the answer is there. @until_us: monotonic.
 * Returns: 0 and @ret_result; else ETIMEDOUT, EAGAIN (no process) or EIO (the child has died). */
int io_child_await(
    IoChildWork work, gconstpointer input, gsize input_bytes, gpointer ret_result, gsize result_bytes, gint64 until_us);

#endif
