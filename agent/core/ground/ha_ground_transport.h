/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_transport - health check for migration transports that not every host supports, such as RDMA. */
#ifndef HA_GROUND_TRANSPORT_H
#define HA_GROUND_TRANSPORT_H

#include "agent/core/model/ha_report.h"
#include "agent/core/settings/ha_transport.h"

#define HA_GROUND_TRANSPORT "transport" /* the fact: subject "rdma", value 1: the host has a card for it; 0: none */

/** ha_ground_transport_lack - can't the memory go by @transport? @from: nullable.
 * Returns: (transfer full) "WHY; REMEDY"; NULL: it can, or nobody can tell. */
char *ha_ground_transport_lack(HaTransport transport, const HaReport *from, const HaReport *to);

#endif
