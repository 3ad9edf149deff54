/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_guest_off - a VM's guest is asked to shut down before Pacemaker is told to stop it (docs/internals/states.md, rule
 * R23).
 *
 * Pacemaker begins nothing, not even a fencing, while a stop is under way, and a guest may take minutes to shut down or
 * ignore the power button. So the VM gets the mark hactl-off, and hactld on its host asks the guest to shut down while
 * Pacemaker still considers the VM started. When the guest is off, or its timeout has expired, the leader writes
 * target-role Stopped, or the pin of a move that stops and starts the VM, and Pacemaker's remaining work is short. The
 * mark is in the CIB, so a new leader can continue.
 *
 * A VM that is to be stopped during a live migration gets the mark too. The migration is canceled or finishes first,
 * and the guest's time begins after that.
 */
#ifndef HA_GUEST_OFF_H
#define HA_GUEST_OFF_H

#include "agent/core/ha_core.h"

#define HA_GUEST_OFF_REQUESTED "a stop of the VM was requested" /* why its move ends */

/** ha_guest_off_possible - can the guest of @vm be asked, now or when its migration has ended? Else Pacemaker is told
 * at once. @vm: of the view's config. */
gboolean ha_guest_off_possible(const HaView *view, const HaConfigVm *vm);

/** ha_guest_off_force_refusal - why @vm must not be powered off now: on saturated storage, that could get its host
 * fenced. @verb: "stop" or "restart". Returns: (transfer full) "WHAT; REMEDY"; NULL if it may. */
char *ha_guest_off_force_refusal(const HaView *view, const HaConfigVm *vm, const char *verb);

/** ha_guest_off_awaits_move - does the migration of @vm have to end before its guest can be asked? */
gboolean ha_guest_off_awaits_move(const HaView *view, const HaConfigVm *vm);

/**
 * ha_guest_off_unrecorded - is @vm off and meant to be, while Pacemaker has yet to run or finish its stop action?
 *
 * If the VM were started or added anew now, Pacemaker would see no change, and take it for running. FALSE where
 * Pacemaker will not act, as in maintenance.
 */
gboolean ha_guest_off_unrecorded(const HaView *view, const HaConfigVm *vm);

/** ha_guest_off_guest_s - what the guest of @vm (nullable) has to shut down, by its group. */
guint32 ha_guest_off_guest_s(const HaView *view, const HaConfigVm *vm);

/** ha_guest_off_change - the mark. @by: who asks. @with: nullable: the node with whose drain the VM is shut down. @to:
 * nullable, only beside @with: the node where it starts again. */
HaChange *ha_guest_off_change(const HaView *view, const char *vm, const char *by, const char *with, const char *to);

/** ha_guest_off_tell - have @vm's host ask its guest, for another @left_ms; 0: it is switched off at its next stop, or
 * in the one under way; below 0: it stays on. Without a host nothing is done. */
void ha_guest_off_tell(HaCore *core, GPtrArray *effects, const HaConfigVm *vm, gint64 left_ms);

/** ha_guest_off_note - of the move that the mark of @vm begins. @to, @text: nullable. Returns: (transfer full). */
HaNote *ha_guest_off_note(const HaConfigVm *vm, HaNoteKind kind, const char *to, const char *text);

#endif
