/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_turn - copy the memory of a host's emulated (non-KVM) guests one migration at a time, while their targets start in
 * parallel.
 *
 * Without KVM, QEMU may miss a write while it scans for dirty pages, and the guest then crashes on the target. A guest
 * needs the fewest passes when it has the whole link. A long migration is not waited for. KVM guests are not
 * serialized.
 */
#pragma once

#include <glib.h>

typedef struct {
    char *path;
    int fd;            /* -1: somebody else has it, or nobody can */
    gint64 waiting_us; /* since when the turn is all that it waits for; 0: not yet */
} RaTurn;

/** ra_turn_begin - take it when nobody has it. @turn: clear with ra_turn_clear, which gives it up. */
void ra_turn_begin(RaTurn *turn, const char *run_dir);

/** ra_turn_waits - does somebody else have it? */
gboolean ra_turn_waits(const RaTurn *turn);

/** ra_turn_take - a MigTurnFn. @turn: an RaTurn. Returns: whether it may copy now. */
gboolean ra_turn_take(gpointer turn, gboolean ready);

/** ra_turn_end - the next may have it. @turn: an RaTurn. */
void ra_turn_end(gpointer turn);

void ra_turn_clear(RaTurn *turn);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaTurn, ra_turn_clear)
