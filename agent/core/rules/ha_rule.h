/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_rule - the interface of a rule: an action that the leader takes automatically. Each rule has a file, a row in
 * ha_rule_rows.h, and a line in docs/internals/decisions.md.
 *
 * A rule keeps its state in a private struct (ha_recall.h).
 */
#ifndef HA_RULE_H
#define HA_RULE_H

#include "agent/core/ha_core.h"

/* What must hold when a rule's turn to act comes. */
typedef enum {
    HA_WHEN_CAN_WRITE = 1 << 0,      /* no write is under way, and the CIB shows the last one */
    HA_WHEN_NO_WRITE = 1 << 1,       /* no write is under way */
    HA_WHEN_NOTHING_MOVES = 1 << 2,  /* no move that Pacemaker carries out is in flight */
    HA_WHEN_PACEMAKER_IDLE = 1 << 3, /* it moves, starts and stops no VM */
    HA_WHEN_NO_VM_RESTARTS = 1 << 4, /* no VM of a lost host is being started (R13) */
    HA_WHEN_NO_HOST_LOST = 1 << 5,   /* no lost host's VMs wait for it either (R13) */
    HA_WHEN_QUEUE_EMPTY = 1 << 6,    /* no marked move is in flight (R43) */
} HaWhen;

typedef struct {
    /** wish - each step, before requests are answered: lay on the nodes what it wants of them. @effects: nullable, the
     * leader also speaks. */
    void (*wish)(HaCore *core, GPtrArray *effects);
    /** observe - each step, on every core. @effects: as above. */
    void (*observe)(HaCore *core, GPtrArray *effects);
    /** act - on the leader, when the row's conditions hold. Starts at most one write, or one tool. */
    void (*act)(HaCore *core, GPtrArray *effects);
    /** wants - nullable; would it do something for @vm, could it act? For `hactl explain`. */
    gboolean (*wants)(const HaCore *core, const HaConfigVm *vm);
    gboolean acts_disarmed;    /* all others wait while the cluster is disarmed */
    gboolean acts_in_shutdown; /* all others wait while `hactl shutdown` holds the cluster (ha_shutdown_holds) */
} HaRule;

#endif
