/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_undrain_request - `hactl undrain`: end the drain of hosts, and optionally bring their VMs back. */
#ifndef HA_UNDRAIN_REQUEST_H
#define HA_UNDRAIN_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_undrain_refusal - Returns: (transfer full) why @request, an UNDRAIN, is refused now; NULL if it is not. Hosts
 * that do not exist are skipped. */
char *ha_undrain_refusal(const HaCore *core, const HaRequest *request);

void ha_undrain_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
