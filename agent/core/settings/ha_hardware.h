/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_hardware - which alert is the cause of a host's grade, and how messages name it. */
#ifndef HA_HARDWARE_H
#define HA_HARDWARE_H

#include "agent/core/model/ha_view.h"

#define HA_EVACUATE_BY "hardware" /* who asked for an evacuation's moves, as displays name it */

/* A fact without a subject: the host's hactld understands a mute that ends by itself. */
#define HA_HARDWARE_TIMED_MUTE "timed-mute"

/**
 * ha_hardware_cause - name the worst alert that counts for the grade of @node, as ha_alert_label does.
 * @node: nullable.
 * Returns: (transfer full) never NULL: a general phrase if there is no such alert.
 */
char *ha_hardware_cause(const HaView *view, const char *node);

/** ha_hardware_evacuates - is @vm's current move part of an evacuation from failing hardware? */
gboolean ha_hardware_evacuates(const HaConfigVm *vm);

/** ha_hardware_muted - the alerts of @node that are muted, have not ended, and are critical or would make the host
 * failing. Returns: (transfer container) HaAlert*, one for each fault. */
GPtrArray *ha_hardware_muted(const HaView *view, const HaConfigNode *node);

/** ha_hardware_timed_mute_refusal - Returns: (transfer full) why a mute cannot have an end yet; NULL if it can. */
char *ha_hardware_timed_mute_refusal(const HaView *view);

#endif
