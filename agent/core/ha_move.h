/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_move - what state a VM's move is in, read off the view anew each time: the leader that comes next reads the same.
 */
#ifndef HA_MOVE_H
#define HA_MOVE_H

#include "agent/core/ha_core.h"

/**
 * ha_move_state - docs/internals/states.md, table "move".
 * @vm: borrowed, of the view's config.
 * Never HA_MOVE_QUEUED: that is the plan's to say.
 */
HaMoveState ha_move_state(const HaView *view, const HaConfigVm *vm);

/** ha_move_in_flight - is a step of this move running, or may one begin at any moment? */
gboolean ha_move_in_flight(HaMoveState state);

/** ha_move_is_marked - is the move left to the mover (ha_mark.h), so that Pacemaker is free for other work? */
gboolean ha_move_is_marked(const HaConfigVm *vm);

/** ha_move_boots - is Pacemaker booting the pinned @vm on its target, because the source was lost too early? */
gboolean ha_move_boots(const HaView *view, const HaConfigVm *vm);

/** ha_move_source - where it moves from. Returns: borrowed, nullable. */
const char *ha_move_source(const HaView *view, const HaConfigVm *vm);

/** ha_move_target - where its running migration goes, whatever its pin says. Returns: borrowed, nullable. */
const char *ha_move_target(const HaView *view, const HaConfigVm *vm);

/** ha_move_goes_on - the migration that the event @begun (nullable) announced still runs, perhaps without its pin. */
gboolean ha_move_goes_on(const HaView *view, const HaConfigVm *vm, const HaNote *begun);

/**
 * ha_move_error - why its mover or newest migrate_to failed: Pacemaker's reason, else what the agent told the source's hactld
 * (Pacemaker 2.1 records none). Returns: borrowed; NULL when nothing failed, or nobody has said why (yet).
 */
const char *ha_move_error(const HaView *view, const HaConfigVm *vm);

/**
 * ha_move_settled - is it certain that at most one copy exists and no migration job is under way, so that a failed
 * action may be cleaned up? Unknown is never certain.
 */
gboolean ha_move_settled(const HaView *view, const char *vm);

#endif
