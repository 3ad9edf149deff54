/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_suspend.h"

gboolean cli_suspend_supported(const Hactl__View *view, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!node->report || node->report->knows_suspend)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the hactld of %s is too old for --suspend-rules; upgrade hactl on that host, or give the group "
            "affinity_strength=soft for the time being",
            title, node->node);
        return FALSE;
    }
    return TRUE;
}
