/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_server.h"

#include <stdio.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_server.h"
#include "agent/setup/su_service.h"

static gboolean this_host_says(const char *key)
{
    g_autoptr(GString) facts = g_string_new(NULL);
    return cli_task_qdevice_inspect("", facts, NULL) && su_server_says(facts->str, key);
}

gboolean cli_server_leave(GError **error)
{
    return !this_host_says("used") || cli_task_qdevice_remove("", NULL, error);
}

/* Returns: (transfer full) the certificate of the first other host that has one. */
static char *fetch_certificate(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("join", error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        char *certificate = NULL;
        if (!node->heard || g_strcmp0(node->node, result->view->self) == 0)
            continue;
        g_clear_error(error);
        if (cli_remote_run("join", node->node, "qdevice-export", NULL, CLI_SERVER_TASK_S, &certificate, error))
            return certificate;
    }
    if (!*error)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "no other host is online to send the certificate");
    return NULL;
}

static gboolean start(GError **error)
{
    if (!this_host_says("installed")) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "the package corosync-qdevice is not installed");
        return FALSE;
    }
    g_autofree char *certificate = fetch_certificate(error);
    return certificate && cli_task_qdevice_import(certificate, NULL, error) && cli_task_qdevice_start("", NULL, error);
}

/* A corosync-qdevice that is running is left alone: this host's quorum may depend on it. */
gboolean cli_server_join(const char *conf, GError **error)
{
    g_autofree char *server = su_layout_server(conf);
    g_autoptr(GError) failed = NULL;
    if (!server)
        return cli_server_leave(error);
    if (su_service_is("active", "corosync-qdevice.service"))
        return TRUE;
    if (start(&failed))
        printf("started: corosync-qdevice, for the quorum server %s\n", server);
    else
        printf("warning: this host does not get the vote of the quorum server (%s); correct that, then join again or "
               "run 'hactl quorum server add %s'\n",
            failed->message, server);
    return TRUE;
}

gboolean cli_server_retire(const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        if (node->heard && !cli_remote_run(title, node->node, "qdevice-remove", NULL, CLI_SERVER_TASK_S, NULL, error))
            return FALSE;
    }
    if (result)
        printf("stopped corosync-qdevice on all online hosts, and deleted the certificates that hactl had installed\n");
    return result != NULL;
}
