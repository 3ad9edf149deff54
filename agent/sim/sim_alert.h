/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_alert - simulate hardware alerts: when hosts raise them, how they appear in reports, and the checks of hactl's
 * guarantees about them.
 */
#ifndef SIM_ALERT_H
#define SIM_ALERT_H

#include "agent/sim/sim_world.h"

/** sim_alert_plan - in a third of the seeds hosts warn before @until_ms, one or several at once, and an admin looks.
 * The draws are its own: they leave the others as they are. */
void sim_alert_plan(Sim *sim, gint64 until_ms);
/** sim_alert_set - the hardware of @node is in this state from now on. */
void sim_alert_set(Sim *sim, guint node, HaHealthGrade grade);
/** sim_alert_begin - before the start: the cluster already knows that the hardware of @node has this @grade. */
void sim_alert_begin(Sim *sim, guint node, HaHealthGrade grade, gboolean acked);
/** sim_alert_ask - an admin's ack of all alerts of @node. Returns: (transfer full). */
HaRequest *sim_alert_ack(Sim *sim, guint node);
/** sim_alert_report - what its sensor says, put into @report. */
void sim_alert_report(const Sim *sim, guint node, HaReport *report);

/** sim_alert_picture - what a planted bug makes of a node's alerts. */
void sim_alert_picture(const Sim *sim, HaConfigNode *picture);
/** sim_alert_pins - are these moves, about to be written by @writer, permitted as far as they are made for hardware's
 * sake? */
void sim_alert_pins(Sim *sim, guint writer, const GPtrArray *changes);

#endif
