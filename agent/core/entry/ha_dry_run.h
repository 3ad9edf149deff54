/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_dry_run - what --dry-run shows for a request that moves VMs. Both hactld and the simulator use it. */
#ifndef HA_DRY_RUN_H
#define HA_DRY_RUN_H

#include "agent/core/ha_core.h"

/**
 * ha_dry_run_plan - the migrations that @request would cause now.
 * @request: DRAIN, UNDRAIN, MIGRATE, BALANCE, EVEN_MEMORY, PLAN_OFF or ALERT_RAISE; every name in it exists.
 * Returns: (transfer full).
 */
HaPlan *ha_dry_run_plan(const HaCore *core, const HaRequest *request);

/**
 * ha_dry_run_refusal - why @request would be refused for a reason that its plan does not show.
 * @request: as above, or UPDATE.
 * Returns: (transfer full); NULL if the plan gives the verdict.
 */
char *ha_dry_run_refusal(const HaCore *core, const HaRequest *request);

#endif
