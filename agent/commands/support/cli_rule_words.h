/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_rule_words - a placement rule as it is typed after 'hactl rule add' and 'hactl rule set'. Pure. */
#pragma once

#include "agent/cli/line/cli_options.h"
#include "agent/core/model/ha_placement.h"

/** cli_rule_words_apply - change @rule as @options say. Arguments after the first replace its VMs and groups.
 * Returns: FALSE with CLI_EXIT_USAGE; @rule is then of no use. */
gboolean cli_rule_words_apply(HaPlacement *rule, const CliOptions *options, GError **error);
