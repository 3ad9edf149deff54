/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_placement_request - an admin adds, changes or removes a named placement rule. */
#pragma once

#include "agent/core/ha_core.h"

/** ha_placement_request_set - HA_REQUEST_RULE_SET. The answer lists the migrations that the rule will cause, one on
 * each further line. The leader's repair (ha_repair.h) carries them out. */
void ha_placement_request_set(HaCore *core, const HaRequest *request, GPtrArray *effects);

/** ha_placement_request_remove - HA_REQUEST_RULE_REMOVE. */
void ha_placement_request_remove(HaCore *core, const HaRequest *request, GPtrArray *effects);
