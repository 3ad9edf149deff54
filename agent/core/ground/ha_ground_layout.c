/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who is a node, at which address, and how votes are counted: corosync.conf says it on each host for itself. Hosts that
 * disagree keep each other out when one of them starts anew. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/fencing/ha_layout.h"

static const HaFact *fact_of(const HaView *view, guint i, const char *subject)
{
    const HaReport *report = ha_ground_report(view, i);
    return report ? ha_facts_find(report->facts, HA_LAYOUT, subject) : NULL;
}

/* Whose file counts: the newest; of equals the first. Returns: its index; G_MAXUINT: nobody tells. */
static guint newest(const HaView *view)
{
    guint best = G_MAXUINT;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaFact *fact = fact_of(view, i, ""), *known = best == G_MAXUINT ? NULL : fact_of(view, best, "");
        if (fact && (!known || fact->value > known->value))
            best = i;
    }
    return best;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    guint best = newest(view);
    if (best == G_MAXUINT)
        return;
    const HaFact *right = fact_of(view, best, "");
    const char *model = ((const HaConfigNode *)view->config->nodes->pdata[best])->node;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaFact *fact = fact_of(view, i, "");
        if (fact && g_strcmp0(fact->text, right->text) != 0)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING,
                ((const HaConfigNode *)view->config->nodes->pdata[i])->node,
                fact->value < right->value ? ha_remedy("run `hactl join %s` on that host", model)
                                           : ha_remedy("copy /etc/corosync/corosync.conf from %s to that host, then "
                                                       "run `corosync-cfgtool -R` on any host",
                                                 model),
                "the host's corosync.conf lists different hosts, addresses or votes than the one on %s: the host will "
                "be unable to join the cluster after its next restart",
                model);
    }
}

const HaGround ha_ground_layout = {.id = HA_LAYOUT, .judge = judge};
