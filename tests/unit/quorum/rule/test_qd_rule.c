/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who gets the disk's vote: what happens to hosts, and who is quorate afterwards. */
#include "tests/unit/quorum/rule/qd_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define ONE QD_NODE(1)
#define TWO QD_NODE(2)

/* Let @ms go by. Returns: the nodes that were quorate all the time. */
static QdNodes steady(QcCluster *cluster, gint64 ms)
{
    QdNodes always = qc_quorate(cluster);
    for (gint64 left = ms; left > 0; left -= QC_STEP_MS) {
        qc_run(cluster, QC_STEP_MS);
        always &= qc_quorate(cluster);
    }
    return always;
}

static void safe(const QcCluster *cluster)
{
    assert_string_equal(cluster->broken, "");
}

static void survivor_keeps_its_quorum(void **state)
{
    for (guint lost = 0; lost < 2; lost++)
        for (guint64 seed = 1; seed <= 50; seed++) {
            g_autofree QcCluster *cluster = qc_new(2, seed);
            assert_int_equal(qc_quorate(cluster), ONE | TWO);
            qc_run(cluster, (gint64)seed * 7);
            qc_power(cluster, lost, FALSE);
            assert_int_equal(steady(cluster, 60000), QD_NODE(2 - lost));
            safe(cluster);
        }
}

static void a_cut_leaves_one_side(void **state)
{
    for (guint64 seed = 1; seed <= 50; seed++) {
        g_autofree QcCluster *cluster = qc_new(2, seed);
        qc_parts(cluster, "12");
        assert_int_equal(steady(cluster, 30000), ONE); /* equal weights: the lowest nodeid */
        assert_int_equal(qc_quorate(cluster), ONE);
        qc_parts(cluster, "11");
        assert_int_equal(steady(cluster, 5000), ONE);
        assert_int_equal(qc_quorate(cluster), ONE | TWO);
        safe(cluster);
    }
}

static void the_heavier_side_wins(void **state)
{
    g_autofree QcCluster *cluster = qc_new(2, 1);
    qd_rule_weigh(&cluster->hosts[0].rule, 3);
    qd_rule_weigh(&cluster->hosts[1].rule, 4);
    qc_run(cluster, 1000);
    qc_parts(cluster, "12");
    assert_int_equal(steady(cluster, 30000), TWO);
    qd_rule_weigh(&cluster->hosts[0].rule, 9); /* too late: it is decided */
    assert_int_equal(steady(cluster, 30000), TWO);
    safe(cluster);
}

static void a_side_without_its_disk_loses(void **state)
{
    g_autofree QcCluster *cluster = qc_new(2, 1);
    cluster->hosts[0].disk = QC_DISK_FAILS;
    assert_int_equal(steady(cluster, 20000), ONE | TWO); /* a majority needs no disk */
    qc_parts(cluster, "12");
    assert_int_equal(steady(cluster, 30000), TWO);
    safe(cluster);
}

static void without_the_disk_a_majority_goes_on(void **state)
{
    g_autofree QcCluster *cluster = qc_new(4, 1);
    for (guint i = 0; i < 4; i++)
        cluster->hosts[i].disk = i % 2 ? QC_DISK_FAILS : QC_DISK_HANGS;
    assert_int_equal(steady(cluster, 20000), 0xf);
    qc_power(cluster, 3, FALSE);
    assert_int_equal(steady(cluster, 20000), 0x7);
    qc_power(cluster, 2, FALSE);
    qc_run(cluster, 20000);
    assert_int_equal(qc_quorate(cluster), 0); /* half of the nodes, and no disk */
    cluster->hosts[0].disk = cluster->hosts[1].disk = QC_DISK_WELL;
    qc_run(cluster, 10000);
    assert_int_equal(qc_quorate(cluster), 0x3);
    safe(cluster);
}

static void four_hosts_split_evenly(void **state)
{
    g_autofree QcCluster *cluster = qc_new(4, 1);
    qc_parts(cluster, "2112");
    assert_int_equal(steady(cluster, 30000), QD_NODE(1) | QD_NODE(4));
    qc_parts(cluster, "2113"); /* what is left of the winner is a minority; the others never saw a majority */
    qc_run(cluster, 60000);
    assert_int_equal(qc_quorate(cluster), QD_NODE(2) | QD_NODE(3));
    safe(cluster);
}

static void who_holds_the_vote_may_be_restarted(void **state)
{
    g_autofree QcCluster *cluster = qc_new(2, 1);
    qc_power(cluster, 1, FALSE);
    qc_run(cluster, 20000);
    for (guint i = 0; i < 10; i++) {
        qc_kill(cluster, 0, 400);
        assert_int_equal(steady(cluster, 2000 + 37 * i), ONE);
    }
    cluster->hosts[0].disk = QC_DISK_HANGS; /* a path fails over */
    assert_int_equal(steady(cluster, 20000), ONE);
    cluster->hosts[0].disk = QC_DISK_WELL;
    assert_int_equal(steady(cluster, 20000), ONE);
    safe(cluster);
}

static void a_frozen_winner_is_replaced_and_takes_nothing_back(void **state)
{
    for (gint64 frozen = 1000; frozen < 60000; frozen += 1300) {
        g_autofree QcCluster *cluster = qc_new(2, 1);
        qc_parts(cluster, "12");
        qc_run(cluster, 20000);
        assert_int_equal(qc_quorate(cluster), ONE);
        qc_freeze(cluster, 0, frozen);
        qc_run(cluster, 80000);
        assert_int_equal(__builtin_popcount(qc_quorate(cluster)), 1);
        safe(cluster);
    }
}

