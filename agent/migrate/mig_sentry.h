/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_sentry - migration watchdog on the source: freeze the VM the moment that libvirt on the target dies.
 *
 * libvirt on the source notices that too, and resumes the VM some milliseconds later, although it may be running on the
 * target by then. The watchdog has its own connection to the target's libvirt. When that breaks, it first stops the
 * VM's process, and then checks the state. A VM whose memory was still being transferred continues at once; one that
 * had paused for the switchover stays frozen for mig_settle. If the watchdog is too late, mig_settle freezes the VM a
 * little later.
 */
#pragma once

#include <glib.h>

typedef struct MigSentry MigSentry;

typedef struct {
    const char *vm;
    const char *uuid; /* nullable */
    const char *local_uri;
    const char *target_uri;
    const char *qemu_dir; /* NULL: MIG_QEMU_DIR */
} MigSentryPost;

/** mig_sentry_prepare - once, before the process opens its first connection to libvirt. */
void mig_sentry_prepare(void);

/** mig_sentry_new - begin; returns at once. @post: copied. */
MigSentry *mig_sentry_new(const MigSentryPost *post);

/** mig_sentry_held - Returns: borrowed, atomic; non-zero: the VM is held. */
const gint *mig_sentry_held(const MigSentry *sentry);

/** mig_sentry_dismiss - nothing more is held: once the guest runs on the target, its other half has to serve it. */
void mig_sentry_dismiss(MigSentry *sentry);

/** mig_sentry_free - the VM stays as it is: held, or not. Waits while that is being judged. @sentry: nullable. */
void mig_sentry_free(MigSentry *sentry);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(MigSentry, mig_sentry_free)
