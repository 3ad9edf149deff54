/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_qemu - has a VM's QEMU process exited completely?
 *
 * A process that is exiting has no command line, and libvirt forgets its domain, while one of its threads may still
 * wait for a write to a disk. So the agent records the pid and start time of a running QEMU in RUN_DIR/qemu/ID, and the
 * VM counts as gone only when every thread of that process has exited. Needs GLib alone.
 */
#pragma once

#include <glib.h>
#include <sys/types.h>

/* Which VM's process, and where to look. All borrowed. */
typedef struct {
    const char *proc_dir;
    const char *run_dir; /* NULL: nothing is recorded */
    const char *vm;
    const char *uuid; /* nullable */
} RaQemu;

typedef enum {
    RA_QEMU_GONE,    /* certain: no thread is left */
    RA_QEMU_ALIVE,   /* ret_pid is set */
    RA_QEMU_EXITING, /* it has no command line any more, and some thread is left; ret_pid is set */
    RA_QEMU_UNKNOWN  /* some process could not be inspected */
} RaQemuState;

/** ra_qemu_remember - record the VM's process, if it has one. Cheap when it is recorded already. */
void ra_qemu_remember(const RaQemu *qemu);

/** ra_qemu_find - look for the process by its command line, then by the record. */
RaQemuState ra_qemu_find(const RaQemu *qemu, pid_t *ret_pid);

/**
 * ra_qemu_await - ra_qemu_find, but wait while the process is exiting.
 * @until_us: monotonic.
 *
 * Freeing hundreds of GiB can take longer than Pacemaker waits. A process that does nothing else when the time is over
 * can't write any more: its open files are flushed, and it counts as gone from then on.
 */
RaQemuState ra_qemu_await(const RaQemu *qemu, gint64 until_us, pid_t *ret_pid);

/**
 * ra_qemu_drop_unsent - have the process's TCP connections reset when it exits.
 *
 * Otherwise the kernel goes on sending what a killed QEMU had queued, and a write to a network disk arrives when the
 * network is back, perhaps after the VM has started elsewhere.
 * Returns: FALSE when this could not be arranged for a process that is alive.
 */
gboolean ra_qemu_drop_unsent(const RaQemu *qemu);
