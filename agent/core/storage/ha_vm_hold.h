/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_vm_hold - the lock (hold) on a VM while a command changes its disks, its snapshots or its name. Pure.
 *
 * The host on which the command runs reports a fact for as long as the command lives (agent/state/st_hold.h). Meanwhile
 * hactl does not migrate, start or remove the VM. Nothing is written to the CIB, so Pacemaker recovers the VM as usual,
 * and the hold ends with the command or with its host.
 */
#ifndef HA_VM_HOLD_H
#define HA_VM_HOLD_H

#include "agent/core/model/ha_view.h"

#define HA_VM_HOLD_FACT "vm-changing" /* subject: the VM; text: the command, and who runs it */

/**
 * ha_vm_hold_text - which command holds @vm?
 * @except: nullable: a host whose hold does not count.
 * Returns: (transfer full) a clause; NULL if there is no hold.
 */
char *ha_vm_hold_text(const HaView *view, const char *vm, const char *except);

/** ha_vm_hold_refusal - the same as a sentence with its remedy. Returns: (transfer full), nullable. */
char *ha_vm_hold_refusal(const HaView *view, const char *vm, const char *except);

/** ha_vm_hold_unsettled - is Pacemaker starting, stopping or migrating it? That ends later than the VM shows it. */
gboolean ha_vm_hold_unsettled(const HaConfigVm *vm);

#endif
