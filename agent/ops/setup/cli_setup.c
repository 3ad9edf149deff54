/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_setup.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/cli/cli_begin.h"
#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/core/ha_core.h"
#include "agent/io/host/io_host.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_members.h"

#define POLL_MS 500
#define CONNECT_MS 15000

gboolean cli_setup_root(const char *verb, GError **error)
{
    if (geteuid() == 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION,
        "%s: only root can read and write this host's configuration; run it as root with 'sudo hactl %s'", verb, verb);
    return FALSE;
}

CliExit cli_setup_exit(GError **error)
{
    CliExit exit = (*error)->domain == CLI_ERROR                         ? cli_error_exit(*error)
                   : g_error_matches(*error, SU_ERROR, SU_ERROR_CONTENT) ? CLI_EXIT_USAGE
                   : (*error)->domain == SU_ERROR                        ? CLI_EXIT_REFUSED
                                                                         : CLI_EXIT_FAILED;
    if ((*error)->domain != CLI_ERROR) {
        GError *own = g_error_new_literal(CLI_ERROR, (gint)exit, (*error)->message);
        g_error_free(*error);
        *error = own;
    }
    return exit;
}

static gboolean is_newer(const char *conf, const char *existing, const char *name)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    return g_strcmp0(members->cluster, name) == 0 && su_layout_version(conf) > su_layout_version(existing);
}

gboolean cli_setup_check_taken(const char *conf, gboolean by_invitation, GError **error)
{
    g_autoptr(GError) failed = NULL;
    g_autofree char *existing = su_host_read(SU_CONF_PATH, &failed), *name = NULL;
    if (failed) {
        g_propagate_error(error, g_steal_pointer(&failed));
        return FALSE;
    }
    if (su_cluster_judge_conf(existing, conf, &name) != SU_CONF_OTHER ||
        (by_invitation && is_newer(conf, existing, name)))
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_TAKEN,
        "this host already belongs to the cluster '%s' (%s); to apply hactl's settings to that cluster, run 'hactl init' "
        "without a list of hosts, or to leave it, stop corosync and move that file away",
        name ? name : "(unnamed)", SU_CONF_PATH);
    return FALSE;
}

/* An admin's larger buffer stays: a host that joins a large cluster needs what the others have. */
static gboolean set_buffer(const char *path, guint64 bytes, GError **error)
{
    g_autofree char *text = g_strdup_printf("%" G_GUINT64_FORMAT, bytes);
    return io_host_ipc_buffer("") >= bytes || su_host_set_variable(path, "PCMK_ipc_buffer", text, error);
}

gboolean cli_setup_files(const char *conf, GBytes *key, guint64 ipc_buffer_bytes, GError **error)
{
    g_autofree char *defaults = su_host_pacemaker_defaults("");
    gsize key_len;
    const void *key_data = g_bytes_get_data(key, &key_len);
    if (!su_host_write(SU_KEY_PATH, key_data, key_len, 0400, error) ||
        !su_host_write(SU_CONF_PATH, conf, strlen(conf), 0644, error) ||
        !set_buffer(defaults, ipc_buffer_bytes, error))
        return FALSE;
    printf("written: %s, %s, %s\n", SU_CONF_PATH, SU_KEY_PATH, defaults);
    return TRUE;
}

/* Says which hosts quorum is waiting for. @advise: and what to do about it. */
static char *hosts_missing(const Hactl__View *view, gboolean advise)
{
    g_autoptr(HaFinding) begin = cli_begin_of_view(view);
    const char *count = begin ? strchr(begin->text, ':') : NULL;
    if (!advise)
        return g_strdup("this host to connect to the other hosts");
    return count ? g_strdup_printf("quorum%s; %s", count, begin->remedy)
                 : g_strdup("quorum: more of the cluster's hosts must be online and have joined");
}

/* Returns: (transfer full) what is waited for; NULL when nothing is. */
static char *missing(const char *verb, gboolean advise)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_view_now(verb, &error);
    if (!result)
        return g_strdup("hactld to respond on this host (see 'systemctl status hactld')");
    if (!result->view->quorate)
        return hosts_missing(result->view, advise);
    if (!result->view->pacemaker || result->view->awaited)
        return g_strdup("Pacemaker to start");
    return result->view->leader ? NULL : g_strdup("the hactl daemons to elect a leader");
}

gboolean cli_setup_wait(const char *verb, gint64 timeout_s, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + timeout_s * 1000;
    /* A host that joins a running cluster sees only itself at first, and nobody has to do anything about that. */
    gint64 advise_ms = g_str_equal(verb, "join") ? cli_interrupt_now_ms() + MIN(CONNECT_MS, timeout_s * 500) : 0;
    g_autofree char *what = NULL;
    g_autoptr(CliBusy) busy = cli_busy_new(verb, timeout_s);
    while ((what = missing(verb, cli_interrupt_now_ms() >= advise_ms)) != NULL) {
        if (g_str_has_prefix(what, "quorum")) /* other hosts have to come: somebody has to do it */
            cli_busy_soon(busy);
        cli_busy_with(busy, what);
        if (cli_interrupt_now_ms() >= until_ms) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
                "%s: timed out after %" G_GINT64_FORMAT
                " s waiting for %s. When that is resolved, run 'hactl init' on any host to apply the remaining settings",
                verb, timeout_s, what);
            return FALSE;
        }
        g_free(what);
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "%s: interrupted; run 'hactl init' to continue", verb);
            return FALSE;
        }
    }
    return TRUE;
}

gboolean cli_setup_tune(const char *verb, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_TUNE;
    request.has_quorum_device = request.quorum_device = io_cmap_quorum_device();
    g_autofree char *answer = cli_client_ask(&request, NULL, verb, error);
    if (!answer)
        return FALSE;
    printf("settings: %s\n", answer);
    return TRUE;
}
