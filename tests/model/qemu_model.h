/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qemu_model - QEMU's live migration as arithmetic, for guests and links that no test machine has.
 *
 * A cursor goes round the guest's memory and sends what is marked. The guest writes to pages of its hot set at random.
 * A sync marks what was written since the last one. QEMU syncs when the marked rest would fit into the downtime limit,
 * and stops the guest if it still fits then. With auto-converge it throttles the guest after every second period in
 * which more than half as much was marked anew as was sent, and QEMU 10 also syncs by a timer.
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
