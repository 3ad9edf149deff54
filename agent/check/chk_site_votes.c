/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/chk_site_votes.h"

#define LINKS_MAX 8U

/* A set of the hosts in corosync's node list. */
typedef struct {
    guint hosts, votes;
    gboolean breaks_tie; /* it has the host that auto_tie_breaker prefers */
} Side;

static const char *node_key(const ChkFacts *facts, guint index, const char *key)
{
    g_autofree char *name = g_strdup_printf("nodelist.node.%u.%s", index, key);
    return chk_item_get(facts->cmap, name);
}

static guint node_number(const ChkFacts *facts, guint index, const char *key, guint otherwise)
{
    const char *text = node_key(facts, index, key);
    return text ? (guint)g_ascii_strtoull(text, NULL, 10) : otherwise;
}

static gboolean has_address(const ChkFacts *facts, guint index, const char *address)
{
    gboolean found = g_strcmp0(node_key(facts, index, "name"), address) == 0;
    for (guint link = 0; !found && link < LINKS_MAX; link++) {
        g_autofree char *key = g_strdup_printf("ring%u_addr", link);
        found = g_strcmp0(node_key(facts, index, key), address) == 0;
    }
    return found;
}

/* Returns: the node ID whose half has quorum by auto_tie_breaker; 0 if that is not in use. */
static guint tie_breaker(const ChkFacts *facts)
{
    const char *rule = chk_item_get(facts->cmap, "quorum.auto_tie_breaker_node");
    guint listed = (guint)chk_item_number(facts->cmap, "quorum.auto_tie_breaker_node"), found = 0;
    if (!chk_item_number(facts->cmap, "quorum.auto_tie_breaker"))
        return 0;
    for (guint i = 0; !listed && i < HA_NODES_MAX; i++) {
        guint id = node_number(facts, i, "nodeid", 0);
        if (id && (!found || (g_strcmp0(rule, "highest") == 0 ? id > found : id < found)))
            found = id;
    }
    return listed ? listed : found;
}

static void add_host(const ChkFacts *facts, guint index, guint preferred_id, Side *side)
{
    side->hosts++;
    side->votes += node_number(facts, index, "quorum_votes", 1);
    side->breaks_tie |= preferred_id && node_number(facts, index, "nodeid", 0) == preferred_id;
}

static gboolean is_last_man_standing(const ChkFacts *facts)
{
    return g_strcmp0(chk_item_get(facts->cmap, "quorum.device.net.algorithm"), "lms") == 0;
}

static guint device_votes(const ChkFacts *facts, const Side *all)
{
    if (!chk_item_get(facts->cmap, "quorum.device.model"))
        return 0;
    if (chk_item_get(facts->cmap, "quorum.device.votes"))
        return (guint)chk_item_number(facts->cmap, "quorum.device.votes");
    return is_last_man_standing(facts) ? all->hosts - 1 : 1;
}

/* Neither ffsplit nor the quorum disk votes for fewer than half of the hosts. */
static guint with_device(const ChkFacts *facts, const Side *side, const Side *all)
{
    gboolean granted = side->hosts > 0 && (is_last_man_standing(facts) || 2 * side->hosts >= all->hosts);
    return side->votes + (granted ? device_votes(facts, all) : 0);
}

static gboolean is_enough_alone(const Side *side, const ChkSiteVotes *count)
{
    return side->votes >= count->needed || (side->breaks_tie && 2 * side->votes == count->total);
}

ChkSiteVotes chk_site_votes(const ChkFacts *facts, const char *site)
{
    ChkSiteVotes count = {.server = chk_item_get(facts->cmap, "quorum.device.net.host")};
    Side all = {0}, outside = {0}, online = {0};
    gboolean server_inside = FALSE;
    guint preferred_id = tie_breaker(facts);
    for (guint i = 0; i < HA_NODES_MAX; i++) {
        const char *address = node_key(facts, i, "ring0_addr"), *name = node_key(facts, i, "name");
        if (!address)
            continue;
        const HaConfigNode *node = ha_config_find_node(facts->config, name ? name : address);
        add_host(facts, i, preferred_id, &all);
        if (node && g_strcmp0(node->site, site) == 0) {
            server_inside |= count.server && has_address(facts, i, count.server);
            continue;
        }
        add_host(facts, i, preferred_id, &outside);
        if (node && (node->state == HA_NODE_ONLINE || node->heard))
            add_host(facts, i, preferred_id, &online);
    }
    if (!all.hosts)
        return count;

    guint device = device_votes(facts, &all);
    gboolean two_node = chk_item_number(facts->cmap, "quorum.two_node") && all.hosts == 2 && !device;
    count.total = MAX(all.votes + device, (guint)chk_item_number(facts->cmap, "quorum.expected_votes"));
    count.needed = two_node ? 1 : count.total / 2 + 1;
    count.left = server_inside || facts->device_vote == CHK_BAD ? online.votes : with_device(facts, &online, &all);
    count.by_device = count.left >= count.needed && online.votes < count.needed;
    if (count.by_device || is_enough_alone(&online, &count))
        count.verdict = CHK_VOTES_ENOUGH;
    else if (with_device(facts, &online, &all) >= count.needed)
        count.verdict = server_inside ? CHK_VOTES_DEVICE_INSIDE : CHK_VOTES_DEVICE_SILENT;
    else if (with_device(facts, &outside, &all) >= count.needed || is_enough_alone(&outside, &count))
        count.verdict = CHK_VOTES_HOSTS_DOWN;
    else
        count.verdict = 2 * outside.votes == count.total && !device ? CHK_VOTES_HALF : CHK_VOTES_MINORITY;
    return count;
}
