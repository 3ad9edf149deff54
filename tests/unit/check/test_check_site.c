/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `hactl check` says about the failure of each site. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/check/chk_site_votes.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/cli_command.h"

#define SERVER "quorum.device.model=net quorum.device.net.host=witness "
#define DISK "quorum.device.model=hactl quorum.device.votes=1 "
#define TIE "quorum.auto_tie_breaker=1 "

static void put_node_key(ChkFacts *facts, guint index, const char *key, const char *value)
{
    g_autofree char *name = g_strdup_printf("nodelist.node.%u.%s", index, key);
    chk_item_put(facts->cmap, name, value);
}

static HaFenceDevice *add_device(ChkFacts *facts, const char *prefix, const char *agent, const char *node)
{
    g_autofree char *name = g_strconcat(prefix, node, NULL);
    HaFenceDevice *device = ha_fence_device_new(name);
    device->agent = g_strdup(agent);
    device->state = HA_FENCE_STARTED;
    g_ptr_array_add(device->hosts, g_strdup(node));
    g_ptr_array_add(facts->config->fences, device);
    ha_config_sort(facts->config);
    return device;
}

/* @hosts: a letter for each, its site; upper case if it is offline, '-' without a site. @settings: "KEY=VALUE ...". */
static ChkFacts *cluster(const char *hosts, const char *settings)
{
    ChkFacts *facts = chk_facts_new("node1");
    facts->config = ha_config_new();
    facts->config->stonith_enabled = TRUE;
    facts->config->fencing_timeout_s = 60;
    for (guint i = 0; hosts[i]; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i + 1), *address = g_strdup_printf("10.0.0.%u", i + 1);
        HaConfigNode *node = ha_config_node_new(name);
        node->state = g_ascii_isupper(hosts[i]) ? HA_NODE_OFFLINE : HA_NODE_ONLINE;
        node->site = hosts[i] == '-' ? NULL : g_ascii_strdown(hosts + i, 1);
        g_ptr_array_add(facts->config->nodes, node);
        put_node_key(facts, i, "name", name);
        put_node_key(facts, i, "nodeid", name + strlen("node"));
        put_node_key(facts, i, "ring0_addr", address);
        chk_host_put(facts, name)->power.way = HA_POWER_ONLY_BMC;
    }
    g_auto(GStrv) words = g_strsplit_set(settings, " =", -1);
    for (guint i = 0; words[i] && words[i + 1]; i += 2)
        chk_item_put(facts->cmap, words[i], words[i + 1]);
    return facts;
}

static void fenced_by(ChkFacts *facts, HaPowerWay way)
{
    for (guint i = 0; i < facts->hosts->len; i++)
        ((ChkHost *)facts->hosts->pdata[i])->power.way = way;
}

/* Returns: (transfer full) a line for each finding about @site: "ID: TEXT -> REMEDY". */
static char *said(const ChkFacts *facts, const char *site)
{
    g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_SITES);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *finding = findings->pdata[i];
        assert_finding_is_sound(finding);
        if (strcmp(finding->subject, site) == 0)
            g_string_append_printf(text, "%s: %s -> %s\n", finding->id, finding->text, finding->remedy);
    }
    return g_string_free(text, FALSE);
}

static void assert_said(const ChkFacts *facts, const char *site, const char *part, gboolean wanted)
{
    g_autofree char *text = said(facts, site);
    if ((strstr(text, part) != NULL) != wanted)
        fail_msg("\"%s\" is %s:\n%s", part, wanted ? "missing" : "not wanted", text);
}

