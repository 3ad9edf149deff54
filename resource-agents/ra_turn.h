/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_turn - migrations of one host prepare side by side, and switch over one after the other, whatever number Pacemaker
 * begins at once.
 *
 * Two guests that are switched over in the same moment share the host's CPUs and its link, and each is interrupted for
 * longer. Who comes first has the turn from its beginning; the others copy memory meanwhile, and ask for theirs when
 * little is left. One that takes long is not waited for: the next goes on beside it, and ends at another moment.
 *
 * A guest that QEMU emulates has its target started meanwhile, and copies and switches over in one go when it has the
 * turn: QEMU may miss a write of theirs while it looks which pages have changed, and the guest crashes where it
 * arrives. So it makes no pass more than it needs.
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

/** ra_turn_take - a MigTurnFn. @turn: an RaTurn. Returns: TRUE: switch over, or copy and switch over. */
gboolean ra_turn_take(gpointer turn, gboolean ready);

/** ra_turn_end - the next may have it. @turn: an RaTurn. */
void ra_turn_end(gpointer turn);

void ra_turn_clear(RaTurn *turn);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaTurn, ra_turn_clear)
