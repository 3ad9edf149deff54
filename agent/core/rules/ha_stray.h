/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_stray - detect VMs that run on a host without Pacemaker's knowledge, after a migration whose source died before it
 * could report the result, or after an admin's `virsh migrate`. Pacemaker would start them a second time, or leave them
 * unmanaged forever, so it is told to probe again.
 */
#ifndef HA_STRAY_H
#define HA_STRAY_H

#include "agent/core/ha_core.h"

/** ha_stray_missing - Returns: the node that runs it and where Pacemaker does not know of it; borrowed, else NULL. */
const char *ha_stray_missing(const HaView *view, const HaConfigVm *vm);

/** ha_stray_look_at - have Pacemaker look for it on @node, if no look is under way. */
void ha_stray_look_at(HaCore *core, const HaConfigVm *vm, const char *node, GPtrArray *effects);

#endif
