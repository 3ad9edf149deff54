/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_device - is the block device of one path the same disk on every host? Pure.
 *
 * The correct disk is the one that a VM is running on. While no VM runs, it is the one that hosts remember from that
 * time, whatever is at the path now, because the host that had it may be the one that was lost. If no host remembers
 * one, it is the disk that most hosts have. In a tie, no disk counts as correct.
 */
#ifndef HA_POOL_DEVICE_H
#define HA_POOL_DEVICE_H

#include "agent/core/model/ha_report.h"

/**
 * ha_pool_device_right - which disk is meant?
 * @said: HaReportStorage*, of one key, a host each. Those without a device don't count.
 * Returns: borrowed; NULL when none is, or nobody can tell.
 */
const HaReportStorage *ha_pool_device_right(const GPtrArray *said);

/** ha_pool_device_judge - set the fault of each that has a device. @said: as above. */
void ha_pool_device_judge(const GPtrArray *said);

#endif
