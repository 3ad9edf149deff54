/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Marks and their queue (agent/core/rules/ha_queue.h). vm1 and vm2 run on node1. */
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_anchor.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/rules/ha_rule.h"
#include "tests/unit/support/core_bench.h"

extern const HaRule ha_rule_moves;

static void announce(HaView *view, const char *node)
{
    g_ptr_array_add(fixture_report(view, node)->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, 0));
}

static HaConfigVm *mark(HaView *view, const char *name, const char *text)
{
    HaMark parsed = ha_mark_parse(text);
    HaConfigVm *vm = fixture_add(view, name, parsed.from, 512);
    vm->mark = parsed;
    vm->pin = g_strdup(parsed.to);
    vm->pin_reason = HA_REASON_DRAIN;
    return vm;
}

static void report_phase(HaView *view, const HaConfigVm *vm, gint64 id, const char *text)
{
    GPtrArray *facts = fixture_report(view, vm->mark.from)->facts;
    g_ptr_array_set_size(facts, 0);
    g_ptr_array_add(facts, ha_fact_new(HA_MOVER_FACT, vm->name, text, id));
}

static HaQueueTurn turn(const Bench *bench, const HaConfigVm *vm)
{
    const char *why = NULL;
    return ha_queue_turn(bench->core, vm, &why);
}

static void a_damaged_mark_is_none(void **state)
{
    static const char *const texts[] = {NULL, "", "7 node1", "0 a b", "-1 a b", "x a b", "9223372036854775807 a b"};
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++)
        assert_int_equal(ha_mark_parse(texts[i]).id, 0);
    assert_int_equal(ha_mark_phase_parse("lef", NULL), HA_MARK_UNKNOWN);
}

static void only_a_cluster_of_new_hosts_uses_marks(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    HaConfigVm *vm = fixture_add(view, "db", "node1", 512);
    announce(view, "node1");
    assert_null(ha_mover_source(view, vm));
    announce(view, "node2");
    assert_string_equal(ha_mover_source(view, vm), "node1");
    vm->coupled = TRUE;
    assert_null(ha_mover_source(view, vm));
    g_ptr_array_add(view->config->nodes, ha_config_node_new("node3")); /* never heard of */
    assert_false(ha_mover_is_supported(view));
}

static void a_vm_that_must_stop_before_a_clone_gets_no_mark(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    const HaConfigVm *vm = fixture_add(view, "db", "node1", 512), *other = fixture_add(view, "web", "node1", 512);
    announce(view, "node1");
    announce(view, "node2");
    g_ptr_array_add(view->config->clones, ha_clone_new("fs", "/srv/gfs", 1));
    g_ptr_array_add(view->config->clone_orders, ha_clone_order_new("db", "fs", "hactl-clone-x-db", HA_CLONE_LIVE));
    assert_null(ha_mover_source(view, vm));
    assert_string_equal(ha_mover_source(view, other), "node1");
}

static void an_anchor_needs_the_support_of_both_hosts(void **state)
{
    for (guint hosts = 0; hosts < 4; hosts++) {
        g_autoptr(HaView) view = fixture_new(2);
        g_autoptr(GPtrArray) changes = ha_change_list_new();
        HaChange *change = ha_change_new(HA_CHANGE_PIN_SET, "db", "node2", NULL);
        fixture_add(view, "db", "node1", 512);
        g_ptr_array_add(fixture_report(view, "node1")->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, hosts % 2));
        g_ptr_array_add(fixture_report(view, "node2")->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, hosts / 2));
        g_ptr_array_add(changes, change);
        ha_mover_mark(view, changes);
        assert_non_null(change->name);
        assert_int_equal(ha_anchor_is_in(change->name), hosts == 3);
    }
}

static void a_move_waits_for_the_probe_of_its_target(void **state)
{
    Bench bench = bench_leading();
    HaView *view = bench.core->view;
    HaConfigVm *vm = mark(view, "a", "1 node1 node2");
    view->config->probes_limited = TRUE;
    vm->probe_on = g_strdup("node1");
    assert_int_equal(turn(&bench, vm), HA_QUEUE_BEGIN); /* no probe will come */
    vm->probe_also = g_strdup("node2");
    assert_int_equal(turn(&bench, vm), HA_QUEUE_UNREADY);
    fixture_place(view, "a", "node2")->pending = HA_OP_MONITOR;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_UNREADY);
    fixture_place(view, "a", "node2")->pending = HA_OP_NONE;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_BEGIN);
    bench_free(&bench);
}

