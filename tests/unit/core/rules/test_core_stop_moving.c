/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A stop in each phase of a move (agent/core/rules/ha_guest_off.h). vm1 moves from node1 to node2. */
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "tests/unit/support/core_bench.h"

#define GUEST_MS (HA_SHUTDOWN_DEFAULT_S * (gint64)1000)

typedef enum { QUEUED, COPYING, BETWEEN, ARRIVED, ADOPTED, FAILED } Phase;

static void reports(Bench *bench)
{
    give_report(bench, "node3");
    give_report(bench, "node2");
    give_report(bench, "node1");
}

static void put(Bench *bench, const char *node, HaVmState state)
{
    if (ha_report_find_vm(fixture_report(bench->world, node), "vm1"))
        fixture_silent(bench->world, node, "vm1");
    if (state != HA_VM_ABSENT)
        fixture_says(bench->world, node, "vm1", state, 512);
}

/* Only in the bench's world: the core has yet to hear of it. */
static void enter(Bench *bench, Phase phase)
{
    static const struct {
        const char *mover;
        HaVmState source, target;
    } rows[] = {
        [QUEUED] = {NULL, HA_VM_RUNNING, HA_VM_ABSENT},
        [COPYING] = {"copying", HA_VM_MIGRATING, HA_VM_INCOMING},
        [BETWEEN] = {"left", HA_VM_ABSENT, HA_VM_ABSENT},
        [ARRIVED] = {"left", HA_VM_ABSENT, HA_VM_RUNNING},
        [ADOPTED] = {"done", HA_VM_ABSENT, HA_VM_RUNNING},
        [FAILED] = {"failed cancelled", HA_VM_RUNNING, HA_VM_ABSENT},
    };
    GPtrArray *facts = fixture_report(bench->world, "node1")->facts;
    g_ptr_array_set_size(facts, 0);
    g_ptr_array_add(facts, ha_fact_new(HA_MOVER_FACT, "", NULL, 0));
    g_ptr_array_add(facts, ha_fact_new(HA_MOVER_FACT, "vm1", rows[phase].mover, 1));
    put(bench, "node1", rows[phase].source);
    put(bench, "node2", rows[phase].target);
    fixture_place(bench->world, "vm1", "node1")->active = phase != ADOPTED;
    fixture_place(bench->world, "vm1", "node2")->active = phase == ADOPTED;
}

static void finish_write(Bench *bench, HaOutcome outcome)
{
    if (bench->core->write_id)
        step(bench,
            (HaEvent){.kind = HA_EVENT_DONE, .effect_id = bench->core->write_id, .outcome = outcome, .text = "vm1"});
}

static Bench bench_moving(Phase phase)
{
    Bench bench = bench_leading();
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    ha_config_add_setting(bench.world->config->properties, HA_MOVER_PROPERTY, "true");
    vm->mark = ha_mark_parse("1 node1 node2");
    vm->pin = g_strdup("node2");
    vm->pin_reason = HA_REASON_ADMIN;
    g_ptr_array_add(fixture_report(bench.world, "node2")->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, 0));
    g_ptr_array_add(fixture_report(bench.world, "node3")->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, 0));
    enter(&bench, phase);
    reports(&bench);
    give_config(&bench);
    finish_write(&bench, HA_DONE_WOULD_MOVE); /* of the property, which is there by now */
    return bench;
}

static const HaChange *change(const Bench *bench, HaChangeKind kind)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++)
        if (((const HaChange *)write->changes->pdata[i])->kind == kind)
            return write->changes->pdata[i];
    return NULL;
}

static void mark_off(Bench *bench)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_guest_off_change(bench->core->view, "vm1", "admin", NULL, NULL));
    ha_off_parse(((const HaChange *)changes->pdata[0])->value, &fixture_vm(bench->world, "vm1")->off);
    give_config(bench);
}

static void pass(Bench *bench, gint64 ms)
{
    for (; ms > 0; ms -= 1000) {
        bench->now_ms += 1000;
        reports(bench);
        assert_int_equal(bench->core->write_id, 0);
    }
}

static void pacemaker_is_not_told_in_any_phase(void **state)
{
    for (Phase phase = QUEUED; phase <= FAILED; phase++) {
        Bench bench = bench_moving(phase);
        gboolean busy = bench.core->write_id != 0; /* with the removal of the mark */
        ask(&bench, HA_REQUEST_VM_STOP, NULL, "vm1");
        if (busy)
            finish_write(&bench, HA_DONE_WOULD_MOVE);
        assert_non_null(change(&bench, HA_CHANGE_OFF_SET));
        assert_null(change(&bench, HA_CHANGE_ROLE_SET));
        bench_free(&bench);
    }
}

