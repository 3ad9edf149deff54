/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_prune.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/core/requests/ha_apply.h"

#define VM_SUBJECT "vms."

/* Returns: (transfer container) char*: the VMs that have a line of this kind. */
static GPtrArray *vms_with(const Hactl__Apply *apply, HaApplyKind kind)
{
    GPtrArray *vms = g_ptr_array_new();
    for (gsize i = 0; i < apply->n_lines; i++)
        if (apply->lines[i]->kind == kind && g_str_has_prefix(apply->lines[i]->subject, VM_SUBJECT))
            g_ptr_array_add(vms, apply->lines[i]->subject + strlen(VM_SUBJECT));
    return vms;
}

/* The plan comes from this host, but the leader makes its own. An older one prunes for a manifest without VMs too. */
static gboolean leader_spares_vms(const CliRun *run, const MfFile *file, const Hactl__Apply *shown, GError **error)
{
    g_autoptr(GPtrArray) kept = vms_with(shown, HA_APPLY_LEAVE);
    if (file->text->manifest->vms->len > 0 || kept->len == 0)
        return TRUE;
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    const char *leader = result ? cli_view_old_leader(result->view) : NULL;
    if (leader)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the manifest lists no VMs, and the older hactl on the leader, %s, would remove all stopped VMs; "
            "upgrade that host first, or omit --prune",
            run->verb->name, leader);
    return result && !leader;
}

static gboolean ask(const CliRun *run, const GPtrArray *vms, GError **error)
{
    g_autoptr(GString) names = g_string_new(NULL);
    for (guint i = 0; i < vms->len; i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", (const char *)vms->pdata[i]);
    g_autofree char *clean = cli_format_clean(names->str);
    g_autofree char *stake = g_strdup_printf(
        "This removes %u VM%s from the cluster: %s.\nNo disk is deleted.\n", vms->len, vms->len == 1 ? "" : "s", clean);
    fflush(stdout);
    return vms->len == 1 ? cli_ask_vm(run->verb->name, stake, vms->pdata[0], error)
                         : cli_ask_count(run->verb->name, stake, vms->len, error);
}

/* Somebody may have stopped a VM while the question was open. */
static gboolean removes_no_more(const CliRun *run, const MfFile *file, GPtrArray *confirmed, GError **error)
{
    g_autoptr(WireResult) now = cli_manifest_plan(run, file, TRUE, error);
    g_autoptr(GPtrArray) removed = now ? vms_with(now->apply, HA_APPLY_REMOVE) : NULL;
    for (guint i = 0; removed && i < removed->len; i++) {
        if (g_ptr_array_find_with_equal_func(confirmed, removed->pdata[i], g_str_equal, NULL))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s would now be removed too, so nothing was changed; run the command again", run->verb->name,
            (const char *)removed->pdata[i]);
        return FALSE;
    }
    return now != NULL;
}

gboolean cli_prune_check(const CliRun *run, const MfFile *file, const Hactl__Apply *shown, GError **error)
{
    if (!run->options.prune)
        return TRUE;
    if (!leader_spares_vms(run, file, shown, error))
        return FALSE;
    g_autoptr(GPtrArray) removed = vms_with(shown, HA_APPLY_REMOVE);
    if (removed->len == 0 || run->options.yes || run->options.dry_run || !isatty(STDIN_FILENO))
        return TRUE;
    return ask(run, removed, error) && removes_no_more(run, file, removed, error);
}
