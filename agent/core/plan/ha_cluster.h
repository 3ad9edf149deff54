/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_cluster - a view as a problem for the planner's engine: names become numbers, reports become loads, what forbids a
 * VM a node becomes a set of nodes.
 */
#ifndef HA_CLUSTER_H
#define HA_CLUSTER_H

#include "agent/core/plan/ha_plan.h"
#include "agent/core/plan/ha_solve.h"

typedef enum {
    HA_CLUSTER_STATIC,   /* a VM's load is its vcpus: the same at any time, for plans that are made anew half-way */
    HA_CLUSTER_MEASURED, /* what it took over five minutes, its peak included */
    HA_CLUSTER_EXPECTED, /* what it will take in the next five, with the variance; one that is not known for as long yet
                            is fixed */
    HA_CLUSTER_AHEAD,    /* the most that it will take in the next HA_CLUSTER_AHEAD_HOURS, if they are as yesterday, or
                            in the next five minutes; the same is fixed */
} HaClusterLoad;

#define HA_CLUSTER_AHEAD_HOURS 8u

typedef struct {
    const HaView *view; /* borrowed, with a config */
    HaProblem *problem; /* node numbers: view->config->nodes */
    GPtrArray *vms;     /* const HaConfigVm*, borrowed: a problem's VM each, ascending name */
    guint32 *sets;      /* [2 * vm]: its set of nodes, then that set within its site; NULL without sites */
    guint n_no_day;     /* AHEAD: VMs that are known for less than a day: they count with the next five minutes */
} HaCluster;

/**
 * ha_cluster_new - the problem as it is: nobody is to leave, what can't be moved live now is fixed, and so is what a
 * hard rule keeps together. VMs that nobody knows the place of are left out; domains outside hactl, and VMs under way,
 * count as fixed memory and load. A VM costs its memory, times the passes that it is foretold to take (ha_plan_passes).
 * No VM may go to a node on which another of its anti-affinity group is about to arrive or to start.
 * @limits: not kept.
 */
HaCluster *ha_cluster_new(const HaView *view, const HaLimits *limits, HaClusterLoad load);
void ha_cluster_free(HaCluster *cluster);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaCluster, ha_cluster_free)

/** ha_cluster_confine - may each VM go only to the hosts of its site? At first only VMs are confined whose
 * group keeps them there. Returns: FALSE if no host has a site, so that this makes no difference. */
gboolean ha_cluster_confine(HaCluster *cluster, gboolean confined);

/** ha_cluster_node, ha_cluster_vm - names. Borrowed. */
const char *ha_cluster_node(const HaCluster *cluster, guint32 node);
const char *ha_cluster_vm(const HaCluster *cluster, guint32 vm);
/** ha_cluster_find_node, ha_cluster_find_vm - numbers; HA_SOLVE_NONE when there is none of that name. */
guint32 ha_cluster_find_node(const HaCluster *cluster, const char *node);
guint32 ha_cluster_find_vm(const HaCluster *cluster, const char *vm);

#endif
