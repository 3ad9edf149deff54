/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_dry_run - check that dry runs are accurate. Each admin request is first evaluated as a dry run, which must give
 * the same verdict as the real request.
 */
#ifndef SIM_DRY_RUN_H
#define SIM_DRY_RUN_H

#include "agent/sim/sim_world.h"

/** sim_dry_run_list_new - Returns: (transfer full) an empty list for SimTruth.asked. */
GPtrArray *sim_dry_run_list_new(void);
/** sim_dry_run_ask - the core of @node is about to get @request. */
void sim_dry_run_ask(Sim *sim, guint node, const HaRequest *request);
/** sim_dry_run_effect - the core of @node asks for @effect, which may be the verdict on such a request. */
void sim_dry_run_effect(Sim *sim, guint node, const HaEffect *effect);

#endif
