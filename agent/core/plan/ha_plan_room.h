/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_plan_room - moves of other nodes' VMs that make room for those that must leave a node. */
#ifndef HA_PLAN_ROOM_H
#define HA_PLAN_ROOM_H

#include "agent/core/plan/ha_plan.h"

typedef struct {
    const char *node;       /* that is emptied */
    const GPtrArray *stuck; /* char*: its VMs that have no target */
    /* Judges a proposal. @aims: vm -> node, where the VMs of the node go then. @whole: all of them must
     * have a target; otherwise an opponent could be sent to and fro for VMs that take turns. */
    gboolean (*helps)(const GPtrArray *room, GHashTable *aims, gboolean whole, gpointer data);
    gpointer data;
} HaRoomSought;

/**
 * ha_plan_room - what has to move elsewhere before the node's VMs fit. Memory and rules count, load does not. VMs
 * whose group is never balanced stay.
 * Returns: (transfer full) HaPlanMove*, of reason balance, in order, each in a wave of its own from 1 on; empty when
 * other targets for the node's own VMs are enough; NULL when nothing helps.
 */
GPtrArray *ha_plan_room(const HaView *view, const HaLimits *limits, const HaRoomSought *sought);

#endif
