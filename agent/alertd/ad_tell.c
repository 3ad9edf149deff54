/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/alertd/ad_tell.h"

#include "agent/alertd/ad_host.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/core/ha_core.h"

#define NODES_S 60 /* the cluster's hosts are asked for again after it, when one is not among them */

struct AdTeller {
    GPtrArray *nodes; /* AdNode* */
    gint64 read_us;   /* 0: never */
};

AdTeller *ad_teller_new(void)
{
    AdTeller *teller = g_new0(AdTeller, 1);
    teller->nodes = ad_nodes_new();
    return teller;
}

void ad_teller_free(AdTeller *teller)
{
    if (!teller)
        return;
    g_ptr_array_unref(teller->nodes);
    g_free(teller);
}

static gboolean read_nodes(AdTeller *teller, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now("alert", error);
    if (!result)
        return FALSE;
    g_ptr_array_set_size(teller->nodes, 0);
    for (gsize i = 0; i < result->view->n_nodes; i++)
        ad_nodes_add(teller->nodes, result->view->nodes[i]->node, result->view->nodes[i]->bmc);
    teller->read_us = g_get_monotonic_time();
    return TRUE;
}

/* Returns: borrowed; NULL without @error when no node is meant. */
static const char *node_of(AdTeller *teller, const char *host, GError **error)
{
    const char *node = ad_host_find(host, teller->nodes);
    gboolean fresh = teller->read_us && g_get_monotonic_time() - teller->read_us < NODES_S * G_USEC_PER_SEC;
    if (node || fresh || !read_nodes(teller, error))
        return node;
    return ad_host_find(host, teller->nodes);
}

static AdOutcome outcome_of(const GError *error)
{
    switch (cli_error_exit(error)) {
    case CLI_EXIT_UNKNOWN:
    case CLI_EXIT_REFUSED:
    case CLI_EXIT_USAGE:
    case CLI_EXIT_PERMISSION:
        return AD_REFUSED;
    default: /* no hactld, no leader, no quorum */
        return AD_LATER;
    }
}

void ad_request_fill(const AdWord *word, const char *node, Hactl__Request *ret_request, Hactl__Alert *ret_alert)
{
    const HaAlert *alert = word->alert;
    hactl__request__init(ret_request);
    hactl__alert__init(ret_alert);
    ret_request->kind = word->over ? HA_REQUEST_ALERT_CLEAR : HA_REQUEST_ALERT_RAISE;
    ret_request->node = (char *)node;
    ret_request->alert = ret_alert;
    ret_alert->component = alert->component;
    ret_alert->source = alert->source;
    ret_alert->text = alert->text;
    ret_alert->severity = alert->severity;
    ret_alert->grade = alert->grade;
}

AdOutcome ad_tell(AdTeller *teller, const AdWord *word, char **ret_text)
{
    g_autoptr(GError) error = NULL;
    Hactl__Request request;
    Hactl__Alert alert;
    const char *node = node_of(teller, word->host, &error);
    if (!node && !error) {
        *ret_text =
            g_strdup_printf("the cluster has no host named %s; run 'hactl node list' to list the hosts", word->host);
        return AD_REFUSED;
    }
    ad_request_fill(word, node, &request, &alert);
    char *answer = error ? NULL : cli_client_ask(&request, NULL, word->host, &error);
    *ret_text = answer ? answer : g_strdup(error->message);
    return answer ? AD_TOLD : outcome_of(error);
}
