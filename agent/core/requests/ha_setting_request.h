/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_setting_request - `hactl config set` and `unset`: one cluster property, and an event that names the admin.
 */
#ifndef HA_SETTING_REQUEST_H
#define HA_SETTING_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_setting_request_do - answer a HA_REQUEST_CONFIG_SET or HA_REQUEST_CONFIG_UNSET. A change that has a risk
 * (ha_setting_risk) needs `force`. One that changes nothing succeeds without a write or an event. */
void ha_setting_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
