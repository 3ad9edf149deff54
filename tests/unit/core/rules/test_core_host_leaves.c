/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host that is being shut down: what its VMs do, when it is back in service, and when it goes without an answer. */
#include <string.h>

#include "agent/core/rules/ha_host_leaves.h"
#include "tests/unit/support/core_bench.h"

static const HaConfigNode *node1(const Bench *bench)
{
    return ha_config_find_node(ha_core_view(bench->core)->config, "node1");
}

static Bench bench_leaving(void)
{
    Bench bench = bench_leading();
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    return bench;
}

static guint changes_of(const Bench *bench, HaChangeKind kind)
{
    guint n = 0;
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++)
        n += ((const HaChange *)write->changes->pdata[i])->kind == kind;
    return n;
}

static void its_vms_leave_and_it_is_back_by_itself(void **state)
{
    (void)state;
    Bench bench = bench_leaving();
    assert_int_equal(notes_of(&bench, HA_NOTE_LEAVING), 1);
    assert_true(changes_of(&bench, HA_CHANGE_PIN_SET) > 0);
    assert_int_equal(changes_of(&bench, HA_CHANGE_HOME_SET), 0); /* nobody is drawn back */
    assert_int_equal(changes_of(&bench, HA_CHANGE_WISH_SET), 0);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_MOVING);

    fixture_report(bench.world, "node1")->leaving_s = 0;
    give_report(&bench, "node1");
    assert_int_equal(ha_node_wish(node1(&bench))->kind, HA_WISH_NONE);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_NONE);
    bench_free(&bench);
}

static void an_admins_drain_outlasts_it(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_config(&bench);
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    assert_true(ha_node_wish(node1(&bench))->leaving);
    fixture_report(bench.world, "node1")->leaving_s = 0;
    give_report(&bench, "node1");
    assert_int_equal(ha_node_wish(node1(&bench))->kind, HA_WISH_DRAIN);
    assert_false(ha_node_wish(node1(&bench))->leaving);
    bench_free(&bench);
}

/* libvirt runs VMs beside the cluster: they end with their host, and hinder nothing. */
static void what_is_not_the_clusters_does_not_hinder(void **state)
{
    (void)state;
    for (guint stuck = 0; stuck < 2; stuck++) {
        Bench bench = bench_leading();
        fixture_says(bench.world, "node1", "own1", HA_VM_RUNNING, 512);
        fixture_node(bench.world, "node2")->standby = fixture_node(bench.world, "node3")->standby = stuck == 1;
        give_config(&bench);
        fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
        give_report(&bench, "node1");
        assert_int_equal(changes_of(&bench, HA_CHANGE_PIN_SET) > 0, !stuck);
        bench.now_ms += 5000;
        give_report(&bench, "node1");
        assert_int_equal(changes_of(&bench, HA_CHANGE_OFF_SET) > 0, stuck);
        bench_free(&bench);
    }
}

/* No other host can take them: they are shut down properly instead of being cut off. */
static void who_finds_no_host_is_shut_down(void **state)
{
    (void)state;
    Bench bench = bench_leading();
    fixture_node(bench.world, "node2")->standby = fixture_node(bench.world, "node3")->standby = TRUE;
    give_config(&bench);
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    assert_null(effect(&bench, HA_EFFECT_CHANGE)); /* not for a moment's lack of room */
    bench.now_ms += 5000;
    give_report(&bench, "node1");
    assert_int_equal(changes_of(&bench, HA_CHANGE_OFF_SET), 2);

    guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id; /* once asked, they are not asked anew */
    for (guint i = 1; i <= 2; i++) {
        g_autofree char *name = g_strdup_printf("vm%u", i);
        fixture_vm(bench.world, name)->off = (HaOff){.since_s = bench.now_ms / 1000,
            .until_s = bench.now_ms / 1000 + 280,
            .by = g_strdup("shutdown"),
            .with = g_strdup("node1")};
    }
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    bench.now_ms += 6000;
    give_report(&bench, "node1");
    assert_int_equal(changes_of(&bench, HA_CHANGE_OFF_SET), 0);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_MOVING);
    bench_free(&bench);
}

static const struct {
    const char *what;
    HaLeaveSight sight;
    HaLeaveVerdict first, later; /* at once, and HA_HOST_LEAVES_PATIENCE_MS later */
} sights[] = {
    {"VMs leave", {0, 9000, TRUE, TRUE, TRUE, HA_DRAIN_MOVING}, HA_LEAVE_WAIT, HA_LEAVE_WAIT},
    {"empty", {0, 9000, TRUE, TRUE, TRUE, HA_DRAIN_DONE}, HA_LEAVE_EMPTY, HA_LEAVE_EMPTY},
    {"not heard of yet", {0, 9000, TRUE, TRUE, FALSE, HA_DRAIN_DONE}, HA_LEAVE_WAIT, HA_LEAVE_HOPELESS},
    {"not heard of yet, and drained before", {0, 9000, TRUE, TRUE, FALSE, HA_DRAIN_DONE, TRUE}, HA_LEAVE_EMPTY,
        HA_LEAVE_EMPTY},
    {"no quorum", {0, 9000, TRUE, FALSE, TRUE, HA_DRAIN_MOVING}, HA_LEAVE_WAIT, HA_LEAVE_HOPELESS},
    {"hactld is dead", {0, 9000, FALSE, FALSE, FALSE, HA_DRAIN_NONE}, HA_LEAVE_WAIT, HA_LEAVE_HOPELESS},
    {"what is left may not be touched", {0, 9000, TRUE, TRUE, TRUE, HA_DRAIN_PARTIAL}, HA_LEAVE_WAIT,
        HA_LEAVE_HOPELESS},
    {"the time is over", {0, 0, TRUE, TRUE, TRUE, HA_DRAIN_MOVING}, HA_LEAVE_OVER, HA_LEAVE_OVER},
};

static void the_host_knows_when_to_go(void **state)
{
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(sights); i++) {
        gint64 since_ms = 0;
        HaLeaveSight sight = sights[i].sight;
        sight.now_ms = 1000;
        if (ha_host_leaves_judge(&sight, &since_ms) != sights[i].first)
            fail_msg("%s: at first", sights[i].what);
        sight.now_ms += HA_HOST_LEAVES_PATIENCE_MS;
        if (ha_host_leaves_judge(&sight, &since_ms) != sights[i].later)
            fail_msg("%s: later", sights[i].what);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(its_vms_leave_and_it_is_back_by_itself),
        cmocka_unit_test(an_admins_drain_outlasts_it),
        cmocka_unit_test(what_is_not_the_clusters_does_not_hinder),
        cmocka_unit_test(who_finds_no_host_is_shut_down),
        cmocka_unit_test(the_host_knows_when_to_go),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
