/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_site_leave - decide whether to evacuate a site's VMs to another site, because the whole site has hardware alerts
 * (docs/internals/states.md, rule R25). Pure; ha_evacuate.c acts on it.
 */
#ifndef HA_SITE_LEAVE_H
#define HA_SITE_LEAVE_H

#include "agent/core/plan/ha_plan.h"

/**
 * ha_site_leave_since_s - since when does @node warn in a way that counts for its site? It does while it is failing, or
 * degraded by its power supply, voltage or temperature, which the hosts of a site have in common.
 * @node: graded (ha_evacuate.h).
 * Returns: Unix time; 0 if it does not.
 */
gint64 ha_site_leave_since_s(const HaView *view, const HaConfigNode *node);

/** ha_site_leave_warns - do at least two hosts of @site warn, and all that could take VMs? @site: nullable, then not.
 */
gboolean ha_site_leave_warns(const HaView *view, const char *site);

/** ha_site_leave_has_room - do the other sites' healthy hosts have the memory for the VMs of all sites that warn? */
gboolean ha_site_leave_has_room(const HaView *view, const HaLimits *limits);

#endif
