/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_explain_rules - what `hactl explain` says about group rules that are violated, overridden or in the way. */
#ifndef HA_EXPLAIN_RULES_H
#define HA_EXPLAIN_RULES_H

#include "agent/core/model/ha_view.h"

/** ha_explain_rules_vm, ha_explain_rules_node - append sentences to @lines, which owns them. */
void ha_explain_rules_vm(const HaView *view, const HaConfigVm *vm, GPtrArray *lines);
void ha_explain_rules_node(const HaView *view, const HaConfigNode *node, GPtrArray *lines);

#endif
