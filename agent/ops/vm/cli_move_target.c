/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_move_target.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/core/model/ha_group.h"
#include "agent/disk/dk_check.h"
#include "agent/ops/vm/cli_disk.h"

#include <stdio.h>

/* As hd_disk.c's look says it. In place of a reason a device that is there has the name that it bears. */
static gboolean read_look(const char *text, HaReportStorage *ret_there, char **ret_reason)
{
    int ok = 0, shared = 0, read_only = 0, length = 0;
    if (!text || sscanf(text, "%d %d %d %" G_GUINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GUINT64_FORMAT " %n", &ok,
                     &shared, &read_only, &ret_there->inode, &ret_there->born_s, &ret_there->total_bytes, &length) != 6)
        return FALSE;
    ret_there->ok = ok;
    ret_there->shared = shared;
    ret_there->read_only = read_only;
    *ret_reason = g_strdup(text + length);
    ret_there->reason = *ret_reason;
    return TRUE;
}

static gboolean look(
    const CliMoveTarget *target, const char *node, HaReportStorage *ret_there, char **ret_reason, GError **error)
{
    const char *words[] = {"look", target->place->path, NULL};
    g_autofree char *what = g_strdup_printf("%s: %s", target->title, node);
    g_autoptr(WireResult) result = cli_disk_order(node, words, what, error);
    if (!result)
        return FALSE;
    if (read_look(result->answer->text, ret_there, ret_reason))
        return TRUE;
    cli_client_set_mismatch(what, error);
    return FALSE;
}

static gboolean may_run_on(const Hactl__View *view, const Hactl__ViewVm *vm, const char *node)
{
    if (cli_rule_bans(view, vm->name, vm->group, node))
        return FALSE;
    for (gsize i = 0; i < view->n_groups; i++) {
        const Hactl__Group *group = view->groups[i];
        if (g_strcmp0(group->name, vm->group) != 0 || !group->n_only_on || group->only_on_strength != HA_RULE_HARD)
            continue;
        for (gsize j = 0; j < group->n_only_on; j++)
            if (g_str_equal(group->only_on[j], node))
                return TRUE;
        return FALSE;
    }
    return TRUE;
}

static gboolean check_server(const CliMoveTarget *target, const char *node, GError **error)
{
    const char *words[] = {"reach", target->typed, NULL};
    g_autofree char *what = g_strdup_printf("%s: %s", target->title, node);
    g_autoptr(WireResult) result = cli_disk_order(node, words, what, error);
    return result != NULL;
}

static gboolean check_node(const CliMoveTarget *target, const HaReportStorage *here, const char *node, GError **error)
{
    HaReportStorage there = {0};
    g_autofree char *reason = NULL, *why = NULL;
    if (target->place->kind == DK_PLACE_SERVER)
        return check_server(target, node, error);
    if (!look(target, node, &there, &reason, error))
        return FALSE;
    if (target->place->kind == DK_PLACE_DIRECTORY)
        why = dk_check_host(target->place->path, here, node, &there, target->allow_local && !target->is_pool);
    else if (here->ok) /* else its own host says what is wrong */
        why = dk_check_device(target->place->path, here->reason, node, reason, there.ok ? NULL : reason);
    if (why)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", target->title, why);
    return !why;
}

gboolean cli_move_target_check(
    const CliMoveTarget *target, const Hactl__View *view, const Hactl__ViewVm *vm, GError **error)
{
    HaReportStorage here = {0};
    g_autofree char *reason = NULL;
    if (target->place->kind != DK_PLACE_DIRECTORY && target->allow_local)
        return TRUE;
    if (target->place->path && !look(target, target->node, &here, &reason, error))
        return FALSE;
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!may_run_on(view, vm, node->node))
            continue;
        if (!node->agent)
            fprintf(stderr, "%s: %s is not responding, so its access to %s was not checked\n", target->title,
                node->node, target->typed);
        else if (!check_node(target, &here, node->node, error))
            return FALSE;
    }
    return TRUE;
}
