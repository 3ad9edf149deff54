/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_halt.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"

static guint waiting(const Hactl__View *view)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_vms; i++)
        n += view->vms[i]->unmet_halted && view->vms[i]->wanted_running;
    return n;
}

char *cli_halt_text(const Hactl__View *view)
{
    guint n = view->halt ? waiting(view) : 0;
    if (n == 0)
        return NULL;
    return g_strdup_printf(
        "%u VM%s should be running but cannot start: %s; %s", n, n == 1 ? "" : "s", view->halt, view->halt_remedy);
}

void cli_halt_warn(const char *title)
{
    g_autoptr(WireResult) result = cli_client_view(title, NULL);
    g_autofree char *text = result ? cli_halt_text(result->view) : NULL;
    if (text)
        cli_error_warn(title, text);
}
