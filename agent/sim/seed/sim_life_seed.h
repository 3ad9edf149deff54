/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_life_seed - generate the scenario for a seed of `hactl-sim search --life`. Admins drain, return, migrate and
 * balance; hosts raise alerts, reboot and fail; and the ordinary events of sim_life.h occur in every phase of the
 * migrations. A quarter of the seeds have the faults of sim_faults.h as well. Then the obstacles are removed, and the
 * work must complete (sim_progress.h).
 */
#ifndef SIM_LIFE_SEED_H
#define SIM_LIFE_SEED_H

#include "agent/sim/sim_world.h"

/** sim_life_seed_balances - is this seed about balancing? Then its cluster must have no groups. */
gboolean sim_life_seed_balances(guint64 seed);
/** sim_life_seed_draw - complete the cluster, before sim_start(). */
void sim_life_seed_draw(Sim *sim);
/** sim_life_seed_play - run the events. Obstacles may remain. Returns: TRUE if there are faults to heal. */
gboolean sim_life_seed_play(Sim *sim);
/** sim_life_seed_finish - when the faults are over: remove the obstacles, and wait for the work after each kind. */
void sim_life_seed_finish(Sim *sim);

#endif
