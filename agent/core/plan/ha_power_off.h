/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_power_off - one host's part in `hactl shutdown` (ha_shutdown.h): which of its guests to stop now, and when to
 * power off. Pure.
 *
 * Every host decides this by itself, from its own view and its monotonic clock. Once it has begun, it therefore keeps
 * the deadline without a leader, without quorum and without Pacemaker.
 */
#ifndef HA_POWER_OFF_H
#define HA_POWER_OFF_H

#include "agent/core/model/ha_shutdown.h"

#define HA_POWER_OFF_STEP_GRACE_MS 5000 /* the next step waits this long for guests that are being powered off */
#define HA_POWER_OFF_HOST_GRACE_MS                                                                                     \
    10000                         /* a host waits this long after the guests' end for them, and for the leader         \
                                   */
#define HA_POWER_OFF_CIB_MS 10000 /* a hactld that has just started waits this long for the CIB */

typedef struct {
    gint64 end_ms;   /* monotonic: the deadline; 0: this host is not shutting down */
    gint64 within_s; /* the whole time */
    gint64 until_s;  /* of the record in the CIB that it follows; 0: the host shuts down alone */
    gboolean going;  /* it is powering off; nothing changes that */
} HaPowerOff;

/** ha_power_off_parse, ha_power_off_format - the file ST_POWER_OFF. @text: nullable. */
HaPowerOff ha_power_off_parse(const char *text);
char *ha_power_off_format(const HaPowerOff *state);

/** ha_power_off_expire - forget a cluster's shutdown whose deadline has passed without this host acting on it. It may
 * have been canceled while hactld was not running, and otherwise the CIB still has it. @now_ms: monotonic. */
void ha_power_off_expire(HaPowerOff *state, gint64 now_ms);

/** ha_power_off_awaits_cib - must a hactld that started @up_ms ago and found @state wait before it acts on that? */
gboolean ha_power_off_awaits_cib(const HaPowerOff *state, const HaView *view, gint64 up_ms);

/** ha_power_off_end_ms - ha_clock_end_ms() of @shutdown, also where the hosts' clocks have no majority. */
gint64 ha_power_off_end_ms(const HaView *view, const HaShutdown *shutdown);

/** ha_power_off_alone - begin without the cluster, unless an earlier deadline holds. @now_ms: monotonic. */
void ha_power_off_alone(HaPowerOff *state, gint64 now_ms, gint64 within_s);

/** ha_power_off_follow - begin, hurry or cancel, as the CIB says. @boot: this host's (HA_SHUTDOWN_FACT). */
void ha_power_off_follow(HaPowerOff *state, const HaView *view, const char *boot);

typedef struct {
    const char *vm; /* borrowed from the view */
    gint64 left_ms; /* ask the guest for this long; 0: power it off */
} HaPowerOffOrder;

/**
 * ha_power_off_guests - the guests on this host whose turn has come. Pre: @state->end_ms.
 * @asked: VM name (g_free) -> gint64* (g_free): when its turn came, monotonic. Empty at first; filled here.
 * Returns: (transfer full) HaPowerOffOrder.
 */
GArray *ha_power_off_guests(const HaPowerOff *state, const HaView *view, GHashTable *asked);

/** ha_power_off_due - is it time for this host to power off? Pre: @state->end_ms. */
gboolean ha_power_off_due(const HaPowerOff *state, const HaView *view);

/** ha_power_off_running_on - Returns: borrowed: the host on which @vm runs; NULL: none that reports. */
const char *ha_power_off_running_on(const HaView *view, const char *vm);

#endif
