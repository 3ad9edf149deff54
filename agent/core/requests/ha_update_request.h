/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update_request - handle an admin's request to start, resume or stop a rolling update of the hosts
 * (ha_update_run.h).
 */
#ifndef HA_UPDATE_REQUEST_H
#define HA_UPDATE_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_update_request_do - @request: of HA_REQUEST_UPDATE, HA_REQUEST_UPDATE_STOP. */
void ha_update_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);
/** ha_update_request_busy - Returns: (transfer full) the refusal if another update keeps @wanted from starting, or
 * NULL. */
char *ha_update_request_busy(const HaConfig *config, const HaUpdate *wanted);

#endif
