/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_scarcity - how much a migration has to gain when the whole cluster is nearly out of CPU or memory. Pure.
 *
 * The little room that is left then comes and goes with single busy VMs. To fill each gap with small VMs gains work on
 * paper, but the next change of load takes it back. So a move has to gain a fair part of what a typical busy VM uses.
 * Source: docs/internals/measurements.md, "Balancing".
 */
#pragma once

#include "agent/core/plan/ha_contention.h"

/* The demand as a share of the cluster's capacity, averaged so that a short peak does not count. Zeroed at first. */
typedef struct {
    double share[HA_RESOURCE_MEMORY + 1];
    gint64 learned_s; /* Unix */
} HaScarcityTrend;

/** ha_scarcity_learn - take in the present demand on the nodes that take VMs. */
void ha_scarcity_learn(HaScarcityTrend *trend, const HaProblem *problem, gint64 now_s);

typedef struct {
    double least_core_s[HA_RESOURCES]; /* that a move for this resource has to gain; 0 with enough room */
    gboolean is_short;                 /* the room will not suffice for all VMs that need it */
} HaScarcity;

/** ha_scarcity_of - @contention: of @problem. O(n log n) if the cluster is nearly full. */
HaScarcity ha_scarcity_of(const HaProblem *problem, const HaContention *contention, const HaScarcityTrend *trend);
