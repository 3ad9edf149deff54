/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_resume - handle an admin's request to resume a VM that was paused by an I/O error or by hand. */
#ifndef HA_RESUME_H
#define HA_RESUME_H

#include "agent/core/ha_core.h"

/**
 * ha_resume_do - answer a HA_REQUEST_VM_RESUME. @vm: the one it names.
 *
 * A guest that stands still for a migration, a copy of its disk or a doubt about a second copy must not go on by an
 * admin's word: the leader refuses what it sees, and the VM's host looks once more (io_libvirt_resume). That host
 * answers when it was asked.
 */
void ha_resume_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

#endif