/* The request is not repeated here: the next leader has only the mark. */
static void the_move_is_canceled_before_the_guest_is_asked(void **state)
{
    for (Phase phase = QUEUED; phase <= COPYING; phase++) {
        Bench bench = bench_moving(phase);
        mark_off(&bench);
        assert_string_equal(effect(&bench, HA_EFFECT_CANCEL)->node, "node1");
        assert_null(effect(&bench, HA_EFFECT_OFF));
        enter(&bench, FAILED);
        reports(&bench);
        assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1");
        assert_non_null(change(&bench, HA_CHANGE_PIN_CLEAR));
        const HaNote *end = bench.core->write_notes->pdata[0];
        assert_int_equal(end->kind, HA_NOTE_MOVE_CANCELLED);
        assert_string_equal(end->text, HA_GUEST_OFF_REQUESTED);
        bench_free(&bench);
    }
}

static void the_guest_has_all_of_its_time_after_the_adoption(void **state)
{
    Bench bench = bench_moving(ARRIVED);
    mark_off(&bench);
    assert_null(effect(&bench, HA_EFFECT_OFF));
    pass(&bench, 2 * GUEST_MS);
    enter(&bench, ADOPTED);
    give_config(&bench);
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node2");
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, GUEST_MS);
    bench_free(&bench);
}

/* The scheduler would move the VM without its mark. */
static void a_mark_that_has_to_stay_does_not_hold_the_stop(void **state)
{
    Bench bench = bench_moving(ADOPTED);
    finish_write(&bench, HA_DONE_WOULD_MOVE);
    mark_off(&bench);
    put(&bench, "node2", HA_VM_ABSENT);
    give_report(&bench, "node2");
    assert_non_null(change(&bench, HA_CHANGE_ROLE_SET));
    finish_write(&bench, HA_DONE_OK);
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    ha_off_clear(&vm->off);
    vm->off = (HaOff){0};
    vm->wanted_running = fixture_place(bench.world, "vm1", "node2")->active = FALSE;
    give_config(&bench);
    assert_non_null(change(&bench, HA_CHANGE_PIN_CLEAR));
    assert_int_equal(((const HaNote *)bench.core->write_notes->pdata[0])->kind, HA_NOTE_MOVE_LANDED);
    bench_free(&bench);
}

static void the_vm_of_a_lost_source_is_not_booted_on_the_target(void **state)
{
    Bench bench = bench_moving(COPYING);
    mark_off(&bench);
    fixture_node(bench.world, "node1")->state = HA_NODE_UNCLEAN;
    give_config(&bench);
    assert_non_null(change(&bench, HA_CHANGE_ROLE_SET));
    bench_free(&bench);
}

static void a_start_takes_the_stop_back(void **state)
{
    Bench bench = bench_moving(COPYING);
    mark_off(&bench);
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_non_null(change(&bench, HA_CHANGE_OFF_CLEAR));
    bench_free(&bench);
}

static void force_reaches_a_vm_that_arrives_all_the_same(void **state)
{
    Bench bench = bench_moving(COPYING);
    HaRequest *request = ha_request_new(HA_REQUEST_VM_STOP, 77);
    request->vm = g_strdup("vm1");
    request->force = TRUE;
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_non_null(change(&bench, HA_CHANGE_ROLE_SET));
    finish_write(&bench, HA_DONE_OK);
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    enter(&bench, ARRIVED);
    give_report(&bench, "node2");
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node2");
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, 0);
    bench_free(&bench);
}

static void pacemakers_migration_is_canceled_only_if_hactl_began_it(void **state)
{
    for (int foreign = 0; foreign <= 1; foreign++) {
        Bench bench = bench_moving(COPYING);
        HaConfigVm *vm = fixture_vm(bench.world, "vm1");
        ha_mark_clear(&vm->mark);
        vm->pin_by = g_strdup(foreign ? "pacemaker" : "admin");
        fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
        mark_off(&bench);
        assert_int_equal(effect(&bench, HA_EFFECT_CANCEL) == NULL, foreign);
        assert_null(effect(&bench, HA_EFFECT_OFF));
        bench_free(&bench);
    }
}

