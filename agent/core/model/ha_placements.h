/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_placements - a cluster's named placement rules, indexed by VM. Pure.
 *
 * Every function that reads takes NULL for a cluster without named rules.
 */
#pragma once

#include "agent/core/model/ha_placement.h"

typedef struct {
    char *vm; /* first: sorted by it */
    char *group;
    GPtrArray *rules; /* const HaPlacement*: the enabled named rules that apply to it */
    /* Hard affinity rules that share a VM form one set, whose VMs move as one. If a named rule is among them, this is
     * the name of one such rule, and the same pointer for all VMs of the set. Otherwise NULL. */
    const char *bond;
    /* A named rule gives it a finite score in Pacemaker, or another VM of its group that it has an affinity with. Its
     * stickiness is then HA_SCORE_STICKINESS_RULE, and its group's affinity is written as ha_colocations.h says. */
    gboolean sticky;
} HaPlacedVm;

typedef struct {
    GPtrArray *rules;   /* HaPlacement*, ascending name, the disabled ones too */
    GPtrArray *vms;     /* HaPlacedVm*, ascending name: every VM */
    GPtrArray *members; /* for each rule a GPtrArray of HaPlacedVm*, ascending name; empty if it is disabled */
} HaPlacements;

/** ha_placements_new - add the VMs next, and then link. @rules: (transfer full), ascending name. */
HaPlacements *ha_placements_new(GPtrArray *rules);
/** ha_placements_add_vm - both are copied. @group: NULL for the default. */
void ha_placements_add_vm(HaPlacements *placements, const char *vm, const char *group);
/** ha_placements_link - fill in the index. @groups: HaGroup*, ascending name; not kept. */
void ha_placements_link(HaPlacements *placements, const GPtrArray *groups);
void ha_placements_free(HaPlacements *placements);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPlacements, ha_placements_free)

/** ha_placements_copy_rules - Returns: (transfer full) HaPlacement*, ascending name. */
GPtrArray *ha_placements_copy_rules(const HaPlacements *placements);
/** ha_placements_find - Returns: borrowed; NULL if there is no named rule @name. */
const HaPlacement *ha_placements_find(const HaPlacements *placements, const char *name);
/** ha_placements_vm - Returns: borrowed; NULL without named rules, and for an unknown VM. */
const HaPlacedVm *ha_placements_vm(const HaPlacements *placements, const char *vm);

/** ha_placements_is_sticky - HaPlacedVm.sticky of @vm. */
gboolean ha_placements_is_sticky(const HaPlacements *placements, const char *vm);

/** ha_placements_members - the VMs that @rule applies to; for a hard affinity, all of its bond. @placements: not NULL.
 * @rule: one of them, or that of a group. Returns: (transfer container) HaPlacedVm*, ascending name. */
GPtrArray *ha_placements_members(const HaPlacements *placements, const HaPlacement *rule);

/* Walks over enabled rules: first those of groups, then the named ones. */
typedef struct {
    const HaGroup *group;    /* nullable: the only one */
    const GPtrArray *groups; /* nullable */
    const GPtrArray *named;  /* nullable */
    guint next_own, next_named;
    HaPlacement own;
} HaPlacementIter;

/** ha_placements_of_vm - the rules that apply to @vm of @group (nullable). */
HaPlacementIter ha_placements_of_vm(const HaPlacements *placements, const HaGroup *group, const char *vm);
/** ha_placements_all - the rules of all @groups, and all named ones. */
HaPlacementIter ha_placements_all(const HaPlacements *placements, const GPtrArray *groups);
/** ha_placements_next - Returns: borrowed until the next call, though its name lasts; NULL after the last. */
const HaPlacement *ha_placements_next(HaPlacementIter *iter);

#define HA_EACH_PLACEMENT(rule, iter) for (const HaPlacement *(rule); ((rule) = ha_placements_next(&(iter)));)
