/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_await.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"

/* Returns: (transfer full) nullable. */
static char *awaited_in(const Hactl__View *view, gboolean leader)
{
    for (gsize i = 0; leader && !view->awaited && i < view->n_nodes; i++)
        if (view->nodes[i]->is_leader && view->nodes[i]->awaits_pacemaker)
            return g_strdup_printf("Pacemaker to respond to the leader, %s", view->nodes[i]->node);
    return g_strdup(view->awaited);
}

WireResult *cli_await_view(
    CliViewFetch fetch, const char *what, gboolean leader, gint64 until_ms, gboolean *ret_waited, GError **error)
{
    g_autoptr(CliBusy) busy = NULL;
    for (;;) {
        g_autoptr(WireResult) result = fetch(what, error);
        g_autofree char *awaited = result ? awaited_in(result->view, leader) : NULL;
        gint64 now_ms = cli_interrupt_now_ms();
        if (!awaited)
            return g_steal_pointer(&result);
        if (now_ms >= until_ms) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
                "%s: timed out waiting for %s; run 'journalctl -u pacemaker' to see why", what, awaited);
            return NULL;
        }
        if (!busy) {
            busy = cli_busy_new(what, (until_ms - now_ms + 999) / 1000);
            cli_busy_soon(busy);
        }
        cli_busy_with(busy, awaited);
        if (ret_waited)
            *ret_waited = TRUE;
        if (!cli_interrupt_pause(now_ms + CLI_AWAIT_POLL_MS)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: interrupted while waiting for %s", what, awaited);
            return NULL;
        }
    }
}
