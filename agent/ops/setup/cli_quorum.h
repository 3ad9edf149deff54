/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_quorum - code shared by the quorum commands.
 */
#ifndef CLI_QUORUM_H
#define CLI_QUORUM_H

#include "agent/cli/cli_error.h"
#include "agent/setup/su_quorum.h"
#include "quorum/qd_corosync.h"

/** cli_quorum_exit - turn an error of the quorum disk into one with hactl's exit code. @error: set. Returns: the code.
 */
CliExit cli_quorum_exit(const char *verb, GError **error);

#endif
