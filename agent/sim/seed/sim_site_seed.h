/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_site_seed - generate the scenario for a seed of `search --sites`: two sites of equal size, a quorum server, and
 * one fencing method. While admins drain hosts and migrate VMs, one site loses its power or its link.
 *
 * In half of the seeds the failure lasts, and nothing else goes wrong but migrations and, sometimes, every hactld. Then
 * the outcome is checked: exactly one site has quorum and runs every VM that fits, or, where the quorum server or the
 * fence devices were lost with the site, no VM is restarted. In the other seeds, sites fail and return at any moment,
 * among the faults of sim_faults.h, and the checks of every step apply.
 */
#ifndef SIM_SITE_SEED_H
#define SIM_SITE_SEED_H

#include "agent/sim/sim_world.h"

/** sim_site_seed_draw - before sim_start. @sim: has an even number of hosts. */
void sim_site_seed_draw(Sim *sim);

/** sim_site_seed_play - run until @until_ms at least, when the admins are done. Both sites end with power and link. */
void sim_site_seed_play(Sim *sim, gint64 until_ms);

#endif
