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

/** ha_foreign_move_unpinned - Returns: nullable; a VM that Pacemaker is migrating, and no pin holds to its target yet.
 */
const HaConfigVm *ha_foreign_move_unpinned(const HaView *view);

/** ha_foreign_move_is_due - may Pacemaker begin one at any moment, because a host in standby still has a VM? */
gboolean ha_foreign_move_is_due(const HaView *view);

#endif
