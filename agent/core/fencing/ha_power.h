/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_power - would a host's VMs be recovered without an admin if the host lost its power, and how soon? Pure.
 *
 * A BMC draws its power from its host, so it cannot confirm that the host is off. Something else has to: a device with
 * power of its own, or sbd (ha_sbd.h).
 */
#ifndef HA_POWER_H
#define HA_POWER_H

#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/model/ha_view.h"
#include "agent/core/util/ha_remedy.h"

/* The numbers are sent over the wire. */
typedef enum {
    HA_POWER_UNKNOWN, /* no CIB, or the host has not reported on its sbd */
    HA_POWER_BY_DEVICE,
    HA_POWER_BY_WATCHDOG,
    HA_POWER_BY_DISK,
    HA_POWER_ONLY_BMC,
    HA_POWER_NO_DEVICE,
    HA_POWER_NO_LEVELS, /* the BMC's timeout ends the attempt, or the levels leave the watchdog out */
    HA_POWER_TIMEOUT,   /* Pacemaker gives up before sbd's wait is over */
    HA_POWER_NO_QUORUM,
    HA_POWER_UNSAFE, /* ha_power_fault() */
    HA_POWER_WAYS
} HaPowerWay;

typedef struct {
    HaPowerWay way;
    guint32 recovery_s; /* the timeouts from the power loss until the VMs begin to start, summed; 0: not known */
} HaPower;

/** ha_power_recovery - @view: with a config. */
HaPower ha_power_recovery(const HaView *view, const char *node);

/** ha_power_self_fences - does the CIB let sbd fence @node, so that no device near it has to answer? Whether the hosts
 * are set up accordingly is ha_power_fault()'s question. */
gboolean ha_power_self_fences(const HaConfig *config, const char *node);

/** ha_power_is_bmc - does @device lose its power together with its host? */
gboolean ha_power_is_bmc(const HaFenceDevice *device);
/** ha_power_is_combined - does Pacemaker count @node as fenced by one of the two devices only together with the other?
 */
gboolean ha_power_is_combined(const HaConfig *config, const char *node, const char *one, const char *other);

/** ha_power_is_kdump - does @device only wait for word from a crash kernel? It switches nothing off. */
gboolean ha_power_is_kdump(const HaFenceDevice *device);
/** ha_power_is_sbd - is @device one of sbd's, with or without a disk? */
gboolean ha_power_is_sbd(const HaFenceDevice *device);
/** ha_power_devices - the devices that name @node, without sbd's, BMCs first.
 * Returns: (transfer container) HaFenceDevice*. */
GPtrArray *ha_power_devices(const HaConfig *config, const char *node);

/** ha_power_device_s - how long Pacemaker spends on @device if that does not answer. */
guint32 ha_power_device_s(const HaConfig *config, const HaFenceDevice *device);

/** ha_power_padding - how many more times the levels must name a host's @devices (HaFenceDevice*), so that Pacemaker
 * allows its fencing enough time for the watchdog. */
guint ha_power_padding(const HaConfig *config, const GPtrArray *devices);

/* What is wrong with a host's sbd. The first ones let VMs run twice, or reset healthy hosts. */
typedef enum {
    HA_POWER_FAULT_NONE,
    HA_POWER_FAULT_NOT_RUNNING,
    HA_POWER_FAULT_NO_WATCHDOG,
    HA_POWER_FAULT_OTHER_NAME,
    HA_POWER_FAULT_DISK_AND_WAIT,
    HA_POWER_FAULT_NO_DISK,
    HA_POWER_FAULT_TWO_NODE,
    HA_POWER_FAULT_DISTRUSTED,
    HA_POWER_FAULT_SHORT_WAIT,
    HA_POWER_FAULT_UNSAFE_LAST = HA_POWER_FAULT_SHORT_WAIT,
    HA_POWER_FAULT_NOT_ENABLED,
    HA_POWER_FAULT_AUTOMATIC_WAIT,
    HA_POWER_FAULT_UNUSED,
    HA_POWER_FAULT_STARTS_UNASKED,
} HaPowerFault;

/** ha_power_fault - the worst one. @sbd: what @node reports. */
HaPowerFault ha_power_fault(const HaConfig *config, const char *node, const HaSbd *sbd);

/** ha_power_recovers - is it one of the ways that need no admin? */
gboolean ha_power_recovers(HaPowerWay way);
/** ha_power_word - for JSON. Static. */
const char *ha_power_word(HaPowerWay way);
/** ha_power_text - "VMs begin to start elsewhere within 26 s ...". @power: not UNKNOWN. Returns: (transfer full). */
char *ha_power_text(HaPower power);
HaRemedy ha_power_remedy(HaPowerWay way);

/* Hosts that fare alike. */
typedef struct {
    HaPower power;
    GString *hosts; /* "node1, node3" */
} HaPowerGroup;

/** ha_power_groups_new - Returns: (transfer full) an empty array of HaPowerGroup*. */
GPtrArray *ha_power_groups_new(void);
/** ha_power_groups_add - put @node into its group, unless @power is UNKNOWN. */
void ha_power_groups_add(GPtrArray *groups, const char *node, HaPower power);

#endif
