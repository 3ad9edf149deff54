/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_move_pairs - migration statistics for each pair of hosts, computed from the events that report the end of a
 * migration. Pure.
 */
#ifndef HA_MOVE_PAIRS_H
#define HA_MOVE_PAIRS_H

#include "agent/core/model/ha_note.h"

typedef struct {
    char *from, *to;
    guint landed, failed; /* a move that was cancelled is neither */
    /* medians of those that landed; 0: of none it is known */
    guint64 move_ms;     /* from its turn in the queue to the end of the move */
    guint64 transfer_ms; /* of it: libvirt's migration */
    guint64 pause_ms;
    guint64 bandwidth_bytes_per_s;
    guint64 forecast_off_permille; /* by how much of move_ms the forecast was wrong; 1 at least when there was one */
} HaMovePair;

void ha_move_pair_free(HaMovePair *pair);

/** ha_move_pairs - @notes: HaNote*, any. Returns: (transfer full) HaMovePair*, by from, then to. */
GPtrArray *ha_move_pairs(const GPtrArray *notes);

#endif
