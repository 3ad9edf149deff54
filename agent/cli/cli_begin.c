/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_begin.h"

#include "agent/setup/su_cluster.h"
#include "agent/setup/su_host.h"

#define BEGIN(...) ha_finding_add(NULL, "not-set-up", HA_FINDING_ERROR, "cluster", __VA_ARGS__)

HaFinding *cli_begin_of_conf(const char *conf)
{
    if (su_cluster_judge_conf(conf, NULL, NULL) != SU_CONF_NONE)
        return NULL;
    return BEGIN(
        ha_remedy("on the first host, list all hosts with `hactl init node1=10.0.0.1 node2=10.0.0.2 node3=10.0.0.3`, "
                  "then run `hactl join node1` on each of the others"),
        "this host is not in a cluster yet");
}

HaFinding *cli_begin_here(void)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *conf = su_host_read(SU_CONF_PATH, &error);
    const char *socket = g_getenv("HACTL_SOCKET");
    return error || (socket && *socket) ? NULL : cli_begin_of_conf(conf);
}

/* Whoever led once has left a term; whoever has VMs has had a quorum. */
HaFinding *cli_begin_of_view(const Hactl__View *view)
{
    g_autoptr(GString) others = g_string_new(NULL);
    guint heard = 0;
    gboolean member = FALSE;
    for (gsize i = 0; i < view->n_nodes; i++) {
        heard += view->nodes[i]->heard;
        member |= view->nodes[i]->heard && g_strcmp0(view->nodes[i]->node, view->self) == 0;
        if (!view->nodes[i]->heard)
            g_string_append_printf(others, "%s%s", others->len ? ", " : "", view->nodes[i]->node);
    }
    if (view->quorate || view->term || view->n_vms || !others->len || !view->self)
        return NULL;
    if (!member) /* a host that is starting up knows nothing of the others yet */
        return BEGIN(ha_remedy("if this takes more than a minute, check `systemctl status corosync pacemaker`"),
            "quorum is not known yet: this host is still connecting to the cluster");
    /* The others may be a running cluster that this host is about to join. */
    return BEGIN(ha_remedy("run `hactl join %s` on any missing host (%s) that has not joined the cluster yet",
                     view->self, others->str),
        "the cluster has no quorum yet: this host sees %u of %u hosts", heard, (guint)view->n_nodes);
}
