/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_wave - a batch of VM moves that are handed to Pacemaker together, in one CIB write (docs/internals/states.md,
 * rules R5 and R6).
 *
 * Each host's drain or return (wish) is planned separately. The wave takes their moves in turn, and leaves out those
 * that do not fit beside the other plans' moves, or that exceed the limits of a host or of the cluster.
 */
#ifndef HA_WAVE_H
#define HA_WAVE_H

#include "agent/core/ha_core.h"

typedef struct {
    GPtrArray *changes; /* HaChange*: the moves */
    GPtrArray *notes;   /* HaNote*: one for each move, saying that it begins */
    guint lanes, lanes_max;
    guint moves, moves_max;
    GPtrArray *park, *park_notes; /* VMs to be shut down: no moves */
} HaWave;

void ha_wave_init(const HaCore *core, HaWave *wave);

/** ha_wave_asks - does @move begin with the guest, and not with Pacemaker (ha_guest_off.h)? */
gboolean ha_wave_asks(const HaView *view, const HaPlanMove *move);

/**
 * ha_wave_fill - add the moves that the wish on @node is ready for, as far as there is room. @ready: HaPlanMove*.
 * Each wish moves at most moves_per_node VMs at once (Pacemaker's migration-limit, or the wave's size), so lanes times
 * that is the cluster's cap.
 */
void ha_wave_fill(const HaCore *core, HaWave *wave, const HaConfigNode *node, const GPtrArray *ready);

/** ha_wave_park - add VMs that are shut down with the drain of @node. @due: char*. Last, so that each is down for as
 * short as can be, and no later wave waits for its guest to shut down. */
void ha_wave_park(const HaCore *core, HaWave *wave, const HaConfigNode *node, const GPtrArray *due);

/** ha_wave_hand_over - append it to the @changes and @notes of a write that is about to begin. Frees what @wave holds.
 */
void ha_wave_hand_over(HaCore *core, HaWave *wave, GPtrArray *changes, GPtrArray *notes, GPtrArray *effects);

/** ha_wave_write - write it, if a write is possible and there is something in it. Frees what @wave holds. */
void ha_wave_write(HaCore *core, HaWave *wave, GPtrArray *effects);

#endif
