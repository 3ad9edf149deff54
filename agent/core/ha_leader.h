/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_leader - who leads: the oldest member of the quorate partition (docs/internals/states.md, rule R1). */
#ifndef HA_LEADER_H
#define HA_LEADER_H

#include "agent/core/model/ha_view.h"

#define HA_LEADER_SILENCE_MS 20000 /* a member without a report for so long does not lead: its hactld hangs */
#define HA_LEADER_AWAKE_MS 5000    /* a host that did nothing for so long stood still itself */
#define HA_LEADER_PATIENCE_MS 5000 /* a member that has not spoken by then is taken for younger than all that have */

/**
 * ha_leader_pick - the leader's node name.
 * @members_since_ms: when the membership last changed.
 * @incumbent: nullable; who led before this step.
 * Oldest = lowest joined, then lowest node id. While a member has not spoken and the patience lasts, the incumbent
 * leads on if it is still there, and nobody if there is none: the silent one might be older.
 * Who has sent no report for HA_LEADER_SILENCE_MS is passed over until it is heard again, unless that is so of all.
 *
 * Returns: borrowed from the view; NULL when not quorate, or nobody can lead yet.
 */
const char *ha_leader_pick(const HaView *view, gint64 members_since_ms, const char *incumbent);

/** ha_leader_oldest - the oldest member that has spoken, whoever leads. Returns: borrowed from the view, nullable. */
const char *ha_leader_oldest(const HaView *view);

#endif
