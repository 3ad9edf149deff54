/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_fault - is a directory the same storage on every host? Pure.
 *
 * The check writes nothing to the users' storage. A directory on a shared filesystem has the same inode number, birth
 * time and size on every host, including a host that exports it from a local disk. These values differ for the empty
 * mount point on a host where the mount is missing, and for another filesystem mounted there.
 */
#ifndef HA_POOL_FAULT_H
#define HA_POOL_FAULT_H

#include "agent/core/model/ha_report.h"

/** ha_pool_fault_same - do two hosts, or two looks, see one storage? What one of them does not know speaks for it. */
gboolean ha_pool_fault_same(const HaReportStorage *a, const HaReportStorage *b);

/**
 * ha_pool_fault_right - which is the one that is meant?
 * @said: HaReportStorage*, of one key, a host each.
 * Returns: borrowed, what most hosts see of those whose filesystem can be shared; NULL when none's can, or as many see
 * another.
 */
const HaReportStorage *ha_pool_fault_right(const GPtrArray *said);

/** ha_pool_fault_judge - set the fault of each. @said: as above. */
void ha_pool_fault_judge(const GPtrArray *said);

#endif
