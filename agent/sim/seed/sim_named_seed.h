/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_named_seed - a seed's named placement rules, which overlap with each other and with its groups, and the changes
 * that its admins ask for later. They have a generator of their own, so that no other draw of the seed changes.
 */
#pragma once

#include "agent/sim/sim_world.h"

/** sim_named_seed_rule - any rule that names VMs, groups, hosts and sites of @sim. Returns: (transfer full). */
HaPlacement *sim_named_seed_rule(const Sim *sim, GRand *rand, guint number);

/** sim_named_seed_draw - before the start, when all VMs and groups exist. Only rules that hactl would accept. */
void sim_named_seed_draw(Sim *sim);

/** sim_named_seed_plan - requests that add, change, disable and remove rules, until @until_ms. */
void sim_named_seed_plan(Sim *sim, gint64 until_ms);
