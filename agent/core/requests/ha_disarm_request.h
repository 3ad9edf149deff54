/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_disarm_request - `hactl disarm` and `hactl arm`, and what is refused between them (docs/internals/states.md, rule
 * R30).
 */
#ifndef HA_DISARM_REQUEST_H
#define HA_DISARM_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_disarm_request_do - answer a HA_REQUEST_DISARM or _ARM. */
void ha_disarm_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

/** ha_disarm_request_refusal - Returns: (transfer full) what a disarmed cluster answers to a request. */
char *ha_disarm_request_refusal(const HaConfig *config);

#endif
