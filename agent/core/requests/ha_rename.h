/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_rename - rename a stopped VM. Its UUID and its disks do not change. Source: docs/change.md. */
#ifndef HA_RENAME_H
#define HA_RENAME_H

#include "agent/core/ha_core.h"

/** ha_rename_do - answer a HA_REQUEST_VM_RENAME. @vm: the one that it names, under its old name. */
void ha_rename_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

#endif
