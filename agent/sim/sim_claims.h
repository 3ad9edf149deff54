/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_claims - check that hactl's statements "completed" and "empty" agree with the simulated hosts, and that a restart
 * is never called a migration. Events are judged by their kind and typed fields, never by their wording.
 */
#ifndef SIM_CLAIMS_H
#define SIM_CLAIMS_H

#include "agent/sim/sim_world.h"

/** sim_claims_note - @leader raises the event @note, for the first time. */
void sim_claims_note(Sim *sim, guint leader, const HaNote *note);
/** sim_claims_look - check the drain states that the leader shows. Called about once a second. */
void sim_claims_look(Sim *sim);
/** sim_claims_was_drained_away - has the last drain of @node migrated @vm away, and nothing moved or restarted it
 * since? */
gboolean sim_claims_was_drained_away(const Sim *sim, guint vm, guint node);

#endif
