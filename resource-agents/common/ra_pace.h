/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_pace - slows Pacemaker down to the pace of its fencers, without hactld.
 *
 * Every result of an action updates the CIB, and in a large cluster each update costs pacemaker-fenced several times as
 * much as the CIB manager. Nothing in Pacemaker waits for the fencer. While it has a backlog it fences nobody, and
 * after half a minute pacemakerd kills it. So hactl-guard reports a backlog to all hosts (ra_backlog.h), and actions
 * hold back their results meanwhile. Together with batch-limit, that keeps further actions from beginning.
 */
#ifndef RA_PACE_H
#define RA_PACE_H

#include <glib.h>

#define RA_PACE_HOLD_MS 600 /* after the last report */

#define RA_PACE_SAMPLE_MS 250U

/* Numbers of samples; all 0 at first. */
typedef struct {
    guint busy;   /* in a row */
    guint idle;   /* since the last backlog */
    guint worked; /* since the last rest */
} RaPace;

/** ra_pace_sample - take in whether the fencer is @running or asleep. Pure. Returns: whether actions are to be held. */
gboolean ra_pace_sample(RaPace *pace, gboolean running);

/** ra_pace_hold - some fencer has a backlog at @now_us, which is monotonic. */
gboolean ra_pace_hold(const char *run_dir, gint64 now_us, GError **error);

/** ra_pace_wait - return when no fencer has a backlog, or at @until_us. */
void ra_pace_wait(const char *run_dir, gint64 until_us);

#endif
