/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_explain_wait - what a move that has not begun, or a drain, is waiting for, for `hactl explain`. */
#pragma once

#include "agent/core/ha_core.h"

/** ha_explain_waiting - why @vm has not left a host that is being emptied, or is held on its host. @lines: char*. */
void ha_explain_waiting(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines);

/** ha_explain_arrivals - the migrations to @node that its drain waits for. @lines: char*. */
void ha_explain_arrivals(const HaCore *core, const HaConfigNode *node, GPtrArray *lines);
