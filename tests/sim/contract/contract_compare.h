/* SPDX-License-Identifier: GPL-2.0-or-later */
/* contract_compare - asks the fake Pacemaker and crm_simulate what they would do next with each VM. */
#pragma once

#include "agent/sim/sim_world.h"

/** contract_fake_next - the action for VM @index, in words. @chosen: from sim_schedule(). Returns: (transfer full). */
char *contract_fake_next(const Sim *sim, const guint *chosen, guint index);

/** contract_compare - prints each difference after @what. Returns: their number. */
guint contract_compare(const Sim *sim, const char *what);
