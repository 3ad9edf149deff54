/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_recovery_first - cancel and postpone live migrations in favor of recovering a lost host's VMs
 * (docs/internals/states.md, rule R13).
 *
 * Pacemaker computes no new transition while an action of the last one is running, so the fencing of a host and the
 * recovery of its VMs wait for the longest migration anywhere in the cluster. The leader therefore cancels the
 * migrations that it may cancel, and begins none. A VM whose migration is canceled keeps running where it is. As after
 * any cancellation, its pin stays until Pacemaker has recorded the end of the migration.
 */
#ifndef HA_RECOVERY_FIRST_H
#define HA_RECOVERY_FIRST_H

#include "agent/core/ha_core.h"

/* From when the host was declared lost. Where fencing fails nothing can be recovered, and moves go on. */
#define HA_RECOVERY_FIRST_MAX_MS 60000

/**
 * ha_recovery_first_of - the lost host whose VMs are recovered first.
 * @ret_until_ms: nullable; set when there is one: view time at which nobody waits for it any more.
 * Returns: borrowed; NULL when no move has to give way. A host that ran no VM is none.
 */
const char *ha_recovery_first_of(const HaCore *core, gint64 *ret_until_ms);

/** ha_recovery_first_may_end - is @vm's move a live one, under way, whose source can be asked to end it? @vm: pinned.
 */
gboolean ha_recovery_first_may_end(const HaView *view, const HaConfigVm *vm);

/** ha_recovery_first_needs - does a lost VM need the memory that marked moves take on @target? Nothing else ends those.
 */
gboolean ha_recovery_first_needs(HaCore *core, const char *target);

/**
 * ha_recovery_first_writes - are the lost VMs being started? Each change of the configuration, and each clean-up, ends
 * Pacemaker's transition: the starts that it has not begun wait until all that it has begun are over. What need not be
 * written in this moment waits for the failover's end, with the same limit.
 */
gboolean ha_recovery_first_writes(const HaCore *core);

#endif
