/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_drain_targets - the leader's memory of the target hosts that it chose for a drain in progress. When the drain is
 * planned again midway, the new plan continues the first one as long as those targets remain valid, whatever else has
 * changed. Losing them is harmless: the next leader chooses again.
 */
#ifndef HA_DRAIN_TARGETS_H
#define HA_DRAIN_TARGETS_H

#include "agent/core/ha_core.h"

/** ha_drain_targets_keep - @plan is for the drain of @node, which has begun. */
void ha_drain_targets_keep(HaCore *core, const HaConfigNode *node, const HaPlan *plan);

/** ha_drain_targets_await_room - does @plan depart from the kept targets while a VM is still making room for this
 * drain? That VM counts on both its hosts until it has arrived. Such a plan is neither kept nor begun. */
gboolean ha_drain_targets_await_room(const HaCore *core, const HaConfigNode *node, const HaPlan *plan);

/** ha_drain_targets_list - what was kept for the present drain of @node. Returns: (transfer full) vm -> node, both
 * borrowed; NULL when it is not being drained. */
GHashTable *ha_drain_targets_list(const HaCore *core, const char *node);

#endif
