/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_hold_request - the leader's handling of a hold: the lock that a command takes on a VM while changing it
 * (agent/core/storage/ha_vm_hold.h).
 */
#ifndef HA_HOLD_REQUEST_H
#define HA_HOLD_REQUEST_H

#include "agent/core/ha_core.h"

/**
 * ha_hold_request_do - answer a HA_REQUEST_VM_HOLD: may the command on request->node go ahead?
 *
 * That host's report precedes the request, and the leader takes requests only between its writes. So after a positive
 * answer no migration is under way, and none begins. Of two commands that ask at once, at most one is accepted.
 * With `force` the hold was granted before, and a rival that is about to be refused does not count. With `stop` the
 * hold has ended, and the answer only shows that the leader knows.
 */
void ha_hold_request_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

/** ha_hold_request_record - answer a HA_REQUEST_VM_CHANGED. */
void ha_hold_request_record(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

#endif
