/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_route - health check for the migration network that hactl.conf names, and each host's address on it. */
#ifndef HA_GROUND_ROUTE_H
#define HA_GROUND_ROUTE_H

#include "agent/core/model/ha_view.h"

/* A host's fact; its subject is what hactl.conf says, its text the address, nullable: the host has none there. No fact:
 * it names no network, or is of an earlier version. */
#define HA_GROUND_ROUTE "migration-network"

/** ha_ground_route_of - a host's address on that network. Returns: borrowed; NULL: moves take the cluster's. */
const char *ha_ground_route_of(const HaView *view, const char *node);

/* A host's facts about how fast migrations can be at most; the value is in MiB/s. No fact: not known, or no limit. */
#define HA_GROUND_SPEED "migration-speed"
#define HA_GROUND_SPEED_LINK "link" /* the subject: the faster of the cards that they may take */
#define HA_GROUND_SPEED_OUT "out"   /* host_mibps */

/** ha_ground_route_mibps - that value. @subject: one of the two. Returns: 0: the host has not said. */
guint32 ha_ground_route_mibps(const HaView *view, const char *node, const char *subject);

#endif
