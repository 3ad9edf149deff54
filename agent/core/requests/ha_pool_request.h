/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_request - add and remove the cluster property of a named pool (ha_pool_spec.h).
 *
 * The requesting hactl has already set up and tested the pool on all hosts. The leader checks only for what could
 * conflict between two admins.
 */
#ifndef HA_POOL_REQUEST_H
#define HA_POOL_REQUEST_H

#include "agent/core/ha_core.h"

void ha_pool_request_add(HaCore *core, const HaRequest *request, GPtrArray *effects);
void ha_pool_request_remove(HaCore *core, const HaRequest *request, GPtrArray *effects);
/** ha_pool_request_record - answer a HA_REQUEST_POOL_CHANGED. */
void ha_pool_request_record(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
