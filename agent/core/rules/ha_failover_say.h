/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_failover_say - the events that the leader raises during a failover, added to @effects. ha_host_lost.c decides
 * when. Pure.
 */
#ifndef HA_FAILOVER_SAY_H
#define HA_FAILOVER_SAY_H

#include "agent/core/ha_failover.h"

/** ha_failover_say_begun - the host is lost, with the names of its VMs. */
void ha_failover_say_begun(HaCore *core, HaFailover *failover, GPtrArray *effects);

/** ha_failover_say_lives - once, if the host still writes to storage and is not fenced yet. */
void ha_failover_say_lives(HaCore *core, HaFailover *failover, GPtrArray *effects);

/** ha_failover_say_fenced - the host was fenced at fenced_ms. */
void ha_failover_say_fenced(HaCore *core, HaFailover *failover, GPtrArray *effects);

/** ha_failover_say_vms - once for each VM that runs again, or cannot be started. */
void ha_failover_say_vms(HaCore *core, HaFailover *failover, GPtrArray *effects);

/** ha_failover_say_end - the timeline, when no VM is waiting any more. */
void ha_failover_say_end(HaCore *core, HaFailover *failover, GPtrArray *effects);

/** ha_failover_say_void - the host has returned without fencing or a reboot. */
void ha_failover_say_void(HaCore *core, HaFailover *failover, GPtrArray *effects);

#endif
