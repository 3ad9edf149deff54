/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_rulebook - run the leader's rules in the order of the table in ha_rule_rows.h. */
#ifndef HA_RULEBOOK_H
#define HA_RULEBOOK_H

#include "agent/core/rules/ha_rule.h"

typedef struct {
    const char *name;
    guint when; /* HaWhen */
    const HaRule *rule;
} HaRuleRow;

const HaRuleRow *ha_rulebook_rows(guint *ret_n);

/** ha_rulebook_wish, _observe - each step. @effects: nullable: this core does not lead. */
void ha_rulebook_wish(HaCore *core, GPtrArray *effects);
void ha_rulebook_observe(HaCore *core, GPtrArray *effects);
/** ha_rulebook_act - the leader's turn. */
void ha_rulebook_act(HaCore *core, GPtrArray *effects);

/** ha_rulebook_is_idle - may @rule act now, and had no rule anything to write in the last step? Then a request can do
 * @rule's next step in its own write, and overtakes nothing by that. */
gboolean ha_rulebook_is_idle(HaCore *core, const HaRule *rule);

/** ha_rulebook_waiting - the first rule that would do something for @vm, and may not act now. @ret_for: what it waits
 * for, (transfer full). Returns: borrowed; NULL: none. */
const HaRuleRow *ha_rulebook_waiting(HaCore *core, const HaConfigVm *vm, char **ret_for);

#endif
