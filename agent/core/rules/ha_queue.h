/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_queue - the migration queue: when a migration that runs outside Pacemaker (a marked move) may begin
 * (docs/internals/states.md, rule R43). Each source host decides that for itself.
 *
 * A move waits while the moves ahead of it, begun or not, fill the slots of its source, its target or the cluster. A
 * host whose view is behind counts too many of those, never too few, so the limits hold without any agreement.
 */
#ifndef HA_QUEUE_H
#define HA_QUEUE_H

#include "agent/core/ha_core.h"

typedef enum {
    HA_QUEUE_BEGIN,
    HA_QUEUE_WAIT,    /* ha_queue_wait() says for what */
    HA_QUEUE_UNREADY, /* for Pacemaker; the leader gives the move up if that lasts */
    HA_QUEUE_DROP,    /* it is not to begin any more */
} HaQueueTurn;

/** ha_queue_turn - @vm: marked, and not begun. @ret_why: with HA_QUEUE_DROP, a static reason for HA_MARK_FAILED. */
HaQueueTurn ha_queue_turn(const HaCore *core, const HaConfigVm *vm, const char **ret_why);

/** ha_queue_has - is the move of @vm marked, and has not begun? */
gboolean ha_queue_has(const HaView *view, const HaConfigVm *vm);

/** ha_queue_wait - Returns: what the move of @vm waits for; HA_WAIT_NONE unless it is marked and has not begun. */
HaMoveWait ha_queue_wait(const HaCore *core, const HaConfigVm *vm);

/** ha_queue_is_full - has the drain or return of @node enough moves in the queue to keep its slots busy? */
gboolean ha_queue_is_full(const HaCore *core, const HaConfigNode *node);

/** ha_queue_ends_move - Returns: static; why the leader cancels the move of @vm; or NULL. @vm: pinned or marked.
 * Of the moves that Pacemaker runs, it only ends a return that would split a group. */
const char *ha_queue_ends_move(const HaView *view, const HaConfigVm *vm);

#endif
