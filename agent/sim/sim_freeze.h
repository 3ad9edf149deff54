/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_freeze - simulate a hactld that freezes and resumes, as with SIGSTOP and SIGCONT or on a swapping host: it stays
 * a member of the corosync group, but sends nothing. An admin must still get an answer, whichever host is the leader.
 */
#ifndef SIM_FREEZE_H
#define SIM_FREEZE_H

#include "agent/sim/sim_world.h"

/** sim_freeze_plan - one hactld, the leader's more often than not, stands still at some time before @until_ms. */
void sim_freeze_plan(Sim *sim, gint64 until_ms);
/**
 * sim_freeze_leader - now, for a drawn time. While it lasts, and after it, an admin asks for something.
 * Fails with SIM_NO_PROGRESS when he gets no answer. Nothing else may be broken.
 */
void sim_freeze_leader(Sim *sim);

#endif
