/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_pool - the protobuf form of the storage pools in a host's report. */
#ifndef WIRE_POOL_H
#define WIRE_POOL_H

#include "agent/core/model/ha_report.h"
#include "agent/wire/wire_record.h"

#define WIRE_STORAGE_MAX 1024u /* in a report's first list, the only one that releases up to 0.9.0 read */

extern WireType wire_pool;

/* In a report, which has to fit into one multicast message with its VMs. */
#define WIRE_POOLS_BYTES_MAX (400u * 1024u)

/** wire_pool_trim - remove the last directories and devices until the rest fits into WIRE_POOLS_BYTES_MAX.
 * @storage: HaReportStorage*, owned by the array. Returns: how many were removed. */
guint wire_pool_trim(GPtrArray *storage);

/** wire_pool_split - move what exceeds WIRE_STORAGE_MAX from `storage` to `more_storage`. Servers and machine types,
 * which many VMs share, stay in the first list, for hosts that read no other. */
void wire_pool_split(Hactl__Report *message);
/** wire_pool_join - the inverse. Returns: FALSE with WIRE_ERROR if either list is too long. */
gboolean wire_pool_join(WireArena *arena, Hactl__Report *message, GError **error);

#endif
