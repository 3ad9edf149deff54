/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_relieve - choose the migrations that reduce resource contention the most, measured as lost work (ha_contention.h).
 */
#ifndef HA_RELIEVE_H
#define HA_RELIEVE_H

#include "agent/core/plan/ha_scarcity.h"

typedef struct {
    guint32 worth_permille; /* a move must save so many times what it costs */
    guint32 moves_max;
    guint64 steps_max; /* places looked at; 0: a default that takes some 20 ms */
    HaScarcityTrend trend;
} HaRelieveTerms;

/* The node that may lose most work, and the resource that it lacks most. */
typedef struct {
    guint32 node; /* HA_SOLVE_NONE: no node takes VMs */
    HaResource resource;
    double demand, capacity;
    guint64 lost_core_s; /* for all resources together */
} HaShortage;

typedef struct {
    HaSolution *solution; /* owned; its moves may be none */
    guint64 gain_core_s;  /* work saved by the moves; by the best that was not worth it, when there are none */
    guint64 cost_core_s;  /* spent on sending memory, the same */
    HaShortage shortage;  /* that the first move relieves */
    gboolean scarce;      /* the cluster is nearly full, so small gains do not count */
} HaRelief;

/** ha_relieve_worst - a pass over all VMs. */
HaShortage ha_relieve_worst(const HaProblem *problem);

/**
 * ha_relieve - take VMs off the nodes that would leave most undone, each to where it harms least, as long as it is
 * worth it. Every move lessens what all nodes together leave undone, so with constant load the rounds come to an end.
 * In a cluster that is short as a whole, the higher tiers get the room first (ha_scarcity.h).
 * Nodes that do not take VMs, or are to be emptied, are left alone. Pure; the same problem gives the same moves.
 */
HaRelief ha_relieve(const HaProblem *problem, const HaRelieveTerms *terms);

/** ha_relieve_gain - core-seconds that @solution's moves save in the time counted. */
guint64 ha_relieve_gain(const HaProblem *problem, const HaSolution *solution);

#endif
