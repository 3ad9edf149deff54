/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One of corosync's redundant links is down. Both ends of a broken connection see it alike, so a host is named as the
 * cause only if it reaches nobody on that link while others reach each other.
 */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/fencing/ha_links.h"

#define PAIRS_NAMED 4u

typedef enum { UNKNOWN, UP, DOWN } State;

/* One link, among the hosts that report. */
typedef struct {
    guint link;
    GPtrArray *hosts; /* const HaReport* */
    gboolean *named;  /* [host]: it has a finding of its own */
} Net;

static const HaReport *host_at(const Net *net, guint i)
{
    return net->hosts->pdata[i];
}

static State seen_by(const Net *net, guint from, guint to)
{
    const GPtrArray *facts = host_at(net, from)->facts;
    const HaFact *all = ha_facts_find(facts, HA_LINKS, "");
    const HaFact *down = ha_facts_find(facts, HA_LINKS, host_at(net, to)->node);
    if (!all || !((guint64)all->value >> net->link & 1u))
        return UNKNOWN;
    return down && (guint64)down->value >> net->link & 1u ? DOWN : UP;
}

static State state_of(const Net *net, guint a, guint b)
{
    State there = seen_by(net, a, b), back = seen_by(net, b, a);
    return MAX(there, back);
}

static guint count_pairs(const Net *net, State state)
{
    guint n = 0;
    for (guint a = 0; a < net->hosts->len; a++)
        for (guint b = a + 1; b < net->hosts->len; b++)
            n += state_of(net, a, b) == state;
    return n;
}

static gboolean reaches_nobody(const Net *net, guint host)
{
    for (guint other = 0; other < net->hosts->len; other++)
        if (other != host && state_of(net, host, other) != DOWN)
            return FALSE;
    return TRUE;
}

/* @but: G_MAXUINT for none. Returns: (transfer full) "node1, node2". */
static char *names_of(const Net *net, guint but)
{
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < net->hosts->len; i++)
        if (i != but)
            g_string_append_printf(names, "%s%s", names->len ? ", " : "", host_at(net, i)->node);
    return g_string_free(names, FALSE);
}

/* Returns: (transfer full) "node1 and node2, node1 and node3"; NULL if no other pair is left. */
static char *pairs_of(const Net *net)
{
    GString *pairs = g_string_new(NULL);
    guint n = 0;
    for (guint a = 0; a < net->hosts->len; a++)
        for (guint b = a + 1; b < net->hosts->len; b++)
            if (!net->named[a] && !net->named[b] && state_of(net, a, b) == DOWN && ++n <= PAIRS_NAMED)
                g_string_append_printf(
                    pairs, "%s%s and %s", n > 1 ? ", between " : "", host_at(net, a)->node, host_at(net, b)->node);
    if (n > PAIRS_NAMED)
        g_string_append_printf(pairs, ", and between %u more pairs of hosts", n - PAIRS_NAMED);
    return g_string_free(pairs, n == 0);
}

static void judge_hosts(const HaGround *self, Net *net, GPtrArray *concerns)
{
    for (guint i = 0; i < net->hosts->len; i++) {
        net->named[i] = reaches_nobody(net, i);
        if (!net->named[i])
            continue;
        g_autofree char *others = names_of(net, i);
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host_at(net, i)->node,
            ha_remedy(
                "check the host's interface, cable and switch port for that link, and run `corosync-cfgtool -s` on "
                "{} to see its address"),
            "corosync link %u is down between the host and all others (%s)", net->link, others);
    }
}

static void judge_link(const HaGround *self, Net *net, GPtrArray *concerns)
{
    guint down = count_pairs(net, DOWN), hosts = net->hosts->len;
    if (down == 0)
        return;
    if (count_pairs(net, UP) > 0)
        judge_hosts(self, net, concerns);
    g_autofree char *names = names_of(net, G_MAXUINT);
    g_autofree char *between =
        hosts > 2 && down == hosts * (hosts - 1) / 2 ? g_strdup_printf("all online hosts (%s)", names) : pairs_of(net);
    if (between)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "cluster",
            ha_remedy(
                "check the switch, cables and firewalls of that link, and run `corosync-cfgtool -s` on these hosts "
                "to see its addresses"),
            "corosync link %u is down between %s", net->link, between);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) hosts = g_ptr_array_new();
    gboolean any = FALSE;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        guint first = 0;
        if (!report)
            continue;
        g_ptr_array_add(hosts, (gpointer)report);
        any |= ha_facts_of(report->facts, HA_LINKS, &first) > 1;
    }
    for (guint link = 0; any && link < HA_LINKS_MAX; link++) {
        g_autofree gboolean *named = g_new0(gboolean, hosts->len);
        judge_link(self, &(Net){.link = link, .hosts = hosts, .named = named}, concerns);
    }
}

const HaGround ha_ground_links = {.id = HA_LINKS, .judge = judge};
