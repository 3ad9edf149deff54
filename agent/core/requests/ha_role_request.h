/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_role_request - handle an admin's request to start or stop a VM. Before a stop, the guest is asked to shut down
 * (docs/internals/states.md, rule R23).
 */
#ifndef HA_ROLE_REQUEST_H
#define HA_ROLE_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_role_request_do - HA_REQUEST_VM_START, HA_REQUEST_VM_STOP. @vm: the one it names, of the view's config. */
void ha_role_request_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

#endif