static void give_end(Bench *bench, const char *node, HaVmEnd how)
{
    put(bench, node, HA_VM_ABSENT);
    HaReport *report = ha_report_new(node, fixture_report(bench->world, node)->node_id);
    const GPtrArray *facts = fixture_report(bench->world, node)->facts;
    report->libvirt = HA_LIBVIRT_OK;
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        g_ptr_array_add(report->facts, ha_fact_new(fact->id, fact->subject, fact->text, fact->value));
    }
    g_ptr_array_add(report->ends, ha_report_end_new("vm1", how, bench->now_ms / 1000));
    bench->now_ms += 6000; /* the hosts joined a while ago */
    reports(bench);
    step(bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

static void the_end_of_a_copy_is_not_the_end_of_the_guest(void **state)
{
    static const struct {
        Phase phase;
        const char *node;
        HaVmEnd how;
        guint events;
    } rows[] = {
        {COPYING, "node1", HA_END_SHUT_DOWN, 1},
        {COPYING, "node1", HA_END_CRASHED, 0}, /* until the outcome is known */
        {COPYING, "node2", HA_END_CRASHED, 0},
        {ARRIVED, "node1", HA_END_CRASHED, 0},
        {ARRIVED, "node1", HA_END_SHUT_DOWN, 0},
        {ARRIVED, "node2", HA_END_SHUT_DOWN, 1},
        {ARRIVED, "node2", HA_END_CRASHED, 1},
        {FAILED, "node1", HA_END_CRASHED, 1},
        {FAILED, "node2", HA_END_CRASHED, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_moving(rows[i].phase);
        give_end(&bench, rows[i].node, rows[i].how);
        if (notes_of(&bench, HA_NOTE_VM_STATE) != rows[i].events)
            fail_msg("row %zu has %u events", i, notes_of(&bench, HA_NOTE_VM_STATE));
        bench_free(&bench);
    }
}

/* Pacemaker was quicker than the leader, and has booted the VM on the target. */
static void a_stop_and_a_start_are_no_migration(void **state)
{
    Bench bench = bench_moving(COPYING);
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    HaConfigPlace *source = fixture_place(bench.world, "vm1", "node1");
    vm->wanted_running = FALSE;
    source->pending = HA_OP_STOP;
    give_config(&bench);
    enter(&bench, FAILED);
    put(&bench, "node1", HA_VM_ABSENT);
    put(&bench, "node2", HA_VM_INCOMING);
    reports(&bench);
    vm->wanted_running = TRUE;
    source->pending = HA_OP_NONE;
    source->active = FALSE;
    fixture_place(bench.world, "vm1", "node2")->active = TRUE;
    give_config(&bench);
    put(&bench, "node2", HA_VM_RUNNING);
    give_report(&bench, "node2");
    assert_non_null(change(&bench, HA_CHANGE_PIN_CLEAR));
    const HaNote *end = bench.core->write_notes->pdata[0];
    assert_int_equal(end->kind, HA_NOTE_MOVE_LOST);
    assert_string_equal(end->text, "the VM was stopped on the source host, and was restarted on the target host");
    bench_free(&bench);
}

/* vm1 has been adopted, and Pacemaker stops it before its mark could be removed. */
static void stop_on_target(Bench *bench)
{
    fixture_place(bench->world, "vm1", "node2")->active = FALSE;
    put(bench, "node2", HA_VM_ABSENT);
    give_config(bench);
}

static void a_restart_on_the_target_does_not_count_as_migration_time(void **state)
{
    Bench bench = bench_moving(COPYING);
    pass(&bench, 2000);
    enter(&bench, ADOPTED);
    reports(&bench);
    give_config(&bench);
    finish_write(&bench, HA_DONE_WOULD_MOVE);
    stop_on_target(&bench);
    pass(&bench, 9000);
    enter(&bench, ADOPTED);
    reports(&bench);
    give_config(&bench);
    const HaNote *end = bench.core->write_notes->pdata[0];
    assert_int_equal(end->kind, HA_NOTE_MOVE_LANDED);
    assert_in_range(end->value, 2000, 2999);
    bench_free(&bench);
}

static void a_stop_on_the_target_does_not_begin_the_evacuation_again(void **state)
{
    Bench bench = bench_moving(COPYING);
    HaAlert *alert = ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "1 error");
    alert->since_s = bench.now_ms / 1000;
    g_ptr_array_add(fixture_node(bench.world, "node1")->alerts, alert);
    fixture_node(bench.world, "node1")->health = HA_SCORE_REPEL;
    bench.world->config->allow_unfenced = TRUE;
    fixture_vm(bench.world, "vm2")->wanted_running = fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm2");
    reports(&bench);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 1);
    enter(&bench, ADOPTED);
    reports(&bench);
    give_config(&bench);
    finish_write(&bench, HA_DONE_WOULD_MOVE);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_DONE), 1);
    stop_on_target(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 0);
    bench_free(&bench);
}

