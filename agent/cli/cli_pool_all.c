/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_pool_all.h"

#include "agent/wire/wire_manifest.h"

GPtrArray *cli_pool_all(const Hactl__View *view)
{
    GPtrArray *pools = ha_pool_specs_new();
    for (gsize i = 0; i < view->n_pools; i++)
        g_ptr_array_add(pools, wire_record_read(&wire_pool_spec, view->pools[i]->spec));
    return pools;
}
