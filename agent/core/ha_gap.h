/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_gap - the periods (gaps) in which the host states that Pacemaker reports cannot be trusted
 * (docs/internals/states.md, Gaps).
 *
 * When one of Pacemaker's daemons is restarted, this host may lose the CIB, get one without a status section, or get
 * one that calls running hosts offline or unclean until they have joined the DC again. During such a gap the view keeps
 * the last configuration from before it, and says what is awaited. No rule runs, and commands wait.
 */
#ifndef HA_GAP_H
#define HA_GAP_H

#include "agent/core/model/ha_view.h"

#define HA_GAP_MS 60000 /* after this, the view shows what Pacemaker says */

/* A fact in a host's report. Its value is 1 during a gap there, and 0 while Pacemaker is stopped there. */
#define HA_GAP_FACT "pacemaker-away"

typedef struct HaGap HaGap;

HaGap *ha_gap_new(void);
void ha_gap_free(HaGap *gap);

/**
 * ha_gap_put - the newest configuration, which the next ha_gap_look() passes on or holds back.
 * @config: (transfer full); NULL if the CIB cannot be read.
 * @returning: without @config: Pacemaker is still running on this host, or starting.
 */
void ha_gap_put(HaGap *gap, HaConfig *config, gboolean returning);

/**
 * ha_gap_look - at each step: set @view's config and awaited, and HaConfigNode.unjoined.
 * Returns: if the view has a current configuration again after a time without one, when that time began (monotonic);
 * else 0.
 */
gint64 ha_gap_look(HaGap *gap, HaView *view);

/** ha_gap_deadline_ms - Returns: when the present gap ends at the latest (monotonic); G_MAXINT64 if there is none. */
gint64 ha_gap_deadline_ms(const HaGap *gap);

/** ha_gap_is_stopped, ha_gap_is_open - what @report, which is nullable, says in HA_GAP_FACT. */
gboolean ha_gap_is_stopped(const HaReport *report);
gboolean ha_gap_is_open(const HaReport *report);

#endif
