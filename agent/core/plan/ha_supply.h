/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_supply - a host's memory, disk and network as the planner counts them: capacity and demand. Pure. */
#pragma once

#include "agent/core/plan/ha_cluster.h"

typedef struct {
    double used;        /* in the last minute, in the resource's unit */
    double capacity;    /* 0: unknown, as for a path to the storage that has not been the bottleneck */
    gboolean known;     /* the host reports this resource */
    gboolean exhausted; /* ha_host_load_exhausted */
} HaSupply;

/** ha_supply_of - the measured figures of @node. @resource: not the CPU. */
HaSupply ha_supply_of(const HaView *view, const char *node, HaResource resource);

/** ha_supply_fill - set the supplies of the nodes and the uses of the VMs in the cluster's problem. */
void ha_supply_fill(HaCluster *cluster);
