/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_progress - the liveness check: work that can be done must get done (docs/internals/measurements.md has the
 * times).
 *
 * SIM_STALLED    A migration that hactl owes (sim_work.h) has been possible for too long.
 * SIM_UNNAMED    Work waits, and no problem of `hactl status` names its obstacle.
 * SIM_SPINS      hactl begins the move of one VM too often within a minute.
 * SIM_RESTARTED  A host's shutdown stops a VM that could have migrated.
 *
 * The clocks run only while no fault is in effect. The check makes no random draws.
 */
#ifndef SIM_PROGRESS_H
#define SIM_PROGRESS_H

#include "agent/sim/sim_world.h"

#define SIM_PROGRESS_MS 600000 /* from the end of the last obstacle until the VM has moved */

SimProgress *sim_progress_new(void);
void sim_progress_free(SimProgress *progress);

/** sim_progress_watch - look at the cluster every few seconds from now on. Without it, nothing is checked. */
void sim_progress_watch(Sim *sim);
/** sim_progress_await - watch, and run until no work is possible any more. Returns: FALSE if a check has failed. */
gboolean sim_progress_await(Sim *sim);

/** sim_progress_changes - a transaction of hactl's is about to be applied. @changes: HaChange*. */
void sim_progress_changes(Sim *sim, const GPtrArray *changes);
/** sim_progress_note - the leader has raised this event. */
void sim_progress_note(Sim *sim, const HaNote *note);

#endif
