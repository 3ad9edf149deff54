/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_off - check that all guarantees would still hold if the hosts that hactl suggests (ha_plan_off.h) were powered
 * off.
 */
#ifndef SIM_OFF_H
#define SIM_OFF_H

#include "agent/sim/sim_world.h"

/** sim_off_plan - all is at rest: wait until the VMs' load is known, ask the leader, and judge what it says by what the
 * fakes know. Fails with SIM_RULE_BROKEN. */
void sim_off_plan(Sim *sim);

#endif
