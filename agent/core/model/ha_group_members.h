/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_group_members - the groups' VMs and their current hosts, in the form in which ha_rules.h checks them.
 */
#ifndef HA_GROUP_MEMBERS_H
#define HA_GROUP_MEMBERS_H

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_view.h"

/** ha_group_member - @vm as one of @group's, where it runs now. Returns: (transfer full). */
HaRulesMember *ha_group_member(const HaView *view, const char *vm, const char *group);
/** ha_group_members - every VM of hactl's with its group and its node. Returns: (transfer full) HaRulesMember*,
 * ascending vm. */
GPtrArray *ha_group_members(const HaView *view);
/** ha_group_forbids - does its group's hard rule keep @vm off @node, as all others lie now? */
gboolean ha_group_forbids(const HaView *view, const HaConfigVm *vm, const char *node);
/** ha_group_nodes - every node of the configuration. Returns: (transfer full) char*, ascending. */
GPtrArray *ha_group_nodes(const HaConfig *config);

#endif
