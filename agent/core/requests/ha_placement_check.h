/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_placement_check - are the named placement rules sound after a change of rules, groups, members or sites? Pure.
 *
 * What groups can get wrong by themselves is in ha_rules_check.
 */
#pragma once

#include "agent/core/plan/ha_suppose.h"

/**
 * ha_placement_check - @now: the view before the change. @then: after it, with ha_suppose_placements.
 *
 * Refused: a new rule while a host runs an older hactl; names that do not exist; contradictions, soft or hard, with the
 * chain of rules that causes them; a hard anti-affinity with too few hosts; more constraints than Pacemaker's scheduler
 * can compute; failback without a preferred host.
 * Returns: (transfer full) the refusal, with its remedy; NULL if there is none.
 */
char *ha_placement_check(const HaView *now, const HaView *then);

/** ha_placement_check_running - would running VMs violate a hard rule that is new, changed, or new to them?
 * @but: nullable; the name of a rule that may be violated. Returns: (transfer full) how; NULL if they would not. */
char *ha_placement_check_running(const HaView *now, const HaView *then, const char *but);

/** ha_placement_check_all - both, for a request that cannot migrate VMs. */
char *ha_placement_check_all(const HaView *now, const HaView *then);

/** ha_placement_too_old - Returns: (transfer full) the refusal for a host that does not know named rules. */
char *ha_placement_too_old(const char *node);
