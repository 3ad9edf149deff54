/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_qemu - a VM's own process, for the moments in which libvirt is too slow or too kind.
 *
 * SIGSTOP keeps a guest from writing at once, in whatever state libvirt has it. libvirt's suspend would first write out
 * what the image's format has in memory, and its destroy begins with a SIGTERM, at which QEMU does the same. libvirt
 * can ask a stopped process nothing, and waits for it.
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
