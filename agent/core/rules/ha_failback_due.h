/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_failback_due - when a VM may return to a preferred host (docs/internals/states.md, rule R44). The rule `repair`
 * begins the migrations.
 */
#pragma once

#include "agent/core/ha_core.h"

/** ha_failback_due_watch - note since when each host has been healthy. Every core does so at each step, so a new leader
 * knows it too. A core counts only the time that it has seen itself. */
void ha_failback_due_watch(HaCore *core, GPtrArray *effects);

/** ha_failback_due_retry_ms - Returns: how long the failback of @vm still waits because its last migration failed, was
 * canceled or was lost; 0 if it does not. */
gint64 ha_failback_due_retry_ms(const HaCore *core, const HaConfigVm *vm);

/** ha_failback_due_is_away - does @vm run on a host that it should leave for a preferred one, with no move under way?
 */
gboolean ha_failback_due_is_away(const HaView *view, const HaConfigVm *vm);

/**
 * ha_failback_due_plan - @vm: ha_failback_due_is_away.
 * @obstacles: char*, owned; gets sentences on what the failback waits for, and for how long.
 * Returns: (transfer full) the moves that may begin now; NULL if there are none.
 */
HaPlan *ha_failback_due_plan(const HaCore *core, const HaConfigVm *vm, GPtrArray *obstacles);
