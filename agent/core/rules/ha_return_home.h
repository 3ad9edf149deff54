/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_return_home - VMs that left a host for its hardware come home when it is well again: by an admin's word, or after
 * a time (docs/internals/states.md, rule R25).
 *
 * Property hactl-alert-return: "ask", the default, tells once how to bring them home; "never" is silent; a number
 * brings them home when the host has been well for so many seconds. What keeps a home away from home is its VMs'
 * `hactl-home`.
 */
#ifndef HA_RETURN_HOME_H
#define HA_RETURN_HOME_H

#include "agent/core/ha_core.h"

#define HA_RETURN_HOME_MAX_S (30 * 86400)

/** ha_return_home_forget - that VMs may stay away from a node is forgotten when it is no VM's home any more. @changes:
 * added to. */
void ha_return_home_forget(const HaConfig *config, GPtrArray *changes);

/** ha_return_home_renew - VMs begin to leave @node, which is failing. If an earlier undrain let its VMs stay away,
 * those lose their home, and the ones that leave now will return. @changes: added to. */
void ha_return_home_renew(const HaView *view, const HaConfigNode *node, GPtrArray *changes);

/** ha_return_home_others - the VMs that left @node with a drain or an evacuation, and that its return leaves out
 * because another host is their home. Returns: (transfer full) a sentence; NULL if there are none. */
char *ha_return_home_others(const HaCore *core, const char *node);
/** ha_return_home_count_others - how many these are. */
guint ha_return_home_count_others(const HaCore *core, const char *node);

#endif
