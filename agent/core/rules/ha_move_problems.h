/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_move_problems - findings about migrations that depend on the core's internal state as well as on the view. */
#pragma once

#include "agent/core/ha_core.h"

/**
 * ha_move_problems_add - pins that are kept, returns that wait, drains past their deadline, busy VMs that
 * Pacemaker tries to migrate, and failed moves of the balancer or of a rule repair.
 * @findings: HaFinding*; added to. Nothing is added while the core has no configuration.
 */
void ha_move_problems_add(const HaCore *core, GPtrArray *findings);
