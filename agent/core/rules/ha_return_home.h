/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_return_home - move VMs that were evacuated from failing hardware back to their home host once it is healthy again,
 * on an admin's request or after a delay (docs/internals/states.md, rule R25).
 *
 * The property hactl-alert-return selects how: "ask", the default, reports once how to bring the VMs back; "never"
 * reports nothing; a number brings them back when the host has been healthy for that many seconds. While a VM is away,
 * its home host is recorded in its `hactl-home`.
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

/** ha_return_home_is_ill - is the hardware of @node degraded or failing, or would it be without a muted alert? */
gboolean ha_return_home_is_ill(const HaView *view, const HaConfigNode *node);

#endif
