/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/support/core_fixture.h"

#include <string.h>

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/history/ha_update_said.h"
#include "agent/core/plan/ha_update_plan.h"

static const HaLimits limits = {.moves_per_node = 2,
    .moves_per_cluster = 4,
    .moves_per_wave = 2,
    .bandwidth_bytes_per_s = 100 << 20,
    .overhead_ms = 1000};

static HaView *three_hosts(void)
{
    HaView *view = fixture_new(3);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        ha_update_said_fill(NULL, fixture_report(view, name));
        ha_report_sort(fixture_report(view, name));
    }
    return view;
}

static GPtrArray *turns_of(HaView *view, const char *leader, const char *unfenced)
{
    HaUpdateSight sight = {.view = view, .limits = &limits, .leader = leader, .unfenced = unfenced};
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    for (guint i = 0; i < view->config->nodes->len; i++)
        g_ptr_array_add(nodes, ((HaConfigNode *)view->config->nodes->pdata[i])->node);
    return ha_update_turns(&sight, nodes);
}

static const HaUpdateTurn *turn(const GPtrArray *turns, const char *node)
{
    for (guint i = 0; i < turns->len; i++)
        if (strcmp(((const HaUpdateTurn *)turns->pdata[i])->node, node) == 0)
            return turns->pdata[i];
    fail_msg("%s has no turn", node);
    return NULL;
}

static void the_emptiest_first_and_the_leader_last(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = three_hosts();
    fixture_add(view, "db1", "node2", 4096);
    fixture_add(view, "web1", "node3", 1024);
    g_autoptr(GPtrArray) turns = turns_of(view, "node1", NULL);
    assert_string_equal(((const HaUpdateTurn *)turns->pdata[0])->node, "node3");
    assert_string_equal(((const HaUpdateTurn *)turns->pdata[1])->node, "node2");
    assert_string_equal(((const HaUpdateTurn *)turns->pdata[2])->node, "node1");
    for (guint i = 0; i < 3; i++)
        assert_null(((const HaUpdateTurn *)turns->pdata[i])->why);
    assert_true(turn(turns, "node2")->took_s >= HA_UPDATE_HOST_S);
}

static void expect_why(HaView *view, const char *node, const char *says, const char *unfenced)
{
    g_autoptr(GPtrArray) turns = turns_of(view, NULL, unfenced);
    const char *why = turn(turns, node)->why;
    if (!why || !strstr(why, says))
        fail_msg("%s: %s, not \"%s\"", node, why ? why : "ready", says);
}

static void what_keeps_a_host_is_named(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = three_hosts();
    expect_why(view, "node2", "no device", "no device");
    fixture_node(view, "node3")->state = HA_NODE_OFFLINE;
    expect_why(view, "node2", "would lose quorum", NULL);
    expect_why(view, "node3", "offline", NULL);
    fixture_node(view, "node3")->state = HA_NODE_UNCLEAN;
    expect_why(view, "node2", "node3 is lost", NULL);
    fixture_node(view, "node3")->state = HA_NODE_ONLINE;
    fixture_node(view, "node3")->grade = HA_GRADE_DEGRADED;
    expect_why(view, "node2", "hactl alert list node3", NULL);
    fixture_node(view, "node3")->grade = HA_GRADE_HEALTHY;
    fixture_add(view, "gpu1", "node2", 512);
    fixture_needs(view, "gpu1")->host_device = g_strdup("a GPU");
    expect_why(view, "node2", "gpu1 cannot be migrated off the host", NULL);
    g_ptr_array_set_size(fixture_report(view, "node1")->facts, 0);
    expect_why(view, "node1", "version of hactl is too old", NULL);
}

static void give_votes(HaView *view, const char *node, HaVotes votes)
{
    HaReport *report = fixture_report(view, node);
    g_ptr_array_set_size(report->facts, 0);
    ha_votes_fill(&votes, report->facts);
    ha_report_sort(report);
}

static void corosync_counts_the_votes(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = three_hosts();
    assert_true(ha_votes_spare(view, "node1"));
    fixture_node(view, "node3")->state = HA_NODE_OFFLINE;
    assert_false(ha_votes_spare(view, "node1"));
    assert_true(ha_votes_spare(view, "node3"));                               /* it is missing already */
    give_votes(view, "node2", (HaVotes){.own = 1, .device = 2, .needed = 3}); /* a device for the last man standing */
    assert_true(ha_votes_spare(view, "node1"));
    give_votes(view, "node2", (HaVotes){.own = 1, .device = 0, .needed = 3}); /* out of its reach */
    assert_false(ha_votes_spare(view, "node1"));
    fixture_node(view, "node3")->state = HA_NODE_ONLINE;
    give_votes(view, "node1", (HaVotes){.own = 3, .needed = 3}); /* it has more than the two others */
    give_votes(view, "node2", (HaVotes){.own = 1, .needed = 3});
    give_votes(view, "node3", (HaVotes){.own = 1, .needed = 3});
    assert_false(ha_votes_spare(view, "node1"));
    assert_true(ha_votes_spare(view, "node2"));
    fixture_node(view, "node1")->state = HA_NODE_OFFLINE;
    fixture_node(view, "node3")->state = HA_NODE_OFFLINE;
    give_votes(view, "node2", (HaVotes){.own = 1, .needed = 1});
    assert_false(ha_votes_spare(view, "node2")); /* nobody is left */
}

static void what_was_wrong_before_is_not_missing(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = three_hosts();
    HaReport *report = fixture_report(view, "node2");
    g_ptr_array_add(report->storage, ha_report_storage_new("nbd://a", FALSE, "no connection"));
    g_autoptr(GPtrArray) before = ha_update_faults(view, "node2");
    g_autofree char *keys = ha_update_keys(before);
    assert_string_equal(keys, "nbd://a");
    g_autofree char *nothing = ha_update_missing(before, keys);
    assert_null(nothing);
    g_ptr_array_add(report->storage, ha_report_storage_new("nbd://b", FALSE, "no connection"));
    g_autoptr(GPtrArray) after = ha_update_faults(view, "node2");
    g_autofree char *missing = ha_update_missing(after, keys);
    assert_non_null(strstr(missing, "nbd://b"));
    assert_null(strstr(missing, "nbd://a"));
    fixture_node(view, "node2")->state = HA_NODE_OFFLINE;
    g_autoptr(GPtrArray) off = ha_update_faults(view, "node2");
    g_autofree char *said = ha_update_missing(off, keys);
    assert_non_null(strstr(said, "offline"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_emptiest_first_and_the_leader_last),
        cmocka_unit_test(what_keeps_a_host_is_named),
        cmocka_unit_test(corosync_counts_the_votes),
        cmocka_unit_test(what_was_wrong_before_is_not_missing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
