/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_group_start.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_group.h"
#include "agent/core/model/ha_group_start.h"

/* Returns: (transfer full), nullable. */
static char *refusal(const Hactl__View *view, const HaGroup *wanted)
{
    g_autoptr(HaGroup) now = cli_group_find(view, wanted->name, NULL);
    char *why = NULL;
    for (gsize i = 0; !why && i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (node->report)
            why = ha_group_start_too_old(
                node->node, node->report->knows_start_s, node->report->knows_failback, now, wanted);
    }
    return why;
}

gboolean cli_group_start_supported(const HaGroup *const *groups, guint n_groups, const char *title, GError **error)
{
    g_autoptr(WireResult) result = NULL;
    for (guint i = 0; i < n_groups; i++) {
        if (groups[i]->start_s == HA_START_DEFAULT_S && !ha_group_names_failback(groups[i]) &&
            !groups[i]->backup_every_h && !groups[i]->backup_keep)
            continue;
        result = result ? result : cli_client_view(title, error);
        if (!result)
            return FALSE;
        g_autofree char *why = refusal(result->view, groups[i]);
        if (why) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, why);
            return FALSE;
        }
    }
    return TRUE;
}
