/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_bar - bans: hosts on which Pacemaker will not run a VM, whatever hactl requests. The cause is either an admin's
 * constraint, often one that `crm_resource --ban` or `--move` has left behind, or a failure of the VM on that host.
 *
 * Every detail text names the command that lifts the ban.
 */
#ifndef HA_BAR_H
#define HA_BAR_H

#include "agent/core/model/ha_view.h"

/* How the exit reasons of refusals begin, or end, that hactl has tried again by itself (ha_start_refused.h). */
#define HA_ROOM_REFUSAL "no room: "
#define HA_ROOM_NO_STORAGE "no storage: "
#define HA_ROOM_MISSING "missing there: " /* a bridge, a network, a file of the host's own */
#define HA_ROOM_NO_DISK "no disk: "       /* one that a single host has: another, or nobody can tell which */
#define HA_ROOM_USED "a host writes to its disk: "
#define HA_ROOM_LOCKED "waiting for an image lock: " /* ha_lock_wait.h */
#define HA_ROOM_UNFENCED "waiting for fencing: "
/* Another host had the VM (ra_guard.h): migrated past the cluster, say. The bar is then without a reason, as soon as
 * Pacemaker knows where the VM runs. */
#define HA_ROOM_ELSEWHERE "has it already; it is not started a second time"

/** ha_bar_heals - is it a refusal of that kind? Such a bar needs no administrator. */
gboolean ha_bar_heals(const HaConfigPlace *place);
/** ha_bar_heals_by_itself - the same of a reason. @refusal: nullable. */
gboolean ha_bar_heals_by_itself(const char *refusal);
/** ha_bar_is_lock - was the start refused because an image is locked? That heals too. @refusal: nullable. */
gboolean ha_bar_is_lock(const char *refusal);

/** ha_bar_shown - an exit reason as an admin reads it. The HA_ROOM_ words themselves cannot change, because other
 * versions send and match them. @refusal: nullable. Returns: (transfer full); NULL for NULL. */
char *ha_bar_shown(const char *refusal);

/**
 * ha_bar_constraint - does a constraint keep @vm off @node?
 * @moves: it runs, and is to be moved there: one that ties it to another node counts too, and so does a
 * colocation with a resource that cannot follow it or make way for it.
 * @ret_detail: nullable; (transfer full), set only on HA_BLOCK_NODE_BANNED.
 */
HaBlock ha_bar_constraint(
    const HaView *view, const HaConfigVm *vm, const char *node, gboolean moves, char **ret_detail);

/** ha_bar_score - the sum of the finite scores that an admin's constraints give @vm on @node now. */
gint64 ha_bar_score(const HaView *view, const HaConfigVm *vm, const char *node);
/** ha_bar_is_open - could Pacemaker run @vm on @node now, by the host's state, constraints and failures? */
gboolean ha_bar_is_open(const HaView *view, const HaConfigVm *vm, const char *node);
/** ha_bar_name - what a message calls the constraint. Returns: borrowed. */
const char *ha_bar_name(const HaConfigTie *tie);
/** ha_bar_removal - the command that removes it, in quotes. Returns: (transfer full). */
char *ha_bar_removal(const HaConfigVm *vm, const HaConfigTie *tie);
/** ha_bar_colocation - the detail for a colocation. @obstacle: follows "which". Returns: (transfer full). */
char *ha_bar_colocation(const HaConfigVm *vm, const HaConfigCoupling *coupling, const char *obstacle);

/** ha_bar_failure - does Pacemaker start @vm on @node no more, since it failed there? @ret_detail: the same, on
 * HA_BLOCK_NODE_BARRED. */
HaBlock ha_bar_failure(const HaConfigVm *vm, const char *node, char **ret_detail);

/** ha_bar_way_out - what an administrator can do to open another node, that takes VMs, to @vm. Returns: (transfer full)
 * a sentence; NULL: no bar of these is in the way. */
char *ha_bar_way_out(const HaView *view, const HaConfigVm *vm);

#endif
