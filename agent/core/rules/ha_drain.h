/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_drain - add the first and the last step of a drain to other CIB writes, to save writes. Each write of the
 * configuration costs every host a pass over the whole CIB, and the DC a run of the scheduler.
 */
#ifndef HA_DRAIN_H
#define HA_DRAIN_H

#include "agent/core/ha_core.h"
#include "agent/core/rules/ha_rule.h"

extern const HaRule ha_rule_drain;

/**
 * ha_drain_add_first_wave - add the moves that the rule would begin as soon as @changes are written.
 * @changes: HaChange*, each a HA_CHANGE_WISH_SET of a drain. @notes: HaNote*, to be spoken with them.
 *
 * Only while the rule may act (ha_rulebook_is_idle). Adds nothing if earlier attempts or wishes have a part in the
 * plan.
 */
void ha_drain_add_first_wave(HaCore *core, GPtrArray *changes, GPtrArray *notes, GPtrArray *effects);

/** ha_drain_add_standby - add the standby of each host whose drain lacks nothing else. @changes: HaChange*. */
void ha_drain_add_standby(const HaCore *core, GPtrArray *changes);

/** ha_drain_postpones_standby - is the drain of the host @name (nullable) about to take back its standby, because
 * Pacemaker has failed to migrate all VMs that are left? */
gboolean ha_drain_postpones_standby(const HaCore *core, const char *name);

#endif
