/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_clock - the cluster's agreed time. A host's clock may be years off, because its battery was empty or somebody set
 * it. Pure.
 *
 * Times that outlive a leader (the start of a drain, the deadline for a guest's shutdown) are Unix times in the CIB,
 * and the next leader compares them with its own time. So every hactld uses the time on which more than half of the
 * hosts' reports agree, even if its own clock differs. Without such a majority, as with two hosts, each host uses its
 * own clock.
 */
#ifndef HA_CLOCK_H
#define HA_CLOCK_H

#include "agent/core/model/ha_view.h"

#define HA_CLOCK_APART_MS 30000 /* clocks that differ by less agree: NTP keeps them within a second */

/** ha_clock_now - the time that counts, in Unix ms. @view: now_ms is the present. @own_ms: this host's clock. */
gint64 ha_clock_now(const HaView *view, gint64 own_ms);

/** ha_clock_agreed - do more than half of the hosts that are heard agree? */
gboolean ha_clock_agreed(const HaView *view);

/** ha_clock_off_s - by how much @node's clock is ahead of the time that more than half of the hosts agree on. Returns:
 * 0 when it agrees, or nobody knows. */
gint64 ha_clock_off_s(const HaView *view, const char *node);

/** ha_clock_ahead_s - by how much @node's own clock is ahead of the view's time, with or without a majority.
 * Returns: 0 when it agrees, is behind, or nobody knows. */
gint64 ha_clock_ahead_s(const HaView *view, const char *node);

/** ha_clock_skew_s - by how much the time that @node goes by is ahead of the view's: what its hactld writes bears it.
 */
gint64 ha_clock_skew_s(const HaView *view, const char *node);

/**
 * ha_clock_end_ms - when something ends that was to last from @since_s to @until_s, by whoever wrote that. To be asked
 * once, when it is first seen: no clock that jumps later changes the answer.
 * The writer's clock may have been another, and years off. Where the present is far from the two, the whole time counts
 * from now.
 * Returns: monotonic ms; in the past when its time is over.
 */
gint64 ha_clock_end_ms(const HaView *view, gint64 since_s, gint64 until_s);

#endif
