/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_start_again - retry the start of VMs on an admin's request. Any failure that keeps Pacemaker from starting them is
 * cleaned up, one VM at a time, as soon as no other tool is running. Only the current leader knows of the request.
 * After a change of leader it is lost, and the admin, whose command is still waiting, is told why the VM is not
 * running.
 */
#ifndef HA_START_AGAIN_H
#define HA_START_AGAIN_H

#include "agent/core/ha_core.h"

/** ha_start_again_helps - does a failure keep @vm down, with nothing of it under way? */
gboolean ha_start_again_helps(const HaView *view, const HaConfigVm *vm);
/** ha_start_again_ask - have it tried again. */
void ha_start_again_ask(HaCore *core, const HaConfigVm *vm, GPtrArray *effects);
/** ha_start_again_afterwards - if Pacemaker is still working on failed starts of @vm, try again should they all fail.
 */
void ha_start_again_afterwards(HaCore *core, const HaConfigVm *vm);

#endif
