/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_group_start - may a group's start timeout be changed? hactl up to 1.0.0 does not know start_s: as the leader it
 * drops the key from a request and reports success, and each change that it makes to a group resets it. Before 1.1.0
 * it drops the keys of failback and backups likewise. Pure.
 */
#ifndef HA_GROUP_START_H
#define HA_GROUP_START_H

#include "agent/core/model/ha_view.h"

/** ha_group_start_too_old - does @wanted give a new value, other than the default, to a key that @node does not know?
 * @now: nullable. @knows_start_s, @knows_failback: of its report. Returns: (transfer full) the refusal, or NULL. */
char *ha_group_start_too_old(
    const char *node, gboolean knows_start_s, gboolean knows_failback, const HaGroup *now, const HaGroup *wanted);

/** ha_group_start_refusal - a host counts with its last report, even if it has left since.
 * Returns: (transfer full); NULL if the group may become @wanted. */
char *ha_group_start_refusal(const HaView *view, const HaGroup *wanted);

#endif
