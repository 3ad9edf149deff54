/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of corosync's configuration, as its map has it: membership, quorum, links, secrecy. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/fencing/ha_links.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_sorted.h"

#define CONF "/etc/corosync/corosync.conf on every host, then run `corosync-cfgtool -R`"
#define NODES_MAX 128u

/* One entry of the node list; Returns: borrowed, NULL when there is none. */
static const char *node_key(const ChkFacts *facts, guint index, const char *key)
{
    g_autofree char *name = g_strdup_printf("nodelist.node.%u.%s", index, key);
    return chk_item_get(facts->cmap, name);
}

static guint node_count(const ChkFacts *facts)
{
    guint n = 0;
    for (guint i = 0; i < NODES_MAX; i++)
        n += node_key(facts, i, "nodeid") || node_key(facts, i, "ring0_addr");
    return n;
}

static gboolean lists(const ChkFacts *facts, const char *node)
{
    for (guint i = 0; i < NODES_MAX; i++)
        if (g_strcmp0(node_key(facts, i, "name"), node) == 0)
            return TRUE;
    return FALSE;
}

static gboolean known(const ChkFacts *facts)
{
    return facts->cmap->len > 0;
}

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (facts->corosync_error)
        chk_find(report, facts->node, ha_remedy("check `systemctl status corosync`, and start corosync with `systemctl start corosync`"), "%s",
            facts->corosync_error);
}

/* A host that kept its package's own cluster of one is quorate by itself, and would start every VM. */
static void unlike_conf(const ChkFacts *facts, ChkReport *report)
{
    if (facts->unlike_conf)
        chk_find(report, facts->node,
            ha_remedy("if a host was added or removed, run `corosync-cfgtool -R`, and if an address changed, restore the old one and see `hactl "
                      "help node address`; if the file describes another cluster, run `systemctl restart corosync pacemaker hactld` on this host "
                      "while it has no VMs"),
            "corosync's running configuration differs from /etc/corosync/corosync.conf: %s", facts->unlike_conf);
}

static void apart(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->apart->len; i++)
        chk_find(report, facts->apart->pdata[i],
            ha_remedy("if that host is still booting, repeat this check later; "
                      "if it has not joined yet, run `hactl join %s` on it; otherwise check `systemctl status corosync` and "
                      "`corosync-quorumtool -s` there, and open UDP port 5405 between the hosts", facts->node),
            "the host is up but is not a member of %s's cluster: if it considers itself alone, it may start the same VMs",
            facts->node);
}

/* corosync's links count as up then, and its token is lost: no failure is noticed, nothing is recovered. */
static void paths(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->paths->len; i++) {
        const ChkProbe *path = facts->paths->pdata[i];
        if (path->answer == CHK_BAD)
            chk_find(report, path->name,
                ha_remedy("raise the MTU on the switch, or lower it on the hosts with `ip link set INTERFACE mtu 1500` and in their network "
                          "configuration"),
                "packets of %s bytes, the MTU of %s's interface, are dropped on the way: corosync can stall, and live migrations hang",
                path->text, facts->node);
    }
}

static void names_missing(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < NODES_MAX; i++)
        if (node_key(facts, i, "ring0_addr") && !node_key(facts, i, "name"))
            chk_find(report, node_key(facts, i, "ring0_addr"), ha_remedy("give each host a name in " CONF),
                "the entry in the node list has no name, so Pacemaker uses whatever name the address resolves to");
}

/* Pacemaker takes the node list's name; scripts, tools and certificates take the host's own. */
static void own_name(const ChkFacts *facts, ChkReport *report)
{
    if (known(facts) && node_count(facts) > 0 && (strcmp(facts->uname, facts->node) != 0 || !lists(facts, facts->node)))
        chk_find(report, facts->uname, ha_remedy("make the host name (`uname -n`) match the name in corosync.conf"),
            "this host's name is %s, but corosync's node list %s%s", facts->uname,
            lists(facts, facts->node) ? "calls it " : "has no such entry", lists(facts, facts->node) ? facts->node : "");
}

static void unlisted(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; known(facts) && facts->config && i < facts->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)facts->config->nodes->pdata[i])->node;
        if (!lists(facts, node))
            chk_find(report, node,
                ha_remedy("run `hactl node add {}=ADDRESS` if the host belongs in the cluster, or `hactl node remove {}` if it does not"),
                "Pacemaker knows the host, but it is not in corosync's node list");
    }
}

