/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qemu_model - a numerical model of QEMU's live migration, for guests and links that no test machine has.
 *
 * A cursor cycles through the guest's memory and sends the dirty pages. The guest writes to random pages of its hot
 * set. A sync marks the pages written since the last sync as dirty. QEMU syncs when the remaining dirty pages would fit
 * into the downtime limit, and stops the guest if they still fit then. With auto-converge it throttles the guest after
 * every second period in which more than half as much was dirtied as was sent, and QEMU 10 also syncs by a timer.
 *
 * Left out: compression, the cost of a sync and of the devices' state, and KVM's way of forgetting writes to pages that
 * have not been sent yet, which only makes passes shorter. tests/bench/qemu-model compares it with the real program.
 */
#pragma once

#include "tests/model/qemu_trial.h"

#define QEMU_MODEL_PARTS 128

typedef struct {
    double total_bytes;
    double used_bytes;          /* the rest is empty, and takes nine bytes a page */
    double hot_bytes;           /* spread evenly over what is used; > 0 */
    double written_bytes_per_s; /* in pages, without throttling; a page counts each time */
    double link_bytes_per_s;
    gboolean has_timer;    /* QEMU 10 */
    gboolean has_postcopy; /* else the switch is refused */
} QemuModelCase;

/** qemu_model_run - migrate @setting's guest under @policy, a built-in one's text or an admin's, in no real time. */
QemuOutcome qemu_model_run(const QemuModelCase *setting, const char *policy);
