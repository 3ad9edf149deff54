/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_apply_pools.h"

#include "agent/cli/cli_client.h"
#include "agent/ops/pool/cli_pool_change.h"
#include "agent/ops/pool/cli_pool_find.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/requests/ha_apply_pass.h"

#include <string.h>

/* Returns: borrowed; NULL unless @line is of @kind and about a pool. */
static const char *pool_of(const Hactl__ApplyLine *line, HaApplyKind kind)
{
    static const char prefix[] = HA_APPLY_POOLS ".";
    return line->kind == kind && g_str_has_prefix(line->subject, prefix) ? line->subject + strlen(prefix) : NULL;
}

/* @wanted: NULL to remove the pool. */
static gboolean change(const CliRun *run, const char *name, const HaPoolSpec *wanted, GError **error)
{
    g_autofree char *title = g_strdup_printf("%s: " HA_APPLY_POOLS ".%s", run->verb->name, name);
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return FALSE;
    g_auto(CliPoolCeph) ceph = {0};
    CliPoolStep step = {.title = title, .view = result->view, .quiet = run->options.json, .ceph = &ceph};
    gboolean existed = FALSE;
    g_autoptr(HaPoolSpec) pool =
        wanted ? ha_pool_spec_copy(wanted) : cli_pool_find_in(result->view, name, title, error);
    return pool && (wanted ? cli_pool_change_add(pool, &step, &existed, error)
                           : cli_pool_change_remove(pool, &step, cli_disk_users_bases, error));
}

gboolean cli_apply_pools_add(const CliRun *run, const HaManifest *manifest, const Hactl__Apply *apply, GError **error)
{
    for (gsize i = 0; i < apply->n_lines; i++) {
        const char *name = pool_of(apply->lines[i], HA_APPLY_ADD);
        const HaPoolSpec *wanted = name ? ha_sorted_find(manifest->pools, name) : NULL;
        if (wanted && !change(run, name, wanted, error))
            return FALSE;
    }
    return TRUE;
}

gboolean cli_apply_pools_remove(const CliRun *run, const Hactl__Apply *apply, GError **error)
{
    for (gsize i = 0; i < apply->n_lines; i++) {
        const char *name = pool_of(apply->lines[i], HA_APPLY_REMOVE);
        if (name && !change(run, name, NULL, error))
            return FALSE;
    }
    return TRUE;
}
