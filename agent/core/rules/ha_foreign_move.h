/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_foreign_move - live moves that Pacemaker began by itself (a node in standby, an admin's constraint) get a pin too.
 * Without one their target is chosen anew after every change of the cluster; if it differs when the VM has just left,
 * Pacemaker stops the VM on both hosts and starts it anew (docs/internals/architecture.md, "Pacemaker during a move").
 */
#ifndef HA_FOREIGN_MOVE_H
#define HA_FOREIGN_MOVE_H

#include "agent/core/ha_core.h"

/** ha_foreign_move_is - did hactl find this VM's move under way? @vm: has a pin. */
gboolean ha_foreign_move_is(const HaConfigVm *vm);

#endif