static void token(const ChkFacts *facts, ChkReport *report)
{
    guint64 token = chk_item_number(facts->cmap, "runtime.config.totem.token");
    if (token > 3 * HA_RECOMMENDED_TOKEN_MS)
        chk_find(report, "cluster",
            ha_remedy("run `hactl init --token %ums`", HA_RECOMMENDED_TOKEN_MS),
            "a host failure is detected only after %" G_GUINT64_FORMAT " ms (token), which delays the recovery of its VMs",
            token);
    else if (token > 0 && token < 1000)
        chk_find(report, "cluster", ha_remedy("run `hactl init --token %ums`", HA_RECOMMENDED_TOKEN_MS),
            "with a token of %" G_GUINT64_FORMAT " ms, a busy host can easily be mistaken for a failed one and fenced", token);
}

static void consensus(const ChkFacts *facts, ChkReport *report)
{
    guint64 token = chk_item_number(facts->cmap, "runtime.config.totem.token");
    guint64 consensus = chk_item_number(facts->cmap, "runtime.config.totem.consensus");
    if (token && consensus > 2 * token)
        chk_find(report, "cluster", ha_remedy("remove consensus (the default is 1.2 times the token) from " CONF),
            "after the token timeout, another %" G_GUINT64_FORMAT " ms (consensus) pass before a host is declared lost",
            consensus);
}

static void coefficient(const ChkFacts *facts, ChkReport *report)
{
    const char *set = chk_item_get(facts->cmap, "totem.token_coefficient");
    if (known(facts) && node_count(facts) > 2 && (!set || strcmp(set, "0") != 0))
        chk_find(report, "cluster", ha_remedy("set token_coefficient: 0 in " CONF),
            "with %u hosts, the token timeout grows by %s ms for each host beyond two", node_count(facts), set ? set : "650");
}

/* hactld has compared what all hosts see, but only after some seconds. From here alone, the faulty end is unknown. */
static void links(const ChkFacts *facts, ChkReport *report)
{
    gboolean compared = FALSE;
    for (guint i = 0; i < facts->concerns->len; i++) {
        const HaFinding *concern = facts->concerns->pdata[i];
        if (strcmp(concern->id, HA_LINKS) != 0)
            continue;
        chk_find(report, concern->subject, ha_remedy_received(concern->remedy), "%s", concern->text);
        compared = TRUE;
    }
    for (guint i = 0; !compared && i < facts->links->len; i++) {
        const ChkProbe *link = facts->links->pdata[i];
        if (link->answer == CHK_BAD)
            chk_find(report, link->name, ha_remedy("repair the network between the two hosts, and check it with `corosync-cfgtool -s`"),
                "this link to %s is down, and the fault may be at either end", facts->node);
    }
}

static void one_link(const ChkFacts *facts, ChkReport *report)
{
    if (known(facts) && node_count(facts) > 1 && !node_key(facts, 0, "ring1_addr"))
        chk_find(report, "cluster", ha_remedy("add a second link through another switch: set ring1_addr in " CONF),
            "corosync uses only one network; if that fails, no VM is recovered, or one of two hosts is fenced");
}

static void transport(const ChkFacts *facts, ChkReport *report)
{
    const char *transport = chk_item_get(facts->cmap, "totem.transport");
    if (transport && strcmp(transport, "knet") != 0)
        chk_find(report, "cluster", ha_remedy("set transport: knet in corosync.conf, with all hosts stopped"),
            "transport %s has neither encryption nor more than one link", transport);
}

static gboolean is_none(const char *value)
{
    return !value || strcmp(value, "none") == 0;
}

static void in_clear(const ChkFacts *facts, ChkReport *report)
{
    const char *secauth = chk_item_get(facts->cmap, "totem.secauth");
    gboolean on = g_strcmp0(secauth, "on") == 0;
    if (known(facts) && !on &&
        (is_none(chk_item_get(facts->cmap, "totem.crypto_cipher")) ||
            is_none(chk_item_get(facts->cmap, "totem.crypto_hash"))))
        chk_find(report, "cluster",
            ha_remedy("create a key with `corosync-keygen`, copy it to every host, and set crypto_cipher: aes256 and crypto_hash: sha256 in " CONF),
            "cluster traffic is not protected by encryption and authentication: it carries the passwords of fence devices, and anyone "
            "with access to the network can join the cluster");
}

static void two_node(const ChkFacts *facts, ChkReport *report)
{
    gboolean two = chk_item_number(facts->cmap, "quorum.two_node") == 1;
    guint n = node_count(facts);
    const char *wait = chk_item_get(facts->cmap, "quorum.wait_for_all");
    if (two && n > 2)
        chk_find(report, "cluster", ha_remedy("remove two_node from " CONF),
            "two_node is set, but there are %u hosts: two isolated hosts could each be quorate", n);
    else if (two && wait && strcmp(wait, "0") == 0)
        chk_find(report, "cluster", ha_remedy("remove wait_for_all: 0 from " CONF),
            "two_node is set without wait_for_all: two hosts that start without reaching each other will fence each other");
}

