/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_plugin - `hactl check --format=nagios`. Its exit codes differ from hactl's, even for a wrong command line, so
 * main() calls it instead of cli_verb_run(). */
#ifndef CLI_PLUGIN_H
#define CLI_PLUGIN_H

#include "agent/cli/line/cli_verb.h"

/** cli_plugin_wanted - is this 'check' with --format? @argv: the words after the command's name. */
gboolean cli_plugin_wanted(const CliVerb *verb, char *const *argv);

/** cli_plugin_run - print the result, or end the process at the timeout. Returns: the exit code, 0 to 3. */
int cli_plugin_run(const CliVerb *verb, char *const *argv);

#endif
