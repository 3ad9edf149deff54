/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A quorum server that does not vote is not missed until half of the hosts fail. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/fencing/ha_votes.h"

#define HARM "if half of the hosts fail, the others lose quorum and recover no VMs"

static const HaFact *fact_of(const HaReport *report)
{
    return report ? ha_facts_find(report->facts, HA_VOTES_SERVER, "") : NULL;
}

/* Returns: the server's address if it votes for no host although all of them ask; NULL. */
static const char *silent_server(const HaView *view)
{
    const char *server = NULL;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = fact_of(report);
        if (report && (!fact || !fact->value))
            return NULL;
        server = fact ? fact->text : server;
    }
    return server;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const char *server = silent_server(view);
    if (server) {
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "cluster",
            ha_remedy(
                "check `systemctl status corosync-qnetd` on %s, and that the hosts reach its TCP port 5403", server),
            "the quorum server %s is not voting: " HARM, server);
        return;
    }
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = fact_of(report);
        if (fact && fact->text)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node,
                fact->value ? ha_remedy("check that the host reaches TCP port 5403 of %s, and see `journalctl -u "
                                        "corosync-qdevice` on the host",
                                  fact->text)
                            : ha_remedy("run `systemctl start corosync-qdevice` on that host, or set it up again with "
                                        "`hactl quorum server add %s`",
                                  fact->text),
                "the host does not have the vote of the quorum server %s: " HARM, fact->text);
    }
}

const HaGround ha_ground_quorum_server = {.id = HA_VOTES_SERVER, .judge = judge};
