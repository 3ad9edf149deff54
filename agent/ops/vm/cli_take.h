/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_take - `vm add --from-uri`: live-migrate a VM from a libvirt host outside the cluster to this host. */
#ifndef CLI_TAKE_H
#define CLI_TAKE_H

#include "agent/cli/line/cli_verb.h"

/** cli_take - Returns: TRUE: this host's libvirt has it, and it runs. */
gboolean cli_take(const CliRun *run, const char *vm, GError **error);

#endif
