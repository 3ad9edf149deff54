/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_grace - after an outage of the cluster network, the last hosts get a moment to return before they are fenced.
 * Pure.
 *
 * Links come back one by one. Pacemaker means to wait 5 s after it has gained quorum, but the election of a DC runs the
 * scheduler at once (2.1.5 and 3.0.0, crm_update_quorum()). No property can delay that run alone, and none may be
 * written without quorum. So each host pauses its controller (ra_pause.h), which keeps the election from ending.
 */
#pragma once

#include <glib.h>

/* pacemakerd asks the controller every 6 or 7 s, and kills it at the fifth miss in a row. */
#define RA_GRACE_MS 10000
#define RA_GRACE_REST_MS 10000

#define RA_GRACE_HOSTS 64U

/* All 0 at first. */
typedef struct {
    guint32 missing[RA_GRACE_HOSTS]; /* the hosts that have left, and are not back; 0: a free slot */
    gboolean joined;                 /* one of them has returned since the last count with quorum */
    gboolean quorate;
    gboolean sbd;    /* set by the caller: it resets the host unless the controller soon records that quorum is back */
    gint64 until_ms; /* of the latest pause */
} RaGrace;

void ra_grace_member(RaGrace *grace, guint32 node_id, gboolean member);

/** ra_grace_counted - the votes of a membership are in. @now_ms: monotonic.
 * Returns: for how many ms from now the controller is to be paused; 0: it is to run. */
guint ra_grace_counted(RaGrace *grace, gboolean quorate, gint64 now_ms);
