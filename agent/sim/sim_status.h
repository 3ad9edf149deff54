/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_status - what `hactl status` shows on a simulated host: the real view, through the wire, to the real client. */
#ifndef SIM_STATUS_H
#define SIM_STATUS_H

#include "agent/core/problem/ha_finding.h"
#include "agent/sim/sim_world.h"

/** sim_status_problems - @node: its hactld runs. Returns: (transfer full) HaFinding*. */
GPtrArray *sim_status_problems(const Sim *sim, guint node);

#endif
