/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_request - write and drop the property of a named pool (ha_pool_spec.h).
 *
 * The hactl that asks has set the pool up and tested it on all hosts. The leader decides only what two admins could
 * disagree about.
 */
#ifndef HA_POOL_REQUEST_H
#define HA_POOL_REQUEST_H

#include "agent/core/ha_core.h"

void ha_pool_request_add(HaCore *core, const HaRequest *request, GPtrArray *effects);
void ha_pool_request_remove(HaCore *core, const HaRequest *request, GPtrArray *effects);
/** ha_pool_request_record - answer a HA_REQUEST_POOL_CHANGED. */
void ha_pool_request_record(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
