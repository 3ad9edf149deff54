/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_drain_request - handle an admin's request to drain hosts. It is written as one change. Draining several hosts at
 * once is refused if one of their VMs would have no target host.
 */
#ifndef HA_DRAIN_REQUEST_H
#define HA_DRAIN_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_drain_request_do - @request: of HA_REQUEST_DRAIN. */
void ha_drain_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