static void the_next_move_begins_when_one_has_left(void **state)
{
    Bench bench = bench_leading();
    HaView *view = bench.core->view;
    const HaConfigVm *first = mark(view, "c", "1 node1 node2"), *second = mark(view, "b", "2 node1 node3");
    const HaConfigVm *third = mark(view, "a", "3 node1 node2"), *inbound = mark(view, "d", "4 node3 node1");
    assert_int_equal(turn(&bench, first), HA_QUEUE_BEGIN);
    assert_int_equal(turn(&bench, second), HA_QUEUE_BEGIN);
    assert_int_equal(turn(&bench, third), HA_QUEUE_WAIT);
    report_phase(view, second, 1, "left"); /* of an earlier mark */
    assert_int_equal(turn(&bench, third), HA_QUEUE_WAIT);
    report_phase(view, second, 2, "left");
    assert_int_equal(turn(&bench, third), HA_QUEUE_BEGIN);
    assert_int_equal(turn(&bench, inbound), HA_QUEUE_WAIT);
    bench_free(&bench);
}

static void the_job_of_a_crashed_mover_keeps_its_slot(void **state)
{
    Bench bench = bench_leading();
    HaView *view = bench.core->view;
    const HaConfigVm *first = mark(view, "c", "1 node1 node2");
    mark(view, "b", "2 node1 node3");
    const HaConfigVm *third = mark(view, "a", "3 node1 node2");
    report_phase(view, first, 1, "failed the mover has crashed");
    fixture_says(view, "node1", "c", HA_VM_MIGRATING, 512);
    assert_int_equal(turn(&bench, third), HA_QUEUE_WAIT);
    fixture_says(view, "node1", "c", HA_VM_RUNNING, 512);
    assert_int_equal(turn(&bench, third), HA_QUEUE_BEGIN);
    bench_free(&bench);
}

static void a_queued_move_is_checked_again(void **state)
{
    Bench bench = bench_leading();
    HaView *view = bench.core->view;
    const HaConfigVm *vm = mark(view, "a", "1 node1 node2");
    fixture_vm(view, "a")->threshold = fixture_place(view, "a", "node2")->failures = 3;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_DROP);
    fixture_place(view, "a", "node2")->failures = 0;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_BEGIN);
    fixture_node(view, "node1")->maintenance = TRUE;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_DROP);
    fixture_node(view, "node1")->maintenance = FALSE;
    fixture_node(view, "node2")->standby = TRUE;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_DROP);
    view->quorate = FALSE;
    assert_int_equal(turn(&bench, vm), HA_QUEUE_UNREADY);
    bench_free(&bench);
}

static void the_state_follows_the_mover(void **state)
{
    static const struct {
        const char *phase;
        HaMoveState want;
    } rows[] = {{NULL, HA_MOVE_PINNED}, {"copying", HA_MOVE_MOVING}, {"left", HA_MOVE_LANDING},
        {"failed no route", HA_MOVE_BLOCKED}};
    g_autoptr(HaView) view = fixture_new(2);
    const HaConfigVm *vm = mark(view, "a", "1 node1 node2");
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        report_phase(view, vm, 1, rows[i].phase);
        assert_int_equal(ha_move_state(view, vm), rows[i].want);
    }
    assert_string_equal(ha_move_error(view, vm), "no route");
}

static void slots_follow_the_cores_and_the_link(void **state)
{
    assert_int_equal(ha_mover_slots(64, 0), 2);
    assert_int_equal(ha_mover_slots(64, 1190), 4);
    assert_int_equal(ha_mover_slots(12, 1190), 3);
    assert_int_equal(ha_mover_slots(256, 11900), 8);
}

static void the_wait_in_the_queue_is_no_part_of_a_move(void **state)
{
    Bench bench = bench_leading();
    HaView *view = bench.core->view;
    const HaConfigVm *first = mark(view, "c", "1 node1 node2");
    mark(view, "b", "2 node1 node3");
    const HaConfigVm *third = mark(view, "a", "3 node1 node2");
    ha_rule_moves.act(bench.core, bench.effects);
    view->now_ms += 3000;
    ha_rule_moves.act(bench.core, bench.effects);
    view->now_ms += 500;
    assert_int_equal(ha_move_ms(bench.core, first), 3500);
    assert_int_equal(ha_move_ms(bench.core, third), 500);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_wait_in_the_queue_is_no_part_of_a_move),
        cmocka_unit_test(a_damaged_mark_is_none),
        cmocka_unit_test(only_a_cluster_of_new_hosts_uses_marks),
        cmocka_unit_test(a_vm_that_must_stop_before_a_clone_gets_no_mark),
        cmocka_unit_test(an_anchor_needs_the_support_of_both_hosts),
        cmocka_unit_test(a_move_waits_for_the_probe_of_its_target),
        cmocka_unit_test(the_next_move_begins_when_one_has_left),
        cmocka_unit_test(the_job_of_a_crashed_mover_keeps_its_slot),
        cmocka_unit_test(a_queued_move_is_checked_again),
        cmocka_unit_test(the_state_follows_the_mover),
        cmocka_unit_test(slots_follow_the_cores_and_the_link),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
