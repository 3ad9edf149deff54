/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_group_start.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_group.h"
#include "agent/core/model/ha_group_start.h"

static const char *older_host(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->report && !view->nodes[i]->report->knows_start_s)
            return view->nodes[i]->node;
    return NULL;
}

gboolean cli_group_start_supported(const HaGroup *const *groups, guint n_groups, const char *title, GError **error)
{
    g_autoptr(WireResult) result = NULL;
    for (guint i = 0; i < n_groups; i++) {
        if (groups[i]->start_s == HA_START_DEFAULT_S)
            continue;
        result = result ? result : cli_client_view(title, error);
        if (!result)
            return FALSE;
        const char *older = older_host(result->view);
        if (!older)
            return TRUE;
        g_autoptr(HaGroup) now = cli_group_find(result->view, groups[i]->name, NULL);
        if (ha_group_start_is_new(now, groups[i])) {
            g_autofree char *why = ha_group_start_too_old(older);
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, why);
            return FALSE;
        }
    }
    return TRUE;
}