static void a_host_that_boots_alone_waits_for_the_other(void **state)
{
    g_autofree QcCluster *cluster = qc_new(2, 1);
    qc_parts(cluster, "12");
    qc_run(cluster, 20000);
    qc_power(cluster, 1, FALSE);
    qc_run(cluster, 5000);
    qc_power(cluster, 1, TRUE); /* the network is still cut, the other holds the vote */
    assert_int_equal(steady(cluster, 60000), ONE);
    assert_int_equal(qc_quorate(cluster), ONE);
    qc_power(cluster, 0, FALSE);
    qc_run(cluster, 60000);
    assert_int_equal(qc_quorate(cluster), TWO);
    safe(cluster);
}

/* ---- the slot of this node ---- */

static const QdSelf self = {
    .times = {.interval_ms = 300, .fresh_ms = 900, .hold_ms = 30000, .end_ms = 4800, .settle_ms = 1800},
    .node_id = 1,
    .nodes = 0x3,
    .generation = 2,
    .incarnation = 77,
    .boot = 5,
};

static QdSight written(guint64 boot, guint64 incarnation, guint64 seq, guint64 generation)
{
    QdSight sight = {.block = QD_BLOCK_OK,
        .digest = (guint32)(incarnation * 1000 + seq),
        .slot = {.generation = generation,
            .node_id = 1,
            .boot = boot,
            .incarnation = incarnation,
            .seq = seq,
            .lease_ms = 9}};
    return sight;
}

static void a_twin_is_noticed_before_the_first_write(void **state)
{
    QdRule rule;
    qd_rule_init(&rule, &self);
    QdSight slot = written(6, 50, 1, 2);
    assert_int_equal(qd_rule_begin(&rule, 1000, &slot), QD_BEGIN_WATCH);
    assert_int_equal(qd_rule_begin(&rule, 1300, &slot), QD_BEGIN_WATCH);
    slot = written(6, 50, 2, 2);
    assert_int_equal(qd_rule_begin(&rule, 1600, &slot), QD_BEGIN_TWIN);

    qd_rule_init(&rule, &self);
    assert_int_equal(qd_rule_begin(&rule, 1000, &slot), QD_BEGIN_WATCH);
    assert_int_equal(qd_rule_begin(&rule, 2200, &slot), QD_BEGIN_GO); /* this host's, before it was booted */
}

static void a_twin_is_noticed_later(void **state)
{
    QdRule rule;
    QdSlot slot;
    QdView view = {0};
    qd_rule_init(&rule, &self);
    for (gint64 now = 1000; now <= 2000; now += 300) {
        qd_rule_prepare(&rule, now, &slot);
        view.before = view.nodes[0];
        view.nodes[0] = (QdSight){QD_BLOCK_OK, (guint32)now, slot};
        assert_int_equal(qd_rule_round(&rule, now, now + 9, &view), QD_ROUND_OK);
    }
    qd_rule_prepare(&rule, 2200, &slot);
    view.nodes[0] = (QdSight){QD_BLOCK_OK, 2200, slot};
    view.before = written(6, 50, 1, 2);
    assert_int_equal(qd_rule_round(&rule, 2200, 2209, &view), QD_ROUND_TWIN);
}

static void a_lost_write_counts_for_nothing(void **state)
{
    QdRule rule;
    QdSlot slot;
    QdView view = {0};
    qd_rule_init(&rule, &self);
    qd_rule_ring(&rule, 900, (QdRing){1, 4}, 0x3);
    qd_rule_prepare(&rule, 1000, &slot);
    assert_int_equal(qd_rule_round(&rule, 1000, 1009, &view), QD_ROUND_LOST);
    assert_int_equal(qd_rule_vote(&rule, 1010), QD_VOTE_SILENT);
    view.nodes[0] = (QdSight){QD_BLOCK_OK, 1, slot};
    assert_int_equal(qd_rule_round(&rule, 1000, 1901, &view), QD_ROUND_LATE);
    assert_int_equal(qd_rule_vote(&rule, 1902), QD_VOTE_SILENT);
    assert_int_equal(qd_rule_round(&rule, 1000, 1900, &view), QD_ROUND_OK);
    assert_int_equal(qd_rule_vote(&rule, 1900), QD_VOTE_YES);
    assert_int_equal(qd_rule_vote(&rule, 1901), QD_VOTE_SILENT);
}

static void a_disk_from_the_past_is_refused(void **state)
{
    QdRule rule;
    qd_rule_init(&rule, &self);
    QdSight slot = written(5, 50, 1, 3), old = written(6, 50, 1, 1);
    assert_int_equal(qd_rule_begin(&rule, 1000, &slot), QD_BEGIN_FUTURE);
    assert_int_equal(qd_rule_begin(&rule, 1000, &old), QD_BEGIN_GO);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(survivor_keeps_its_quorum),
        cmocka_unit_test(a_cut_leaves_one_side),
        cmocka_unit_test(the_heavier_side_wins),
        cmocka_unit_test(a_side_without_its_disk_loses),
        cmocka_unit_test(without_the_disk_a_majority_goes_on),
        cmocka_unit_test(four_hosts_split_evenly),
        cmocka_unit_test(who_holds_the_vote_may_be_restarted),
        cmocka_unit_test(a_frozen_winner_is_replaced_and_takes_nothing_back),
        cmocka_unit_test(a_host_that_boots_alone_waits_for_the_other),
        cmocka_unit_test(a_twin_is_noticed_before_the_first_write),
        cmocka_unit_test(a_twin_is_noticed_later),
        cmocka_unit_test(a_lost_write_counts_for_nothing),
        cmocka_unit_test(a_disk_from_the_past_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
