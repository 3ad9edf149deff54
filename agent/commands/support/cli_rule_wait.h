/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_rule_wait - follow the migrations that a new or changed hard rule causes. */
#pragma once

#include "agent/cli/line/cli_verb.h"
#include "agent/core/model/ha_placement.h"

/** cli_rule_wait - until the cluster has @wanted and it holds. Prints each VM that arrives, unless --json is given.
 * Returns, @error: as CliVerbFunc. */
CliExit cli_rule_wait(const CliRun *run, const HaPlacement *wanted, const char *title, GError **error);
