/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_verdict - print the result of checking a VM definition for `hactl vm add` (io_definition_judge), as text and
 * JSON.
 */
#ifndef CLI_VERDICT_H
#define CLI_VERDICT_H

#include "agent/cli/line/cli_verb.h"
#include "agent/definition/io_definition_judge.h"

/** cli_verdict_of - judged on this host. Returns: (transfer full). */
IoDefinitionVerdict *cli_verdict_of(GBytes *xml, gboolean allow_local);

/** cli_verdict_print - the whole verdict on standard output. Returns: the exit code that goes with it. */
CliExit cli_verdict_print(const CliRun *run, const IoDefinitionVerdict *verdict);

/** cli_verdict_warn - its warnings on standard error, for a VM that was taken all the same. @what: what was done. */
void cli_verdict_warn(const char *what, const IoDefinitionVerdict *verdict);

/** cli_verdict_warn_new - those that @new has and @old had not. @old: nullable. */
void cli_verdict_warn_new(const char *what, GBytes *old, GBytes *new);

#endif
