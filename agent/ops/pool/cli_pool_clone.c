/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pool that an admin's Pacemaker clone mounts. The leader keeps its constraints (ha_clone_kept.h). */
#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_pool_dir.h"
#include "agent/ops/pool/cli_pool_file.h"
#include "agent/ops/pool/cli_pool_kind.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_decode.h"

static char *unknown_clone(const HaConfig *config, const char *id)
{
    GString *text = g_string_new(NULL);
    guint n = 0;
    g_string_printf(text, "Pacemaker has no clone named %s; ", id);
    for (guint i = 0; i < config->clones->len; i++) {
        const HaClone *clone = config->clones->pdata[i];
        if (clone->n_mounts > 0)
            g_string_append_printf(text, "%s%s", n++ ? ", " : "these mount a file system: ", clone->id);
    }
    if (n == 0)
        g_string_append(text, "create a clone of ocf:heartbeat:Filesystem with pcs or crmsh first");
    return g_string_free(text, FALSE);
}

/* Sets the pool's path. Returns: (transfer full) "WHAT; REMEDY", or NULL. */
static char *resolve(HaPoolSpec *pool, const HaConfig *config, const Hactl__View *view)
{
    const HaClone *clone = ha_sorted_find(config->clones, pool->source);
    if (!clone)
        return unknown_clone(config, pool->source);
    if (!pool->path && (clone->n_mounts != 1 || !clone->directory))
        return g_strdup_printf(
            "the clone has %u Filesystem resources, so its directory is not known; add --path DIRECTORY",
            clone->n_mounts);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->standby)
            return g_strdup_printf("%s is in standby, so the clone does not run there; run 'hactl undrain %s' first",
                view->nodes[i]->node, view->nodes[i]->node);
    if (!pool->path)
        pool->path = g_canonicalize_filename(clone->directory, "/");
    return ha_pool_spec_fault(pool, FALSE);
}

static gboolean prepare(HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(xmlDoc) cib = cli_watchdog_cib_read(error);
    g_autoptr(HaConfig) config = cib ? io_cib_decode(io_xml_root(cib), error) : NULL;
    g_autofree char *why = config ? resolve(pool, config, step->view) : NULL;
    if (config && !why)
        return TRUE;
    if (why)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    g_prefix_error(error, "%s: ", step->title);
    return FALSE;
}

/* No `verify`: Pacemaker monitors the mount, and a host in standby rightly lacks it. */
const CliPoolKind cli_pool_kind_clone = {
    .prepare = prepare,
    .prove = cli_pool_dir_prove,
    .undo = cli_pool_dir_undo,
    .inspect = cli_pool_file_inspect,
};
