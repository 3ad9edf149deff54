/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_flow - does data still move between a host and a pool whose probe gets no answer? Pure.
 *
 * A probe waits in the same queue as the requests of a copy, merge or backup, so a timeout does not tell saturated
 * storage from hung storage. The kernel's counters do (agent/io/storage/io_flow.h). Storage makes progress when
 * HA_FLOW_BYTES have moved within HA_FLOW_WINDOW_MS. Less is no evidence: pings, lease renewals, reconnections and the
 * storage heartbeat can go on beside a hang. Source: docs/storage.md, "Saturated storage".
 */
#pragma once

#include <glib.h>

#define HA_FLOW_BYTES ((guint64)64 << 10)
#define HA_FLOW_WINDOW_MS 10000

/* One connection or block device. */
typedef struct {
    guint64 id;
    guint64 bytes;      /* that have arrived, in both directions, since any fixed time */
    guint32 ignored_ms; /* for so long the server has not acknowledged what was sent; 0: nothing is outstanding */
} HaFlowCounter;

/* All zero at first. */
typedef struct {
    GArray *counters; /* HaFlowCounter: of the last sample */
    gint64 since_ms;  /* the beginning of the window */
    guint64 bytes;    /* moved in it */
} HaFlow;

/**
 * ha_flow_sample - take the counters of one pool; to be called about once a second.
 * @counters: (transfer full) HaFlowCounter, in any order. One that the last sample lacked counts from now on.
 * @now_ms: monotonic.
 *
 * A connection that is ignored for a whole window is a hang, whatever the pool's other connections carry.
 * Returns: whether this sample shows progress.
 */
gboolean ha_flow_sample(HaFlow *flow, GArray *counters, gint64 now_ms);

void ha_flow_clear(HaFlow *flow);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaFlow, ha_flow_clear)
