/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_start_refused - VMs that a host refused to start, because it lacks the memory (ra_room.h) or cannot reach the
 * storage (ra_pool.h). Pacemaker bans the VM from that host. Once the host can take the VM, the failure is cleaned up,
 * so that Pacemaker starts the VM if it is down, and a VM that runs elsewhere may move there again.
 */
#ifndef HA_START_REFUSED_H
#define HA_START_REFUSED_H

#include "agent/core/ha_core.h"
#include "agent/core/plan/ha_bar.h"

/** ha_start_refused_is - does a refusal of that kind bar some host for it? Such a bar needs no admin. */
gboolean ha_start_refused_is(const HaConfigVm *vm);

#endif
