/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_apart - named anti-affinity rules in the terms of the solver (HaSolveVm.joins and .avoids). Pure. */
#pragma once

#include "agent/core/model/ha_config.h"
#include "agent/core/plan/ha_solve.h"

/** ha_apart_reserve - take the first numbers of a new @problem for the named rules of @config. */
void ha_apart_reserve(HaProblem *problem, const HaConfig *config);

/** ha_apart_fill - set the lists of @out, which stands for @vm. It avoids others by the rules that are at least as
 * strong as @least. Returns: whether a weaker rule was left out. */
gboolean ha_apart_fill(
    HaProblem *problem, const HaConfig *config, const HaConfigVm *vm, HaRuleStrength least, HaSolveVm *out);
