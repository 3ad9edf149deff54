/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_disarmed - while the cluster is disarmed the leader does nothing by itself (docs/internals/states.md, rule R30).
 *
 * It reports hosts that are lost meanwhile, warns before the period ends, and afterwards removes the disarm record from
 * the configuration. Nothing depends on that, because Pacemaker itself ends the disarm when its time is over
 * (ha_disarm.h).
 */
#ifndef HA_DISARMED_H
#define HA_DISARMED_H

#include "agent/core/ha_core.h"

#define HA_DISARMED_WARN_S 300 /* before the end: hosts that are silent then would be fenced */

/** ha_disarmed_lost - the first host that Pacemaker will fence when the cluster is armed. Returns: borrowed, nullable.
 */
const HaConfigNode *ha_disarmed_lost(const HaConfig *config);

/** ha_disarmed_said - "by root@node1, for 45 min: a new switch". Returns: (transfer full). */
char *ha_disarmed_said(const HaDisarm *disarm);

/** ha_disarmed_resume - resume the paused monitors. @changes: HaChange*, appended to; nullable. Returns: how many. */
guint ha_disarmed_resume(const HaConfig *config, GPtrArray *changes);

#endif
