/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_pool - what a report says of a storage beside whether it is reached. */
#ifndef WIRE_POOL_H
#define WIRE_POOL_H

#include "agent/core/model/ha_report.h"
#include "agent/wire/wire_error.h"
#include "proto/hactl.pb-c.h"

/** wire_pool_put - into a message that bears key, ok and reason already. */
void wire_pool_put(const HaReportStorage *storage, Hactl__ReportStorage *message);
/** wire_pool_take - Returns: FALSE with WIRE_ERROR, @storage untouched. */
gboolean wire_pool_take(const Hactl__ReportStorage *message, HaReportStorage *storage, GError **error);

/* In a report, which has to fit into one multicast message with its VMs. */
#define WIRE_POOLS_BYTES_MAX (400u * 1024u)

/** wire_pool_trim - remove the last directories and devices until the rest fits into WIRE_POOLS_BYTES_MAX.
 * @storage: HaReportStorage*, owned by the array. Returns: how many were removed. */
guint wire_pool_trim(GPtrArray *storage);

/** wire_pool_split - move what exceeds WIRE_STORAGE_MAX from `storage` to `more_storage`. Servers and machine types,
 * which many VMs share, stay in the first list, for hosts that read no other. */
void wire_pool_split(Hactl__Report *message);

#endif
