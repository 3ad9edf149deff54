/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_sbd - watchdog fencing with sbd: what a host reports about it, and its timeouts. Pure.
 *
 * Without a disk nobody confirms that a lost host is off. The others wait, and the wait must outlast the host:
 *
 *   0                 both sides have a new membership, token + consensus after the failure
 *   + sync            with a quorum device, the lost host can keep its quorum for quorum.device.sync_timeout
 *   + 5 s             Pacemaker records the loss of quorum, and sbd notices (its I/O timeout and one loop, 4 s)
 *   + timeout         the watchdog, which sbd no longer feeds, resets the host
 *   wait              stonith-watchdog-timeout ends, and the host's VMs start elsewhere
 *
 * With a disk the others write a reset message to it, and wait for msgwait. By then the host has either read the
 * message, or has lost both the disk and its quorum for longer than the timeout.
 *
 * Source: sbd 1.5.2, inquisitor_child() and compute_status(); Pacemaker 2.1.5, request_peer_fencing().
 */
#ifndef HA_SBD_H
#define HA_SBD_H

#include "agent/core/model/ha_fact.h"

#define HA_SBD_FACT "sbd"
#define HA_SBD_AGENT "fence_sbd"
#define HA_SBD_WATCHDOG_ID "watchdog" /* Pacemaker's built-in device, as a fencing level names it */
#define HA_SBD_SOFTDOG "Software Watchdog"
#define HA_SBD_TIMEOUT_MAX_S 120u /* the disk's header has one byte for msgwait, which is twice as long */
#define HA_SBD_BMC_TIMEOUT_S 20u  /* a BMC that needs longer is passed over */

/* corosync's settings that the timeouts depend on. */
typedef struct {
    guint32 token_ms, consensus_ms; /* as corosync runs them; 0: it is not running */
    guint32 sync_ms;                /* 0: there is no quorum device */
    gboolean two_node;
} HaRing;

/* One host. The strings are borrowed. */
typedef struct {
    HaRing ring;
    gboolean enabled; /* sbd starts together with corosync */
    gboolean runs;    /* the rest is known only then */
    guint32 timeout_s;
    const char *disk;     /* nullable */
    const char *watchdog; /* nullable: the identity of the watchdog that sbd holds open */
    const char *node;     /* nullable: the name by which sbd looks for its host; older versions do not report it */
} HaSbd;

/** ha_sbd_fill - @facts: HaFact*, is added to. */
void ha_sbd_fill(const HaSbd *sbd, GPtrArray *facts);
/** ha_sbd_read - @facts: sorted. Returns: FALSE if the host says nothing of it, as older versions do. */
gboolean ha_sbd_read(const GPtrArray *facts, HaSbd *ret_sbd);

typedef struct {
    guint32 timeout_s; /* SBD_WATCHDOG_TIMEOUT */
    guint32 wait_s;    /* stonith-watchdog-timeout, or the disk's msgwait */
    guint32 delay_s;   /* SBD_DELAY_START: a host that boots quickly must not rejoin while the others still wait */
    guint32 fencing_s; /* the lowest stonith-timeout that outlasts the wait */
} HaSbdTimes;

/** ha_sbd_timeout_min - a shorter watchdog timeout resets healthy hosts during a change of the membership. */
guint32 ha_sbd_timeout_min(const HaRing *ring);
/** ha_sbd_timeout_for_device - what a running sbd needs before a quorum device's sync_timeout changes from @before_ms
 * (0: there was none) to @sync_ms. */
guint32 ha_sbd_timeout_for_device(guint32 before_ms, guint32 sync_ms);
/** ha_sbd_timeout_for_vms - without a disk, sbd resets a host whose CIB manager is slow to respond, as all are when
 * many VMs start at once (tests/bench/scale --running). Returns: the timeout that outlasts this; 0 if any does. */
guint32 ha_sbd_timeout_for_vms(guint n_vms, gboolean disk);
/** ha_sbd_timeout_recommended - with a disk it also has to outlast a failover of the disk's paths. */
guint32 ha_sbd_timeout_recommended(const HaRing *ring, gboolean disk);
/** ha_sbd_times - all timeouts that follow from the watchdog's. */
HaSbdTimes ha_sbd_times(const HaRing *ring, gboolean disk, guint32 timeout_s);
/** ha_sbd_reset_s - without a disk: by when a host that is cut off has been reset, on the timeline above. */
guint32 ha_sbd_reset_s(const HaRing *ring, guint32 timeout_s);
/** ha_sbd_detect_ms - from a host's failure until the others have a new membership and their quorum. */
guint32 ha_sbd_detect_ms(const HaRing *ring);

#endif
