/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_cancel - handle an admin's request to cancel one VM's migration while it is in progress. */
#ifndef HA_CANCEL_H
#define HA_CANCEL_H

#include "agent/core/ha_core.h"

/**
 * ha_cancel_do - answer a HA_REQUEST_CANCEL. @vm: the one it names.
 *
 * Only a move that nothing would begin anew is cancelled: those of a drain or a return end with the drain or the
 * return, and a move of Pacemaker's own with its reason. The answer says when it will be over.
 */
void ha_cancel_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);
/** ha_cancel_is_possible - would that be accepted for @vm, whose move has not arrived yet? */
gboolean ha_cancel_is_possible(const HaView *view, const HaConfigVm *vm);
/** ha_cancel_queued_advice - for a refusal because of a move that has not begun: how to wait for it, and the command
 * that ends it. Returns: (transfer full); NULL unless the move of @vm is queued. */
char *ha_cancel_queued_advice(const HaView *view, const HaConfigVm *vm);

/** ha_cancel_rule_refusal - a new rule could change the target of a VM on its way, which costs a reboot (R4).
 * Returns: (transfer full) the refusal of such a rule; NULL if @vm is at rest. */
char *ha_cancel_rule_refusal(const HaView *view, const HaConfigVm *vm);

#endif
