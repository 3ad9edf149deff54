/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_host_leaves - drain a host that is being shut down (docs/internals/states.md, rule R24).
 *
 * The host announces its shutdown in its reports (HaReport.leaving_s), and nothing is written to the CIB for it. When
 * the host is back, its reports no longer have that, and it is in service again. Until then it counts as drained,
 * whichever host is the leader.
 */
#ifndef HA_HOST_LEAVES_H
#define HA_HOST_LEAVES_H

#include "agent/core/ha_core.h"

#define HA_HOST_LEAVES_BY "shutdown"     /* who asked for the drain, as displays name it */
#define HA_HOST_LEAVES_PATIENCE_MS 15000 /* without a leader, or any other way on: the host goes */

/** ha_host_leaves_may_stop - may a shutdown shut @vm down when no other host can take it? Not what Pacemaker does not
 * manage, or is in the middle of moving. */
gboolean ha_host_leaves_may_stop(const HaView *view, const char *vm);

/** ha_host_leaves_state - how far the host of @node is. @node: its wish is a shutdown's. Returns: MOVING, SETTLING,
 * DONE, or PARTIAL when only VMs are left that hactl may not touch. */
HaDrainState ha_host_leaves_state(const HaCore *core, const HaConfigNode *node);

/* What the host that waits sees. */
typedef struct {
    gint64 now_ms;      /* monotonic */
    gint64 left_ms;     /* until its time is over; G_MAXINT64 unknown */
    gboolean answers;   /* its hactld does */
    gboolean leads;     /* some host leads a quorate cluster */
    gboolean leaving;   /* the cluster knows that it leaves */
    HaDrainState state; /* of this host */
    gboolean drained;   /* and was before: nothing is started there, whether the cluster knows or not */
} HaLeaveSight;

typedef enum {
    HA_LEAVE_WAIT,
    HA_LEAVE_EMPTY,    /* every VM has left or is shut down */
    HA_LEAVE_OVER,     /* the time is over */
    HA_LEAVE_HOPELESS, /* for HA_HOST_LEAVES_PATIENCE_MS nobody could have helped */
} HaLeaveVerdict;

/** ha_host_leaves_judge - may the host go on with its shutdown? @hopeless_since_ms: in and out, 0 at first. */
HaLeaveVerdict ha_host_leaves_judge(const HaLeaveSight *sight, gint64 *hopeless_since_ms);

#endif
