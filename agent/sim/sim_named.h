/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_named - the CIB's named placement rules: what Pacemaker is told of them, and what the checks demand.
 *
 * The first part uses the product's own translation, which test_contract.c compares with the real scheduler. The second
 * part reads the rules and the groups' settings by itself.
 */
#pragma once

#include "agent/sim/sim_world.h"

/** sim_named_set - Returns: FALSE if @change is not about a named rule. */
gboolean sim_named_set(Sim *sim, const HaChange *change);
/** sim_named_put - add or replace a copy of @rule. */
void sim_named_put(Sim *sim, const HaPlacement *rule);
/** sim_named_write - after any change of rules, groups or members. */
void sim_named_write(Sim *sim);
/** sim_named_picture - add their properties to @config. */
void sim_named_picture(const Sim *sim, HaConfig *config);

/** sim_named_score - what Pacemaker makes of @vm's named rules about hosts on @node; -SIM_INFINITY for a ban. */
gint sim_named_score(const Sim *sim, const SimVm *vm, guint node);

/* ---- hard rules, named or of a group ---- */

typedef enum { SIM_APART_NOT, SIM_APART_HOSTS, SIM_APART_SITES } SimApart;

/** sim_named_apart - how far two VMs have to be apart. */
SimApart sim_named_apart(const Sim *sim, const SimVm *a, const SimVm *b);
/** sim_named_bound - must two VMs run on one host, perhaps by way of others? A VM is bound to itself if it has a hard
 * affinity. */
gboolean sim_named_bound(const SimVm *a, const SimVm *b);
/** sim_named_allows - do the hard only-on and not-on rules leave @node to @vm? Pending ones count. */
gboolean sim_named_allows(const Sim *sim, const SimVm *vm, guint node);
/** sim_named_wants - and the soft ones too? */
gboolean sim_named_wants(const Sim *sim, const SimVm *vm, guint node);

/* ---- any named rule ---- */

/** sim_named_applies - is @rule enabled, and about @vm? */
gboolean sim_named_applies(const HaPlacement *rule, const SimVm *vm);
/** sim_named_prefers - does a prefer rule of @vm name @node? */
gboolean sim_named_prefers(const Sim *sim, const SimVm *vm, guint node);
/** sim_named_has_soft - has @vm a soft rule other than prefer? */
gboolean sim_named_has_soft(const Sim *sim, const SimVm *vm);
