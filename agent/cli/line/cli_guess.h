/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_guess - suggest the intended command for an unknown one, which may be a typo or a command of virsh, pcs or
 * another tool.
 */
#ifndef CLI_GUESS_H
#define CLI_GUESS_H

#include "agent/cli/line/cli_verb.h"

/**
 * cli_guess - the words that answer an unknown command line.
 * @all: every verb there is; NULL-terminated, as @argv.
 * @argv: begins with no verb of hactl.
 *
 * Returns: (transfer full) one line, "WHAT WAS TYPED: no such command; ..."
 */
char *cli_guess(const CliVerb *const *all, char *const *argv);

#endif
