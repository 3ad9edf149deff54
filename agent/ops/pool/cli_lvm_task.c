/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What other hosts' commands and libvirt's hook ask of this host about LVM pools (cli_task_rows.h). */
#include "agent/ops/setup/cli_task.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_lvm_hosts.h"
#include "agent/ops/pool/cli_lvm_turn.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/state/st_file.h"

#define AWAIT_MS 30000 /* half of the time for which the asking command waits */

static gboolean malformed(GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "the input of this step is malformed");
    return FALSE;
}

/* @input: "POOL TOKEN". @output: "yes" as soon as that command has ended, or "no" after AWAIT_MS. */
gboolean cli_task_lvm_ended(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) words = g_strsplit(input, " ", -1);
    gboolean ended = FALSE;
    if (g_strv_length(words) != 2 || !ha_pool_name_valid(words[0]))
        return malformed(error);
    if (!cli_lvm_turn_await(ST_LVM_LOCKS, words[0], words[1], AWAIT_MS, &ended, error))
        return FALSE;
    g_string_append(output, ended ? "yes" : "no");
    return TRUE;
}

/* @input: the pool. @output: of cli_lvm_hosts_format. */
gboolean cli_task_lvm_active(const char *input, GString *output, GError **error)
{
    g_autoptr(GPtrArray) mappings = io_lvm_mappings("", input, error);
    if (mappings)
        cli_lvm_hosts_format(mappings, output);
    return mappings != NULL;
}

/* The same, after deactivating what killed commands have left. A living command has its volume open, so that fails. */
gboolean cli_task_lvm_tidy(const char *input, GString *output, GError **error)
{
    g_autoptr(GPtrArray) mappings = io_lvm_mappings("", input, error);
    for (guint i = 0; mappings && i < mappings->len; i++) {
        const IoLvmMapping *mapping = mappings->pdata[i];
        if (g_str_has_prefix(mapping->volume, HA_LVM_UNFINISHED))
            (void)io_lvm_deactivate("", input, mapping->volume, NULL);
    }
    return mappings && cli_task_lvm_active(input, output, error);
}

/* @input: a volume's path. Where it is active, it gets its new size. */
gboolean cli_task_lvm_refresh(const char *input, GString *output, GError **error)
{
    g_autofree char *pool = NULL, *volume = NULL;
    if (!ha_lvm_parse(input, &pool, &volume))
        return malformed(error);
    return !io_lvm_is_active("", pool, volume) || io_lvm_refresh("", pool, volume, error);
}

/* @input: a domain's XML. */
gboolean cli_task_lvm_prepare(const char *input, GString *output, GError **error)
{
    return io_lvm_prepare("", input, error);
}

gboolean cli_task_lvm_release(const char *input, GString *output, GError **error)
{
    return io_lvm_release("", input, error);
}
