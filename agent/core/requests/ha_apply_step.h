/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_apply_step - a large manifest is written in steps, so that Pacemaker is never given more work than it can do
 * while it stays responsive. Pure.
 *
 * Each step checks the whole manifest again, and writes what is next. The first has everything that causes no action
 * on a VM: groups, policies, sites and the VMs' membership. VMs are then removed, stopped, redefined, and at last
 * added and started, a group after those that it waits for. Groups and properties are removed in the last step.
 */
#ifndef HA_APPLY_STEP_H
#define HA_APPLY_STEP_H

#include "agent/core/requests/ha_apply.h"

#define HA_APPLY_STEP_VMS 200u     /* that one step may change */
#define HA_APPLY_STEP_ACTIONS 200u /* probes, starts, stops and the like that it may cause; fewer among many VMs */

/** ha_apply_step_actions - Returns: that limit in a cluster of @n_vms. */
guint ha_apply_step_actions(guint n_vms);

/**
 * ha_apply_step - cut @apply's changes and lines down to its next step.
 * @apply: of ha_apply_plan for @view and @manifest, without refusals.
 *
 * Returns: how many VMs are left for later steps.
 */
guint ha_apply_step(const HaView *view, const HaManifest *manifest, HaApply *apply);

/** ha_apply_step_answer - the leader's answer to a step. Returns: (transfer full). */
char *ha_apply_step_answer(guint n_written, guint n_left);

#endif
