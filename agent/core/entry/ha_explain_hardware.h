/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_explain_hardware - the lines of `hactl explain` about alerts, evacuations and the return of VMs. */
#ifndef HA_EXPLAIN_HARDWARE_H
#define HA_EXPLAIN_HARDWARE_H

#include "agent/core/ha_core.h"

/** ha_explain_hardware_vm - why @vm left a failing host or stays on one, and how it gets back to its home host.
 * @begun: nullable; the beginning of its last move. @lines: char*, added to. */
void ha_explain_hardware_vm(const HaCore *core, const HaConfigVm *vm, const HaNote *begun, GPtrArray *lines);

/** ha_explain_hardware_node - the alert behind the grade of @node, its evacuation, and its muted critical alerts. */
void ha_explain_hardware_node(const HaCore *core, const HaConfigNode *node, GPtrArray *lines);

#endif
