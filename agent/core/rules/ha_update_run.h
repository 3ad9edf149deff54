/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update_run - the rolling update. For one host at a time: drain, install, reboot, check the host, and move its VMs
 * back.
 *
 * The admin's request and the progress are stored in the configuration (ha_update.h), and each host's result is in its
 * report (ha_update_said.h). A leader needs nothing else to continue.
 */
#ifndef HA_UPDATE_RUN_H
#define HA_UPDATE_RUN_H

#include "agent/core/ha_core.h"
#include "agent/core/plan/ha_update_plan.h"

#define HA_UPDATE_WHY "hactl update" /* the note on the drains that it begins */

/** ha_update_run_of - Returns: (transfer full); NULL: no update is under way. */
HaUpdate *ha_update_run_of(const HaConfig *config);

/** ha_update_run_plan - as ha_core_plan_update, of all that @wanted asks for. Returns: (transfer full) HaUpdateTurn*.
 */
GPtrArray *ha_update_run_plan(const HaCore *core, const HaUpdate *wanted);

/** ha_update_run_save - the change that makes @update what is; NULL: no update is under way any more. */
HaChange *ha_update_run_save(const HaUpdate *update);

/** ha_update_run_note - @node, @text: nullable, copied. Returns: (transfer full). */
HaNote *ha_update_run_note(HaNoteKind kind, const char *node, const char *text);

/** ha_update_run_names - "node1, node2". @names: char*. Returns: (transfer full). */
char *ha_update_run_names(const GPtrArray *names);

/** ha_update_run_sentence - how far it is, for whoever asks. Returns: (transfer full). */
char *ha_update_run_sentence(const HaUpdate *update);

/** ha_update_run_left_out - name in the last @note of @update the hosts that it has not updated. @unfinished: nullable,
 * one that it has begun. */
void ha_update_run_left_out(const HaUpdate *update, const char *unfinished, HaNote *note);

#endif
