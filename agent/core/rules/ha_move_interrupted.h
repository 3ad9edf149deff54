/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_move_interrupted - live migrations during which the guest ended, was stopped or lost its source
 * (docs/internals/states.md, R27).
 *
 * Pacemaker may then boot the VM on the target, so that the CIB looks as it does after a migration. Every core notes
 * what happened, and the leader corrects the event that ends the move.
 */
#ifndef HA_MOVE_INTERRUPTED_H
#define HA_MOVE_INTERRUPTED_H

#include "agent/core/ha_core.h"

typedef enum {
    HA_INTERRUPTION_NO_MOVE,   /* the VM is not being migrated */
    HA_INTERRUPTION_UNDECIDED, /* until the outcome of the migration is known */
    HA_INTERRUPTION_COPY,      /* the guest went on in the other host's QEMU process */
    HA_INTERRUPTION_GUEST,     /* the guest itself has ended */
} HaInterruption;

/** ha_move_interrupted_judge - what has ended, if @node reports that the QEMU process of @vm has ended by @how?
 * @noticed: Pacemaker's monitor has found the VM gone there, so its recovery may already be past the stop. */
HaInterruption ha_move_interrupted_judge(
    const HaView *view, const HaConfigVm *vm, const char *node, HaVmEnd how, gboolean noticed);

/** ha_move_interrupted_watch - follow the move of @vm. Every core calls it in every step. */
void ha_move_interrupted_watch(HaCore *core, const HaConfigVm *vm);

/** ha_move_interrupted_by - the guest of @vm has ended by itself on @node, during its move. */
void ha_move_interrupted_by(HaCore *core, const HaConfigVm *vm, const char *node, HaVmEnd how);

/** ha_move_interrupted_correct - @notes: HaNote*; those that end an interrupted move get another kind and text. */
void ha_move_interrupted_correct(HaCore *core, GPtrArray *notes);

/** ha_move_interrupted_correct_late - the same for the end of a move whose pin is gone already. */
void ha_move_interrupted_correct_late(const HaView *view, HaNote *note);

#endif
