/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_storage_lost - VMs that can't use their disks because their host has lost a pool (docs/internals/states.md, rule
 * R28).
 *
 * Two conditions must both hold for the group's storage_loss_delay_s: the host cannot reach one of the VM's pools, and
 * either QEMU has paused the VM on a disk error or its requests no longer complete (ha_hang.h). If another host reaches
 * the pool and can take the VM, the VM's group determines the action. If no host reaches the pool, no VM is moved.
 */
#ifndef HA_STORAGE_LOST_H
#define HA_STORAGE_LOST_H

#include "agent/core/ha_core.h"

/* After an outage for all hosts, they reconnect at different times. The server or a switch may serve one of them two
 * minutes later than another, and TCP then waits up to two more minutes for its next attempt. */
#define HA_STORAGE_RECONNECT_MS 300000

/**
 * ha_storage_lost_ends_move - why the live move of @vm is to be cancelled: it can't complete, or the recovery of a
 * hung VM would have to wait for it. @vm: pinned.
 * Returns: static; NULL: it goes on.
 */
const char *ha_storage_lost_ends_move(HaCore *core, const HaConfigVm *vm);

#endif
