/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_verbs - the table of verbs: what hactl can do, in the words of its help. Only hactl's main and tests ask for it;
 * whoever is called from the table gets it with the CliRun.
 */
#ifndef CLI_VERBS_H
#define CLI_VERBS_H

#include "agent/cli/line/cli_verb.h"

/** cli_verbs - the table. Returns: NULL-terminated, static. */
const CliVerb *const *cli_verbs(void);

#endif
