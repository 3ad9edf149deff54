/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_token.h"

#include "agent/ops/setup/cli_layout.h"
#include "agent/ops/setup/cli_change.h"
#include "agent/ops/setup/cli_node_end.h"
#include "agent/ops/setup/cli_setup.h"

#include <stdio.h>

static gboolean check_dependents(const CliChange *change, GError **error)
{
    static const char *const ask[] = {
        "crm_attribute", "--name", "have-watchdog", "--query", "--quiet", "--default", "false", NULL};
    g_autofree char *device = su_layout_device(change->conf), *watchdog = NULL;
    if (!su_host_run(ask, IO_RUN_QUICK_MS, &watchdog, error))
        return FALSE;
    if (!device && !g_str_equal(g_strstrip(watchdog), "true"))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "init: the timeouts of %s depend on the token, and cannot change while it is in use; turn it off, run this "
        "command again, then set it up again (see " HACTL_DOC_DIR "/failover.md)",
        device ? "the quorum device" : "watchdog fencing");
    return FALSE;
}

/* At a reload, corosync (3.1.7 to 3.1.9 at least) derives the timeouts of its links from the token that it had before.
 * With a shorter token, a host would then be fenced before a failed link was given up for another. */
static gboolean update_link_timeouts(GError **error)
{
    static const char *const argv[] = {"corosync-cfgtool", "-R", NULL};
    if (su_host_run(argv, IO_RUN_QUICK_MS, NULL, error))
        return TRUE;
    g_prefix_error(error, "init: the token was changed, but not the timeouts of corosync's links (run this command "
                          "again): ");
    return FALSE;
}

gboolean cli_token_set(guint token_ms, gboolean dry_run, GError **error)
{
    g_autoptr(CliChange) change = cli_change_new("init", error);
    g_autofree char *wanted = change ? su_layout_set_token(change->conf, token_ms, error) : NULL;
    if (!wanted)
        return FALSE;
    gboolean changed = !g_str_equal(wanted, change->conf);
    if (changed && (!check_dependents(change, error) || !cli_change_check_absent(change, NULL, error)))
        return FALSE;
    if (!cli_change_check_votes(change, wanted, NULL, NULL, error))
        return FALSE;
    if (dry_run)
        return cli_change_show(change, wanted, NULL, error);
    if (!cli_layout_spread(change->title, wanted, NULL, error) || !update_link_timeouts(error))
        return FALSE;
    printf("corosync's token timeout is %u ms\n", token_ms);
    if (changed)
        cli_node_say_off(change->view, NULL, change->host);
    return TRUE;
}
