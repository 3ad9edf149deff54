/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_compat - which VMs can move to which hosts now, and what blocks the others. It collects the results of
 * ha_place_check and ha_plan_movable, on which every plan is based, and groups them so that a reason shared by many VMs
 * or hosts is reported once.
 */
#ifndef HA_COMPAT_H
#define HA_COMPAT_H

#include "agent/core/plan/ha_plan.h"

#define HA_COMPAT_CELLS_MAX 200000u /* VMs by hosts that are looked at in one go: it holds up everything else */

/* One thing to say, of some VMs on some hosts. */
typedef struct {
    HaBlock block;    /* HA_BLOCK_NONE: they can go there, and should know this before */
    char *reason;     /* a clause */
    char *remedy;     /* nullable */
    GPtrArray *nodes; /* char*, ascending; empty: these VMs can go nowhere */
    GPtrArray *vms;   /* char*, ascending */
} HaCompatCase;

typedef struct {
    const char *node; /* borrowed from the view */
    HaOutlook outlook;
} HaCompatWay;

typedef struct {
    const char *from; /* borrowed from the view, nullable: where the only VM runs */
    GPtrArray *nodes; /* char*, ascending: the hosts that were looked at */
    guint n_vms;
    guint n_free;     /* VMs that nothing keeps from any of these hosts */
    GPtrArray *cases; /* HaCompatCase*: refusals before warnings, those of more VMs first */
    GArray *ways;     /* HaCompatWay, ascending node: of one VM that runs, to each host that can take it */
} HaCompat;

/**
 * ha_compat_new - look.
 * @view: has a config, which knows @vm and @node. @vm: nullable: every VM. @node: nullable: every host.
 *
 * A VM that runs is judged for a live move, one that does not for a start. Where it is counts as no host.
 * Returns: (transfer full); NULL: more than HA_COMPAT_CELLS_MAX.
 */
HaCompat *ha_compat_new(const HaView *view, const HaLimits *limits, const char *vm, const char *node);
void ha_compat_free(HaCompat *compat);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaCompat, ha_compat_free)

#endif
