/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_alerts_kept - the rule by which the leader stores each host's hardware alerts in the node attribute
 * `hactl-alerts`: those that its sensors report, and those raised by hand.
 */
#ifndef HA_ALERTS_KEPT_H
#define HA_ALERTS_KEPT_H

#include "agent/core/ha_core.h"

#define HA_ALERTS_KEPT_PAUSE_MS                                                                                        \
    30000 /* an end that has stood so long is written: what comes and goes costs no write each time */

/**
 * ha_alerts_kept_shown - the alerts of @node as an admin is to see them: with those that its sensors have reported and
 * the leader has not written yet, which it does not while VMs migrate.
 * @ret_grade: nullable; the host's grade with them.
 *
 * Returns: (transfer full) HaAlert*.
 */
GPtrArray *ha_alerts_kept_shown(const HaView *view, const HaConfigNode *node, HaHealthGrade *ret_grade);

/** ha_alerts_kept_request_do - @request: of a HA_REQUEST_ALERT_ kind. */
void ha_alerts_kept_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
