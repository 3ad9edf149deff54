/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_node_guard.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_power.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/core/model/ha_group.h"
#include "agent/core/util/ha_types.h"

static gboolean refuse(const Hactl__ViewNode *node, const char *what, char *why, GError **error)
{
    if (why)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s cannot %s now: %s", node->node, what, why);
    g_free(why);
    return why == NULL;
}

static gboolean is_self(const Hactl__View *view, const Hactl__ViewNode *node)
{
    return g_strcmp0(view->self, node->node) == 0;
}

/* The others count it until corosync has read the new list. */
static gboolean quorate_without(const Hactl__View *view, gboolean device)
{
    guint left = device ? 1 : 0, all = (guint)view->n_nodes + left;
    for (gsize i = 0; i < view->n_nodes; i++)
        left += view->nodes[i]->heard;
    return 2 * (left - 1) > all;
}

const char *cli_node_only_group(const Hactl__View *view, const char *node)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (view->groups[i]->only_on_strength == HA_RULE_HARD && view->groups[i]->n_only_on == 1 &&
            g_str_equal(view->groups[i]->only_on[0], node))
            return view->groups[i]->name;
    return NULL;
}

/* Returns: borrowed; a hard named rule that leaves its VMs no other host. */
static const char *only_rule(const Hactl__View *view, const char *node)
{
    for (gsize i = 0; i < view->n_rules; i++) {
        g_autoptr(HaPlacement) rule = cli_rule_read(view->rules[i]);
        gboolean has_other = !rule->enabled || rule->of_group || !ha_placement_bans(rule);
        for (gsize j = 0; j < view->n_nodes; j++)
            has_other |= !g_str_equal(view->nodes[j]->node, node) &&
                         ha_placement_accepts(rule, view->nodes[j]->node, view->nodes[j]->site);
        if (!has_other)
            return view->rules[i]->rule->name;
    }
    return NULL;
}

/* Pacemaker would forget that nobody knows whether it is off, and start its VMs a second time. */
static char *lost_text(const Hactl__ViewNode *node)
{
    return g_strdup_printf("the host is lost and has not been fenced, so its VMs may still be running; repair its "
                           "fence device (see 'hactl fence check') or, if you are sure that the host is powered off, "
                           "run 'hactl fence confirm %s', then run this command again",
        node->node);
}

/* For a moment after corosync has lost a host, Pacemaker still has it online. */
static gboolean is_lost(const Hactl__ViewNode *node)
{
    return node->state == HA_NODE_UNCLEAN || (!node->heard && node->state != HA_NODE_OFFLINE);
}

static char *beating_text(void)
{
    return g_strdup_printf(
        "the host is still writing heartbeats to shared storage, so its VMs may be running; power it "
        "off, then run this command again after %d s",
        HA_BEAT_STALE_MS / 1000);
}

static char *removal_blocker(const Hactl__View *view, const Hactl__ViewNode *node, gboolean device)
{
    const char *group = cli_node_only_group(view, node->node), *rule = only_rule(view, node->node);
    if (is_self(view, node))
        return g_strdup("it is the local host; run this command on another host");
    if (is_lost(node))
        return lost_text(node);
    if (!node->heard && ha_beat_lives(cli_view_beat(node).sign))
        return beating_text();
    if (node->n_vms > 0)
        return g_strdup_printf("%u VM%s running on the host; run 'hactl drain %s' first", node->n_vms,
            node->n_vms == 1 ? " is" : "s are", node->node);
    if (group)
        return g_strdup_printf(
            "the VMs of group %s may run only on that host; allow other hosts with 'hactl group set %s only_on=...'",
            group, group);
    if (rule)
        return g_strdup_printf(
            "rule %s allows its VMs only on that host; change it, or run 'hactl rule remove %s'", rule, rule);
    if (view->n_nodes == 3 && cli_power_any_without_disk(view))
        return g_strdup("two hosts would be left with watchdog fencing and no disk, where the survivor of a failure "
                        "resets itself; use 'hactl node replace' if another host takes its place, or first run "
                        "'hactl fence watchdog disable'");
    if (node->heard && !quorate_without(view, device))
        return g_strdup("too many other hosts are offline, so the cluster would lose quorum; start those hosts, or "
                        "remove one of them first");
    return NULL;
}

gboolean cli_node_remove_check(const Hactl__View *view, const Hactl__ViewNode *node, gboolean device, GError **error)
{
    return refuse(node, "be removed", removal_blocker(view, node, device), error);
}

gboolean cli_node_address_check(const Hactl__View *view, const Hactl__ViewNode *node, GError **error)
{
    char *why = NULL;
    if (is_self(view, node))
        why = g_strdup("it is the local host; run this command on another host");
    else if (is_lost(node))
        why = lost_text(node);
    else if (node->heard)
        why = g_strdup_printf("corosync cannot change the address of a running host; run 'hactl drain %s', then "
                              "'systemctl stop hactld pacemaker corosync' on %s, then this command again",
            node->node, node->node);
    return refuse(node, "change its address", why, error);
}

gboolean cli_node_replace_check(const Hactl__View *view, const Hactl__ViewNode *node, GError **error)
{
    char *why = NULL;
    if (is_self(view, node))
        why = g_strdup("it is the local host; run this command on another host");
    else if (is_lost(node))
        why = lost_text(node);
    else if (node->heard || node->agent)
        why = g_strdup_printf(
            "the host is running; run 'hactl drain %s', shut the host down, then run this command again", node->node);
    else if (ha_beat_lives(cli_view_beat(node).sign))
        why = beating_text();
    return refuse(node, "be replaced", why, error);
}

gboolean cli_node_fenced_check(const char *status, const char *node, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(status);
    const xmlNode *nodes = doc ? io_xml_child(io_xml_root(doc), "nodes") : NULL;
    if (!nodes) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "cannot tell whether %s has been fenced, because Pacemaker lists no hosts; check 'crm_mon -1', then run "
            "this command again",
            node);
        return FALSE;
    }
    if (!io_xml_attr_is(io_xml_find(nodes, "node", "name", node), "unclean", "true"))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "Pacemaker has not seen or fenced %s since the cluster started, so its VMs may still be running; if you are "
        "sure that the host is powered off, run 'stonith_admin --confirm %s', then run this command again",
        node, node);
    return FALSE;
}

gboolean cli_node_votes_check(SuVotes votes, const char *absent, const char *remedy, GError **error)
{
    if (votes.present >= votes.needed)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the cluster would lose quorum: it would have %u of %u votes and need %u (offline or not joined yet: %s), so "
        "no VM could be recovered, and hosts with watchdog fencing would reset themselves; %s",
        votes.present, votes.expected, votes.needed, *absent ? absent : "none", remedy);
    return FALSE;
}
