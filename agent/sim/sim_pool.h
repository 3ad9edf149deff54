/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_pool - simulate hosts that lose access to storage: the effect on VMs, how it appears in reports, and the checks
 * of hactl's guarantees about it.
 */
#ifndef SIM_POOL_H
#define SIM_POOL_H

#include "agent/sim/sim_world.h"

/** sim_pool_draw - in a quarter of the seeds the VMs lie on pools. Before sim_start. The draws are its own. */
void sim_pool_draw(Sim *sim);
/** sim_pool_plan - hosts lose them before @until_ms, one or all at once. */
void sim_pool_plan(Sim *sim, gint64 until_ms);
/** sim_pool_set - @node reaches @pool, 1 to SIM_POOLS, no longer, or again. */
void sim_pool_set(Sim *sim, guint node, guint pool, gboolean lost);
/** sim_pool_heal - every host reaches all of them. */
void sim_pool_heal(Sim *sim);

/** sim_pool_lost - does @node not reach the pool that @vm lies on? */
gboolean sim_pool_lost(const Sim *sim, guint node, guint vm);
/** sim_pool_hangs - the same, where pools hang rather than give errors: nothing of @vm completes there. */
gboolean sim_pool_hangs(const Sim *sim, guint node, guint vm);
/** sim_pool_stop_fails - a stop of @vm, which hangs on @node: is its delay over, so that the agent gives up? */
gboolean sim_pool_stop_fails(const Sim *sim, guint node, guint vm);
/** sim_pool_monitor - the agent lets VMs go on that stand still; without their storage they stand still again. */
void sim_pool_monitor(Sim *sim);

/** sim_pool_needs - what @vm's definition names of it, put into @needs. */
void sim_pool_needs(const Sim *sim, const SimVm *vm, HaNeeds *needs);
/** sim_pool_report - what the probes of @node say, put into @report, whose VMs are there. */
void sim_pool_report(const Sim *sim, guint node, HaReport *report);
/** sim_pool_pins - are these moves, about to be written, permitted as far as storage is concerned? */
void sim_pool_pins(Sim *sim, const GPtrArray *changes);

#endif
