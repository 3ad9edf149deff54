/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qemu_trial - run one migration under a policy, with the resource agent's limits and pace, against the model or a real
 * QEMU. */
#pragma once

#include "agent/migrate/mig_policy.h"

typedef struct {
    void (*begin)(gpointer data, gboolean throttles);
    /* Waits until @at_ms after the beginning. Returns: FALSE: it has completed, and these are its last numbers. */
    gboolean (*sample)(gpointer data, guint64 at_ms, MigSample *ret_sample);
    void (*permit)(gpointer data, guint downtime_ms);
    gboolean (*start_postcopy)(gpointer data); /* FALSE: refused */
} QemuOps;

typedef enum { QEMU_END_PRECOPY, QEMU_END_POSTCOPY, QEMU_END_ABORTED } QemuEnd;

typedef struct {
    QemuEnd end;
    guint64 took_ms, downtime_ms, sent_bytes;
    guint64 deadline_ms;
    guint syncs, passes;
} QemuOutcome;

/** qemu_trial_run - @policy: the name of a built-in one, or the text of an admin's. */
QemuOutcome qemu_trial_run(const QemuOps *ops, gpointer data, const char *policy);

/** qemu_trial_word - "post-copy"; static. */
const char *qemu_trial_word(QemuEnd end);