static void two_without(const ChkFacts *facts, ChkReport *report)
{
    if (node_count(facts) == 2 && !chk_item_number(facts->cmap, "quorum.two_node") &&
        !chk_item_get(facts->cmap, "quorum.device.model"))
        chk_find(report, "cluster", ha_remedy("add a quorum device, or set two_node: 1 in the quorum section of " CONF),
            "there are two hosts, but two_node is not set: if one fails, the other loses quorum and recovers no VMs");
}

static void even(const ChkFacts *facts, ChkReport *report)
{
    guint n = node_count(facts);
    if (n >= 4 && n % 2 == 0 && !chk_item_get(facts->cmap, "quorum.device.model"))
        chk_find(report, "cluster", ha_remedy("add another host, or a quorum server at a third site with `hactl quorum server add ADDRESS`"),
            "there are %u hosts and no quorum device: if the cluster splits into equal halves, neither half recovers VMs", n);
}

static void device(const ChkFacts *facts, ChkReport *report)
{
    guint64 sync = chk_item_number(facts->cmap, "quorum.device.sync_timeout");
    const char *model = chk_item_get(facts->cmap, "quorum.device.model");
    guint64 votes = chk_item_number(facts->cmap, "quorum.device.votes");
    if (model && chk_item_number(facts->cmap, "quorum.two_node"))
        chk_find(report, "cluster", ha_remedy("remove two_node from " CONF), "two_node and a quorum device contradict each other");
    if (model && chk_item_number(facts->cmap, "quorum.wait_for_all"))
        chk_find(report, "cluster",
            ha_remedy("remove wait_for_all from /etc/corosync/corosync.conf on every host; then, one host at a time, run `hactl drain HOST`, "
                      "`systemctl restart corosync pacemaker` on that host, and `hactl undrain HOST --return`"),
            "wait_for_all is set together with a quorum device: a half that briefly loses quorum does not regain it until the other "
            "half returns, and recovers no VMs");
    if (sync > 60000)
        chk_find(report, "cluster", ha_remedy("lower quorum.device.sync_timeout in " CONF),
            "the quorum device waits up to %" G_GUINT64_FORMAT " ms for a failed host", sync);
    if (model && chk_item_get(facts->cmap, "quorum.device.votes") && votes == 0)
        chk_find(report, "cluster", ha_remedy("set votes: 1 in quorum.device in " CONF), "the quorum device has no vote");
}

static void votes(const ChkFacts *facts, ChkReport *report)
{
    guint64 expected = chk_item_number(facts->cmap, "quorum.expected_votes");
    guint n = node_count(facts);
    if (n && expected && expected != n && !chk_item_get(facts->cmap, "quorum.device.model"))
        chk_find(report, "cluster", ha_remedy("remove expected_votes (the node list determines it) from " CONF),
            "expected_votes is %" G_GUINT64_FORMAT ", but the node list has %u hosts", expected, n);
}

const ChkCheck chk_corosync_checks[] = {
    {"corosync-away", HA_FINDING_ERROR, away},
    {"corosync-unlike-conf", HA_FINDING_ERROR, unlike_conf},
    {"corosync-apart", HA_FINDING_ERROR, apart},
    {"corosync-path", HA_FINDING_ERROR, paths},
    {"corosync-names", HA_FINDING_ERROR, names_missing},
    {"corosync-own-name", HA_FINDING_WARNING, own_name},
    {"corosync-unlisted", HA_FINDING_WARNING, unlisted},
    {"corosync-link-down", HA_FINDING_ERROR, links},
    {"corosync-two-node", HA_FINDING_ERROR, two_node},
    {"corosync-no-two-node", HA_FINDING_ERROR, two_without},
    {"corosync-device", HA_FINDING_ERROR, device},
    {"corosync-votes", HA_FINDING_WARNING, votes},
    {"corosync-clear", HA_FINDING_ERROR, in_clear},
    {"corosync-transport", HA_FINDING_WARNING, transport},
    {"corosync-token", HA_FINDING_WARNING, token},
    {"corosync-consensus", HA_FINDING_WARNING, consensus},
    {"corosync-coefficient", HA_FINDING_NOTE, coefficient},
    {"corosync-one-link", HA_FINDING_NOTE, one_link},
    {"corosync-even", HA_FINDING_NOTE, even},
    {0},
};
