/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_dir - verify that all hosts see the same directory, for every kind of pool that is a directory
 * (cli_pool_kind.h). */
#ifndef CLI_POOL_DIR_H
#define CLI_POOL_DIR_H

#include "agent/ops/pool/cli_pool_step.h"

/** cli_pool_dir_prove - create the marker on this host (cli_pool_file.h), and test it on every host. */
gboolean cli_pool_dir_prove(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);
/** cli_pool_dir_undo - remove the marker. */
gboolean cli_pool_dir_undo(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);

#endif