static void votes_are_counted_as_corosync_does(void **state)
{
    static const struct {
        const char *hosts, *settings; /* the site "a" fails */
        ChkVotesVerdict verdict;
        guint left, needed;
        const char *says;
    } rows[] = {
        {"aabb", "", CHK_VOTES_HALF, 2, 3, "'hactl quorum server add ADDRESS'"},
        {"aabb", SERVER, CHK_VOTES_ENOUGH, 3, 3, "the quorum server witness"},
        {"aabb", DISK, CHK_VOTES_ENOUGH, 3, 3, "the quorum disk"},
        {"aabb", DISK "quorum.device.votes=0", CHK_VOTES_HALF, 2, 3, "2 of 4 votes and need 3"},
        {"aabb", SERVER "quorum.device.net.host=10.0.0.2", CHK_VOTES_DEVICE_INSIDE, 2, 3, "is a host of this site"},
        {"aabb", SERVER "quorum.device.net.host=node3", CHK_VOTES_ENOUGH, 3, 3, "keep quorum (3 of 5 votes)"},
        {"aabB", SERVER, CHK_VOTES_HOSTS_DOWN, 1, 3, "bring back"},
        {"aAbb", SERVER, CHK_VOTES_ENOUGH, 3, 3, "keep quorum"},
        {"aaab", SERVER, CHK_VOTES_MINORITY, 1, 3, "no site has more than half"},
        {"aaab", SERVER "quorum.device.net.algorithm=lms", CHK_VOTES_ENOUGH, 4, 4, "4 of 7 votes"},
        {"aab", "", CHK_VOTES_MINORITY, 1, 2, "1 of 3 votes and need 2"},
        {"abc", "", CHK_VOTES_ENOUGH, 2, 2, "keep quorum (2 of 3 votes)"},
        {"abC", "", CHK_VOTES_HOSTS_DOWN, 1, 2, "bring back"},
        {"aabb-", "", CHK_VOTES_ENOUGH, 3, 3, "keep quorum"},
        {"ab", "quorum.two_node=1", CHK_VOTES_ENOUGH, 1, 1, "keep quorum (1 of 2 votes)"},
        {"ab", "", CHK_VOTES_HALF, 1, 2, "third vote"},
        {"aabb", "nodelist.node.3.quorum_votes=2", CHK_VOTES_ENOUGH, 3, 3, "3 of 5 votes"},
        {"abc", "quorum.expected_votes=5", CHK_VOTES_MINORITY, 2, 3, "2 of 5 votes"},
        {"aabb", TIE, CHK_VOTES_HALF, 2, 3, "third vote"},
        {"bbaa", TIE, CHK_VOTES_ENOUGH, 2, 3, "keep quorum"},
        {"aabb", TIE "quorum.auto_tie_breaker_node=highest", CHK_VOTES_ENOUGH, 2, 3, "keep quorum"},
        {"aabb", TIE "quorum.auto_tie_breaker_node=3", CHK_VOTES_ENOUGH, 2, 3, "keep quorum"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(ChkFacts) facts = cluster(rows[i].hosts, rows[i].settings);
        ChkSiteVotes votes = chk_site_votes(facts, "a");
        if (votes.verdict != rows[i].verdict || votes.left != rows[i].left || votes.needed != rows[i].needed)
            fail_msg("row %u: verdict %d, %u votes, %u needed", i, (int)votes.verdict, votes.left, votes.needed);
        assert_said(facts, "a", "site-failure-quorum", rows[i].verdict != CHK_VOTES_ENOUGH);
        assert_said(facts, "a", rows[i].says, TRUE);
    }
}

static void a_device_counts_only_while_it_votes(void **state)
{
    g_autoptr(ChkFacts) facts = cluster("aaab", SERVER);
    facts->device_vote = CHK_BAD;
    assert_said(facts, "b", "keep quorum (3 of 5 votes)", TRUE);
    assert_said(facts, "b", "quorum server", FALSE);
    g_autoptr(ChkFacts) halves = cluster("aabb", SERVER);
    halves->device_vote = CHK_BAD;
    assert_said(halves, "b", "the quorum server is not voting", TRUE);
    assert_said(halves, "b", "watchdogs would reset them", FALSE);
    fenced_by(halves, HA_POWER_BY_WATCHDOG);
    assert_said(halves, "b", "watchdogs would reset them", TRUE);
}

static void bmcs_do_not_fence_a_dark_site(void **state)
{
    g_autoptr(ChkFacts) facts = cluster("aabb", SERVER);
    assert_said(facts, "a", "site-failure-fencing: if node1, node2 lost power with this site, VMs wait", TRUE);
    assert_said(facts, "a", "can fence", FALSE);
}

static void outlets_are_named_as_an_assumption(void **state)
{
    g_autoptr(ChkFacts) facts = cluster("aabb", SERVER);
    fenced_by(facts, HA_POWER_BY_DEVICE);
    add_device(facts, "bmc-", "fence_ipmilan", "node1");
    add_device(facts, "pdu-", "fence_apc", "node1");
    HaFenceDevice *second = add_device(facts, "pdu-", "fence_apc", "node2");
    assert_said(facts, "a", "can fence this site if its fence devices still respond", TRUE);
    assert_said(facts, "a", "the quorum server witness, the fence devices pdu-node1 and pdu-node2\n", TRUE);
    g_ptr_array_add(second->banned, g_strdup("node3"));
    assert_said(facts, "a", "site-failure-fencing", FALSE);
    g_ptr_array_add(second->banned, g_strdup("node4"));
    assert_said(facts, "a", "fence node2 after a power loss may only be used by hosts of the same site", TRUE);
}

static void watchdogs_need_no_device(void **state)
{
    g_autoptr(ChkFacts) facts = cluster("aabb", SERVER);
    fenced_by(facts, HA_POWER_BY_WATCHDOG);
    facts->config->has_watchdog = TRUE;
    facts->config->watchdog_wait_s = 20;
    chk_probe_put(facts->site_capacity, "a", CHK_GOOD, NULL);
    g_autofree char *text = said(facts, "a");
    assert_string_equal(text,
        "site-failure: the other hosts keep quorum (3 of 5 votes), can fence this site by watchdog and have capacity "
        "for its VMs -> hactl cannot see what depends on this site's power or network, so check "
        "the VMs' storage, the quorum server witness\n");
    fenced_by(facts, HA_POWER_UNSAFE);
    assert_said(facts, "a", "site-failure-fencing", TRUE);
    fenced_by(facts, HA_POWER_UNKNOWN);
    assert_said(facts, "a", "fenc", FALSE);

    fenced_by(facts, HA_POWER_BY_DISK);
    facts->config->watchdog_wait_s = 0;
    add_device(facts, "sbd-", "fence_sbd", "node1")->asks = TRUE;
    assert_said(facts, "a", "the sbd disk", TRUE);
}

static void capacity_is_what_hactld_says(void **state)
{
    g_autoptr(ChkFacts) facts = cluster("abc", "");
    chk_probe_put(facts->site_capacity, "a", CHK_BAD, "vm1 has no host");
    chk_probe_put(facts->site_capacity, "b", CHK_UNKNOWN, "no quorum");
    assert_said(facts, "a", "site-failure-capacity: vm1 has no host -> run 'hactl capacity --site a'", TRUE);
    assert_said(facts, "b", "could not be calculated: no quorum", TRUE);
    assert_said(facts, "b", "have capacity", FALSE);
    assert_said(facts, "c", "capacity", FALSE);
}

static void nothing_is_said_without_a_second_site(void **state)
{
    for (const char *const *hosts = (const char *const[]){"----", "aaaa", NULL}; *hosts; hosts++) {
        g_autoptr(ChkFacts) facts = cluster(*hosts, "");
        g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_SITES);
        assert_int_equal(findings->len, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(votes_are_counted_as_corosync_does),
        cmocka_unit_test(a_device_counts_only_while_it_votes),
        cmocka_unit_test(bmcs_do_not_fence_a_dark_site),
        cmocka_unit_test(outlets_are_named_as_an_assumption),
        cmocka_unit_test(watchdogs_need_no_device),
        cmocka_unit_test(capacity_is_what_hactld_says),
        cmocka_unit_test(nothing_is_said_without_a_second_site),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
