/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_foreign_move - pin live migrations that Pacemaker began by itself (for a host in standby, or an admin's
 * constraint) to their target, like hactl's own. Without a pin, Pacemaker chooses the target again after every change
 * in the cluster. If it chooses another one just after the VM has left, it stops the VM on both hosts and restarts it
 * (docs/internals/architecture.md, "Pacemaker during a move").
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
