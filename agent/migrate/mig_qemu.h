/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_qemu - signal a VM's QEMU process directly, for cases in which libvirt is too slow or would let QEMU flush its
 * data.
 *
 * SIGSTOP stops a guest's writes at once, whatever its state in libvirt. libvirt's suspend would first flush the image
 * format's cached data, and its destroy begins with SIGTERM, on which QEMU does the same. libvirt cannot query a
 * stopped process, and blocks on it.
 */
#pragma once

#include <glib.h>
#include <sys/types.h>

#define MIG_QEMU_DIR "/run/libvirt/qemu" /* libvirt's, with a file NAME.pid for each domain that runs */

typedef struct {
    int fd; /* a pidfd, so that a pid used again is not hit; -1: none */
    pid_t pid;
} MigQemu;

/**
 * mig_qemu_open - hold on to the process.
 * @dir: NULL: MIG_QEMU_DIR.
 * @uuid: nullable; must stand in its command line.
 * Returns: whether there is one. To be cleared in any case.
 */
gboolean mig_qemu_open(MigQemu *qemu, const char *dir, const char *vm, const char *uuid);
void mig_qemu_clear(MigQemu *qemu);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(MigQemu, mig_qemu_clear)

/** mig_qemu_send - FALSE when it has ended. */
gboolean mig_qemu_send(const MigQemu *qemu, int signal_number);

/** mig_qemu_is_stopped - by a signal, that is. */
gboolean mig_qemu_is_stopped(const MigQemu *qemu);

/** mig_qemu_await_end - Returns: has it ended by then? */
gboolean mig_qemu_await_end(const MigQemu *qemu, gint timeout_ms);
