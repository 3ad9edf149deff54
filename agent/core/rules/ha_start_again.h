/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_start_again - VMs that an admin wants tried again: whatever failure keeps Pacemaker from starting them is cleaned
 * up, one VM at a time, as soon as no other tool is at work. The wish is the leader's own; whoever leads next does not
 * know it, and the admin, whose command still waits, is told why the VM does not run.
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
