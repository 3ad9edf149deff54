/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_forked - detect and kill a child of libvirt's daemon that hangs before it executes QEMU.
 *
 * To contact its lock manager, libvirt calls GLib between fork() and exec(). If another thread held one of GLib's locks
 * at the fork, the child deadlocks, the daemon waits for the child, and every client waits for the daemon. The child is
 * not a VM yet: killing it makes that one start fail, and libvirt responds again.
 */
#ifndef IO_FORKED_H
#define IO_FORKED_H

#include <glib.h>
#include <sys/types.h>

/** The child of the last look, 0 for none. */
typedef struct {
    pid_t pid;
    guint64 born; /* in clock ticks since boot: tells a process from a later one of the same number */
} IoForked;

/**
 * io_forked_end - look for such a child, and end it when the last look found the same.
 * @daemons: names of the programs whose children count, NULL-terminated.
 *
 * A process with one thread that waits for a lock has nobody who could release it. Call it some seconds apart, while
 * libvirt does not answer.
 *
 * Returns: whether one was ended. What may not be looked at is left alone.
 */
gboolean io_forked_end(IoForked *last, const char *const *daemons);

#endif
