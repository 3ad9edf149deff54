/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_guest - simulate guests that hang or never answer, and their hosts' reports. Checks that no other VM is restarted
 * as unhealthy.
 */
#ifndef SIM_GUEST_H
#define SIM_GUEST_H

#include "agent/sim/sim_world.h"

/** sim_guest_boots - @vm starts anew. */
void sim_guest_boots(SimVm *vm);
/** sim_guest_hang - it answers no more. */
void sim_guest_hang(Sim *sim, guint vm);
/** sim_guest_report - how it is, as its host says where its group has it looked at. */
void sim_guest_report(const Sim *sim, guint vm, HaReportVm *report);
/** sim_guest_check - is each VM that is to be restarted for its guest ill? Fails with SIM_UNEXPLAINED. */
void sim_guest_check(Sim *sim, const GPtrArray *changes);
/** sim_guest_play - all is at rest: some guests hang, some have never answered; each is restarted, or left alone. */
void sim_guest_play(Sim *sim);

#endif
