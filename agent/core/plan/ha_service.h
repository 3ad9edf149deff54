/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_service - is a host in service, that is, can it accept any VMs? */
#ifndef HA_SERVICE_H
#define HA_SERVICE_H

#include "agent/core/model/ha_view.h"

/** ha_service_state - by its state in Pacemaker. @in_service: what only keeps new work off the node (a drain, a
 * standby) is about to end, and does not count. */
HaBlock ha_service_state(const HaConfigNode *node, gboolean in_service);
/** ha_service_agent - by what its hactld reports. */
HaBlock ha_service_agent(const HaView *view, const HaConfigNode *node);

#endif
