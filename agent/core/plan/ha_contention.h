/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_contention - estimate how much work the hosts of a placement problem may lose to resource contention, as the
 * planner moves VMs between them. Pure.
 *
 * A node whose VMs ask for more than it has leaves the rest undone. Demand is known by a mean and a variance. Forecasts
 * go wrong when VMs jump, and independent jumps add up to a Laplace distribution. A node is charged with the expected
 * excess: b / 2 * exp(-d / b), where d is free and b goes with the deviation. So VMs that jump need more room, and a
 * node of steady ones may be fuller.
 *
 * All resources are charged in core-seconds, so that one plan can weigh them against each other and against the cost
 * of a migration: to lack a tenth of a link counts like lacking a tenth of the cores. Memory counts more.
 */
#pragma once

#include "agent/core/plan/ha_solve.h"

#define HA_CONTENTION_HORIZON_S 1800U /* for how long lost work is counted: loads change */

typedef struct HaContention HaContention;

/** ha_contention_new - @problem: borrowed, and not changed. */
HaContention *ha_contention_new(const HaProblem *problem);
void ha_contention_free(HaContention *contention);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaContention, ha_contention_free)

/* Core-seconds within the horizon. */
typedef struct {
    double of[HA_RESOURCES], sum;
    HaResource most; /* the largest of them */
} HaLostWork;

/** ha_contention_lost - by @node. */
HaLostWork ha_contention_lost(const HaContention *contention, guint32 node);
/** ha_contention_saved - on its node, if @vm leaves. ha_contention_added - on @to, if @vm arrives. */
HaLostWork ha_contention_saved(const HaContention *contention, guint32 vm);
HaLostWork ha_contention_added(const HaContention *contention, guint32 vm, guint32 to);

/** ha_contention_worth - core-seconds that a node with @capacity of @resource loses if it lacks @amount. */
double ha_contention_worth(const HaContention *contention, HaResource resource, double amount, double capacity);

/** ha_contention_cost - core-seconds that it takes to send @mib of memory. */
guint64 ha_contention_cost(guint64 mib);
/** ha_contention_move_cost - the same for @vm, plus what its migration takes from guests on a shared uplink. */
double ha_contention_move_cost(const HaContention *contention, guint32 vm, guint32 to);

/** ha_contention_may_go - do the hard limits and rules let @vm go to @to? */
gboolean ha_contention_may_go(const HaContention *contention, guint32 vm, guint32 to);
/** ha_contention_overloads - would @vm take @to beyond its capacity for @resource? A negligible use never does.
 * Memory that guests have returned counts as used. */
gboolean ha_contention_overloads(const HaContention *contention, guint32 vm, guint32 to, HaResource resource);

void ha_contention_move(HaContention *contention, guint32 vm, guint32 to);
/** ha_contention_at - the node of @vm after the moves so far. */
guint32 ha_contention_at(const HaContention *contention, guint32 vm);

/** ha_contention_demand, ha_contention_capacity - of @node, in the resource's unit. A capacity of 0 is unknown. */
double ha_contention_demand(const HaContention *contention, guint32 node, HaResource resource);
double ha_contention_capacity(const HaContention *contention, guint32 node, HaResource resource);
/** ha_contention_allocated - the configured memory of the VMs on @node, in MiB. */
guint64 ha_contention_allocated(const HaContention *contention, guint32 node);
