/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_outcome - what `hactl-sim whatif` prints: the timeline, and what became of each VM, as text or as JSON. */
#ifndef SIM_OUTCOME_H
#define SIM_OUTCOME_H

#include "agent/sim/sim_world.h"

typedef struct {
    guint was[SIM_VMS_MAX]; /* each VM's host at the beginning; SIM_NOBODY none */
    guint first_line;       /* of the story */
    gint64 zero_ms;
    const char *unsettled; /* nullable, borrowed: why the cluster is not stable after patience_s */
    int patience_s;
} SimOutcome;

/** sim_outcome_begin - note how things stand, before the commands are carried out. Resets the VMs' counters. */
void sim_outcome_begin(Sim *sim, SimOutcome *ret_outcome);

/** sim_outcome_down - Returns: how many VMs should run and do not. */
guint sim_outcome_down(const Sim *sim);

void sim_outcome_print(const Sim *sim, const SimOutcome *outcome);
/** sim_outcome_print_json - one object, as hactl-sim(1) describes it. */
void sim_outcome_print_json(const Sim *sim, const SimOutcome *outcome);

#endif
