/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_load_seed - a seed on a reference cluster: one host runs short of something, or is drained. Balancing has to end
 * the shortage with few migrations of suitable VMs, and then stay still. A drain has to take about as long as planned.
 */
#pragma once

#include "agent/sim/sim_world.h"

/** sim_load_seed_play - @sim: from sim_load_cluster, and started. */
void sim_load_seed_play(Sim *sim);
