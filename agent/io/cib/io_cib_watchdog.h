/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_watchdog - watchdog fencing in the CIB: edits a copy of it, which the caller sends to Pacemaker as a patch.
 *
 *   without a disk   the properties stonith-watchdog-timeout and fence-reaction
 *   with a disk      the device hactl-fence-sbd. Never both: see HA_POWER_FAULT_DISK_AND_WAIT
 *   either way       fencing levels that end with the watchdog, a short timeout for each device before it, and
 * stonith-timeout
 *
 * All ids but the device's begin with "hactl-watchdog-". An admin's own levels and timeouts are kept.
 */
#ifndef IO_CIB_WATCHDOG_H
#define IO_CIB_WATCHDOG_H

#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/model/ha_fence_device.h"

#include <libxml/tree.h>

#define IO_CIB_WATCHDOG_DEVICE HA_FENCE_PREFIX "sbd"
#define IO_CIB_WATCHDOG_SKIP "hactl-skip-this-level" /* no such device exists */

typedef struct {
    HaSbdTimes times;
    const char *disk;      /* nullable */
    const char *delayed;   /* nullable: of two hosts that could reset each other through the disk, the one that wins */
    guint32 bmc_timeout_s; /* 0: as it is, or HA_SBD_BMC_TIMEOUT_S */
} IoCibWatchdog;

/** io_cib_watchdog_set - @cib: the whole <cib>. Returns: FALSE if it cannot be decoded, or has no free level. */
gboolean io_cib_watchdog_set(xmlNode *cib, const IoCibWatchdog *wanted, GError **error);

/** io_cib_watchdog_follow - bring the levels in line with the hosts and devices. Changes nothing unless
 * io_cib_watchdog_set() or _combine() was applied before. */
gboolean io_cib_watchdog_follow(xmlNode *cib, GError **error);

/** io_cib_watchdog_combine - put the devices @ids, which exist, into one level of each host that they fence, or with
 * !@together undo that. This needs no watchdog. Returns: FALSE if one of them is combined with another device. */
gboolean io_cib_watchdog_combine(xmlNode *cib, const char *const *ids, gboolean together, GError **error);

/** io_cib_watchdog_clear - remove all of it, and stonith-watchdog-timeout whoever set it. Combined devices need
 * io_cib_watchdog_follow() afterwards. */
void io_cib_watchdog_clear(xmlNode *cib);

/** io_cib_watchdog_bmc_timeout - Returns: the one that hactl has set; 0 if none. */
guint32 io_cib_watchdog_bmc_timeout(const xmlNode *cib);

#endif
