/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_prune - the safeguards before `hactl apply --prune` removes VMs. */
#ifndef CLI_PRUNE_H
#define CLI_PRUNE_H

#include "agent/commands/support/cli_manifest.h"

/**
 * cli_prune_check - may the plan @shown be written? If it removes VMs and standard input is a terminal, the admin is
 * asked, unless --yes or --dry-run was given.
 *
 * Returns: FALSE with CLI_EXIT_REFUSED if the admin declines, or if a VM would be removed that @shown keeps.
 */
gboolean cli_prune_check(const CliRun *run, const MfFile *file, const Hactl__Apply *shown, GError **error);

#endif
