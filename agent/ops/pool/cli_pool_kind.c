/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_kind.h"

#include "agent/cli/cli_error.h"

static const CliPoolKind *const kinds[HA_POOL_KINDS] = {
    [HA_POOL_KIND_CLONE] = &cli_pool_kind_clone,
    [HA_POOL_KIND_DIR] = &cli_pool_kind_dir,
    [HA_POOL_KIND_LVM] = &cli_pool_kind_lvm,
    [HA_POOL_KIND_NFS] = &cli_pool_kind_nfs,
    [HA_POOL_KIND_RBD] = &cli_pool_kind_rbd,
};

const CliPoolKind *cli_pool_kind(const HaPoolSpec *pool, GError **error)
{
    if (!kinds[pool->kind])
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "this hactl does not support %s pools; upgrade it",
            ha_pool_kind_word(pool->kind));
    return kinds[pool->kind];
}
