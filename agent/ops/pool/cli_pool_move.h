/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_move - which volumes `hactl storage move` has to make in a pool whose volumes are no files. */
#ifndef CLI_POOL_MOVE_H
#define CLI_POOL_MOVE_H

#include "agent/core/settings/ha_pool_spec.h"

typedef struct {
    char *target; /* "vda" */
    guint64 size_bytes;
} CliPoolMoveDisk;

/**
 * cli_pool_move_plan - have @node check the VM's disks as for any move, and see that they all fit into @pool.
 * @disk: nullable: all that are not in the pool yet.
 * Returns: (transfer full) CliPoolMoveDisk*; NULL with a CLI_ERROR.
 */
GPtrArray *cli_pool_move_plan(
    const HaPoolSpec *pool, const char *vm, const char *disk, const char *node, const char *title, GError **error);

#endif
