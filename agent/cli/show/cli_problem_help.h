/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_problem_help - the catalogue of problems (ha_problem.h), as `hactl help` prints it. Pure. */
#ifndef CLI_PROBLEM_HELP_H
#define CLI_PROBLEM_HELP_H

#include "agent/core/problem/ha_problem.h"

/** cli_problem_help - the entry of @id. Returns: FALSE: there is none, and nothing was appended. */
gboolean cli_problem_help(const char *id, GString *out);
/** cli_problem_help_list - every id with its title. */
void cli_problem_help_list(GString *out);
/** cli_problem_help_shown - where it appears: "Shown by 'hactl status'." Returns: (transfer full). */
char *cli_problem_help_shown(const HaProblem *problem);
/** cli_problem_help_ids - Returns: (transfer container) all ids; NULL-terminated. */
const char **cli_problem_help_ids(void);

#endif
