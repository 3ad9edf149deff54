/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_shutdown_request - `hactl shutdown`, with --cancel and --resume (ha_shutdown.h). */
#ifndef HA_SHUTDOWN_REQUEST_H
#define HA_SHUTDOWN_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_shutdown_request_begin - a repeated request succeeds, and can only bring the deadline forward. */
void ha_shutdown_request_begin(HaCore *core, const HaRequest *request, GPtrArray *effects);
void ha_shutdown_request_cancel(HaCore *core, const HaRequest *request, GPtrArray *effects);
void ha_shutdown_request_resume(HaCore *core, const HaRequest *request, GPtrArray *effects);

/** ha_shutdown_request_refuse - answer a request of another kind. Pre: ha_shutdown_holds. */
void ha_shutdown_request_refuse(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
