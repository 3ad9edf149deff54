/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_group_start - may a group's start timeout be changed? hactl up to 1.0.0 does not know start_s: as the leader it
 * drops the key from a request and reports success, and each change that it makes to a group resets it. Pure.
 */
#ifndef HA_GROUP_START_H
#define HA_GROUP_START_H

#include "agent/core/model/ha_view.h"

/** ha_group_start_is_new - is @wanted's start_s neither the default nor that of @now? @now: nullable. */
gboolean ha_group_start_is_new(const HaGroup *now, const HaGroup *wanted);

/** ha_group_start_too_old - Returns: (transfer full) the refusal that names @node. */
char *ha_group_start_too_old(const char *node);

/** ha_group_start_refusal - a host counts with its last report, even if it has left since.
 * Returns: (transfer full); NULL if the group may become @wanted. */
char *ha_group_start_refusal(const HaView *view, const HaGroup *wanted);

#endif
