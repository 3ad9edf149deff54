/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_placement - whether VMs could be migrated live, decided by an exhaustive search on the simulated world's facts.
 * It uses no code of the planner, so that a planner that overlooks a placement is found out.
 *
 * TRUE means that the migration is certainly allowed. Where hactl has a choice, such as a target that has had a
 * hardware alert, or a rule by site, the answer is FALSE. Pure.
 */
#ifndef SIM_PLACEMENT_H
#define SIM_PLACEMENT_H

#include "agent/sim/sim_world.h"

/* What the search disregards: a set. */
typedef enum {
    SIM_DESPITE_NOTHING = 0,
    SIM_DESPITE_HOOKS = 1 << 0,
    SIM_DESPITE_DISK_JOBS = 1 << 1,
    SIM_DESPITE_LOCATIONS = 1 << 2,   /* admins' constraints */
    SIM_DESPITE_AFFINITY = 1 << 3,    /* hard affinity and anti-affinity, but never a hard only_on */
    SIM_DESPITE_PREFERENCES = 1 << 4, /* constraints with finite scores that let the VM run on the target */
} SimDespite;

/** sim_placement_used_mib - the memory of the VMs that run on @node, or are being moved there. */
guint64 sim_placement_used_mib(const Sim *sim, guint node);

/**
 * sim_placement_can_move - could @vm migrate now, with the VMs that are hard together with it?
 * @targets: bit mask of hosts. @despite: SimDespite.
 */
gboolean sim_placement_can_move(const Sim *sim, guint vm, guint targets, guint despite);

/**
 * sim_placement_can_empty - could all VMs leave @node, after at most two migrations between other hosts?
 * @despite: SimDespite, for the VMs of @node.
 */
gboolean sim_placement_can_empty(const Sim *sim, guint node, guint despite);

#endif
