/* SPDX-License-Identifier: GPL-2.0-or-later */
/* plan_spread - balance a cluster as Ganeti's hbal does, for a comparison with hbal by its own metric. */
#pragma once

#include "agent/core/plan/ha_solve.h"

/* What plan_spread evens out, each as the standard deviation over the nodes that take VMs, and how much it counts.
 * The default, all 1000, is what Ganeti's hbal minimises where VMs lie on shared storage. */
typedef struct {
    guint32 mem, vcpus, load;
} HaSpreadWeights;

/**
 * plan_spread - even everything out as far as it goes, however many moves it takes.
 */
HaSolution *plan_spread(const HaProblem *problem, const HaSpreadWeights *weights);

/** plan_spread_score - what plan_spread makes small: sum of weight x standard deviation (of memory free / memory,
 * vcpus / core, load in cores). @at: a node for each VM. */
double plan_spread_score(const HaProblem *problem, const HaSpreadWeights *weights, const guint32 *at);