static void a_command_that_changes_a_queued_vm_keeps_it_in_the_queue(void **state)
{
    Bench bench = bench_moving(QUEUED);
    const char *why = NULL;
    assert_int_equal(ha_core_move(bench.core, "vm1").wait, HA_WAIT_NONE);
    g_ptr_array_add(fixture_report(bench.world, "node3")->facts, ha_fact_new(HA_VM_HOLD_FACT, "vm1", "vm set", 0));
    give_report(&bench, "node3");
    assert_int_equal(ha_core_move(bench.core, "vm1").wait, HA_WAIT_COMMAND);
    assert_int_equal(
        ha_queue_turn(bench.core, ha_config_find_vm(bench.core->view->config, "vm1"), &why), HA_QUEUE_WAIT);
    bench_free(&bench);
}

static HaAnswer ask_for_hold(Bench *bench)
{
    HaRequest *request = ha_request_new(HA_REQUEST_VM_HOLD, 77);
    request->vm = g_strdup("vm1");
    request->node = g_strdup("node3");
    g_ptr_array_add(fixture_report(bench->world, "node3")->facts, ha_fact_new(HA_VM_HOLD_FACT, "vm1", "vm set", 0));
    give_report(bench, "node3");
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    return effect(bench, HA_EFFECT_ANSWER)->answer;
}

static void only_a_vm_that_waits_for_a_slot_can_be_changed(void **state)
{
    for (int behind = 0; behind <= 1; behind++) {
        Bench bench = bench_moving(QUEUED);
        HaConfigVm *vm = fixture_vm(bench.world, "vm1"), *other = fixture_vm(bench.world, "vm2");
        bench.core->settings.per_node_set = TRUE;
        bench.core->settings.moves_per_node = 1;
        vm->mark.id = 5;
        other->mark = ha_mark_parse(behind ? "4 node1 node2" : "6 node1 node2");
        other->pin = g_strdup("node2");
        give_config(&bench);
        HaMoveStatus status = ha_core_move(bench.core, "vm1");
        assert_string_equal(ha_move_wait_text(status.state, status.wait), behind ? "waiting for a slot" : "starting");
        assert_int_equal(ask_for_hold(&bench), behind ? HA_ANSWER_OK : HA_ANSWER_REFUSED);
        bench_free(&bench);
    }
}

static void a_mark_waits_for_pacemaker_but_not_forever(void **state)
{
    for (guint standby = 0; standby < 2; standby++) {
        Bench bench = bench_moving(COPYING);
        fixture_node(bench.world, "node1")->standby = standby;
        give_config(&bench);
        enter(&bench, FAILED);
        reports(&bench);
        if (standby) {
            pass(&bench, 19000);
            bench.now_ms += 1000;
            step(&bench, (HaEvent){.kind = HA_EVENT_TICK});
        }
        const HaChange *clear = change(&bench, HA_CHANGE_PIN_CLEAR);
        assert_non_null(clear);
        assert_int_equal(g_strcmp0(clear->name, standby ? NULL : "node1"), 0);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pacemaker_is_not_told_in_any_phase),
        cmocka_unit_test(the_move_is_canceled_before_the_guest_is_asked),
        cmocka_unit_test(the_guest_has_all_of_its_time_after_the_adoption),
        cmocka_unit_test(a_mark_that_has_to_stay_does_not_hold_the_stop),
        cmocka_unit_test(the_vm_of_a_lost_source_is_not_booted_on_the_target),
        cmocka_unit_test(a_start_takes_the_stop_back),
        cmocka_unit_test(force_reaches_a_vm_that_arrives_all_the_same),
        cmocka_unit_test(pacemakers_migration_is_canceled_only_if_hactl_began_it),
        cmocka_unit_test(the_end_of_a_copy_is_not_the_end_of_the_guest),
        cmocka_unit_test(a_stop_and_a_start_are_no_migration),
        cmocka_unit_test(a_restart_on_the_target_does_not_count_as_migration_time),
        cmocka_unit_test(a_stop_on_the_target_does_not_begin_the_evacuation_again),
        cmocka_unit_test(a_command_that_changes_a_queued_vm_keeps_it_in_the_queue),
        cmocka_unit_test(only_a_vm_that_waits_for_a_slot_can_be_changed),
        cmocka_unit_test(a_mark_waits_for_pacemaker_but_not_forever),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
