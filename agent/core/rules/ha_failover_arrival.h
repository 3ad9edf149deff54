/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_failover_arrival - VMs that were migrating to a host when it was lost.
 *
 * A host that is only cut off can still receive the VM, and neither its reports nor Pacemaker's history then tell. The
 * VM goes down when the host is fenced, so the failover is not complete without it.
 */
#ifndef HA_FAILOVER_ARRIVAL_H
#define HA_FAILOVER_ARRIVAL_H

#include "agent/core/ha_failover.h"

/** ha_failover_arrival_watch - follow where the VMs are migrating to. Every core calls it in every step. */
void ha_failover_arrival_watch(HaCore *core);

/**
 * ha_failover_arrival_awaits - before the end of @failover: add the VMs that left for its host and run nowhere.
 * Returns: TRUE if one was added, or if the failover of such a VM's source still waits for it.
 */
gboolean ha_failover_arrival_awaits(HaCore *core, HaFailover *failover);

#endif
