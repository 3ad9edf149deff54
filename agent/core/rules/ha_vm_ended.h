/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_vm_ended - handle VMs that hactl did not stop: the guest crashed, somebody shut it down from inside or powered it
 * off with virsh, or Pacemaker stopped it for another tool.
 *
 * Pacemaker treats most of these as a failure, and starts the VM again. The leader reports the cause. If the VM's group
 * has on_shutdown=stay-off, a VM that was shut down from inside stays off: the leader writes target-role Stopped.
 */
#ifndef HA_VM_ENDED_H
#define HA_VM_ENDED_H

#include "agent/core/ha_core.h"

#endif
