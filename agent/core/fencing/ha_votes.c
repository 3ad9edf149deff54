/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/fencing/ha_votes.h"

#include <string.h>

#define FACT "votes"
#define OWN ""
#define DEVICE "device"
#define NEEDED "needed"

void ha_votes_fill(const HaVotes *votes, GPtrArray *facts)
{
    g_ptr_array_add(facts, ha_fact_new(FACT, OWN, NULL, votes->own));
    g_ptr_array_add(facts, ha_fact_new(FACT, DEVICE, NULL, votes->device));
    g_ptr_array_add(facts, ha_fact_new(FACT, NEEDED, NULL, votes->needed));
}

static guint number(const HaReport *report, const char *subject)
{
    const HaFact *fact = ha_facts_find(report->facts, FACT, subject);
    return fact ? (guint)CLAMP(fact->value, 0, G_MAXINT16) : 0;
}

gboolean ha_votes_of(const HaView *view, const char *node, HaVotes *ret_votes)
{
    const HaReport *report = ha_view_report(view, node);
    *ret_votes = report ? (HaVotes){number(report, OWN), number(report, DEVICE), number(report, NEEDED)} : (HaVotes){0};
    return ret_votes->needed != 0;
}

/* Of two hosts the other goes on by corosync's two-node mode. */
static gboolean spare_by_heads(guint others, guint all)
{
    return all == 2 ? others == 1 : 2 * others > all;
}

gboolean ha_votes_spare(const HaView *view, const char *node)
{
    const GPtrArray *nodes = view->config->nodes;
    guint others = 0, total = 0, wanted = 0; /* wanted: of the hosts' own votes, by the one that wants most */
    gboolean told = FALSE;
    for (guint i = 0; i < nodes->len; i++) {
        const HaConfigNode *other = nodes->pdata[i];
        HaVotes votes;
        if (other->state != HA_NODE_ONLINE || strcmp(other->node, node) == 0)
            continue;
        others++;
        if (ha_votes_of(view, other->node, &votes)) {
            told = TRUE;
            total += votes.own;
            wanted = MAX(wanted, votes.needed - MIN(votes.device, votes.needed));
        } else {
            total += 1;
        }
    }
    return told ? total >= wanted : spare_by_heads(others, nodes->len);
}
