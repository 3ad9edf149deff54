/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status, explain and a dry run say while a move waits (docs/internals/states.md, rules R4, R7 and R8). */
#include <string.h>

#include "agent/core/entry/ha_explain.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/rules/ha_move_problems.h"
#include "agent/core/rules/ha_queue.h"
#include "tests/unit/support/core_bench.h"

#define VETO "hook 10-backup failed"

/* Ends early with the step that begins a write. */
static void later(Bench *bench, gint64 seconds)
{
    static const char *const nodes[] = {"node1", "node2", "node3"};
    for (gint64 i = 0; i < seconds * 3 && !bench->core->write_id; i++) {
        bench->now_ms += i % 3 ? 0 : 1000;
        give_report(bench, nodes[i % 3]);
    }
}

/* vm1 runs alone on node1. */
static Bench bench_alone(void)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm2")->wanted_running = FALSE;
    fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm2");
    give_report(&bench, "node1");
    give_config(&bench);
    return bench;
}

static void hear(Bench *bench, HaNote *note)
{
    note->time_s = bench->now_ms / 1000;
    note->id = (bench->core->my_term << 32) + ++bench->core->note_counter;
    ha_note_upgrade(note);
    step(bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

static void fail_move(Bench *bench, HaReason reason, const char *text)
{
    HaNote *note = ha_note_new(HA_NOTE_MOVE_FAILED);
    note->vm = g_strdup("vm1");
    note->from = g_strdup("node1");
    note->to = g_strdup("node2");
    note->reason = reason;
    note->text = g_strdup(text);
    hear(bench, note);
}

static HaWish *drain(Bench *bench, const char *node)
{
    HaWish *wish = &fixture_node(bench->world, node)->wish;
    *wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = bench->now_ms / 1000 - 60};
    return wish;
}

static Bench bench_partial(const char *error)
{
    Bench bench = bench_alone();
    for (guint i = 0; i < 3; i++)
        fail_move(&bench, HA_REASON_DRAIN, error);
    drain(&bench, "node1");
    give_config(&bench);
    later(&bench, 10);
    assert_int_equal(ha_core_drain(bench.core, "node1"), HA_DRAIN_PARTIAL);
    return bench;
}

static void assert_has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("\"%s\" lacks \"%s\"", text ? text : "", part);
}

static void assert_explained(Bench *bench, const char *vm, const char *node, const char *part)
{
    g_autoptr(GPtrArray) lines = ha_explain(bench->core, vm, node);
    g_ptr_array_add(lines, NULL);
    g_autofree char *text = g_strjoinv("\n", (char **)lines->pdata);
    assert_has(text, part);
}

static void assert_problem(const Bench *bench, const char *id, const char *part)
{
    g_autoptr(GPtrArray) problems = ha_findings_new();
    ha_move_problems_add(bench->core, problems);
    assert_int_equal(problems->len, 1);
    const HaFinding *problem = problems->pdata[0];
    assert_string_equal(problem->id, id);
    assert_has(problem->text, part);
}

static void a_partial_drain_names_its_retry_and_keeps_the_time(void **state)
{
    Bench bench = bench_partial(VETO);
    g_autoptr(GPtrArray) nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, "node1");
    g_autoptr(HaPlan) plan = ha_core_plan_drains(bench.core, nodes, NULL);
    HaMoveStatus status = ha_core_move(bench.core, "vm1");
    gint64 promised_ms = bench.now_ms + status.retry_in_ms;

    assert_int_equal(status.block, HA_BLOCK_FAILED);
    assert_has(plan->why, VETO);
    assert_explained(&bench, "vm1", NULL, "its migration is retried in 30 s");
    later(&bench, 60);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_int_equal(bench.now_ms, promised_ms);
    bench_free(&bench);
}

static void a_migration_that_ends_the_vm_is_not_retried(void **state)
{
    Bench bench = bench_partial("QEMU crashed; " HA_NOTE_NOWHERE);

    assert_int_equal(ha_core_move(bench.core, "vm1").retry_in_ms, 0);
    later(&bench, HA_RETRY_LATE_MAX_MS / 1000);
    assert_int_equal(bench.core->write_id, 0);
    bench_free(&bench);
}

static void a_vm_that_pacemaker_brings_back_keeps_its_failed_attempts(void **state)
{
    Bench bench = bench_alone();
    HaNote *back = ha_note_new(HA_NOTE_MOVE_LANDED);

    back->vm = g_strdup("vm1");
    back->from = g_strdup("node3");
    back->to = g_strdup("node1");
    fail_move(&bench, HA_REASON_DRAIN, VETO);
    hear(&bench, back);
    assert_int_equal(ha_core_move(bench.core, "vm1").attempts, 1);
    bench_free(&bench);
}

static void a_deadline_that_has_passed_is_a_problem(void **state)
{
    Bench bench = bench_alone();

    drain(&bench, "node1")->deadline_s = bench.now_ms / 1000 - 1;
    give_config(&bench);
    assert_problem(&bench, "move-blocked", "deadline");
    bench_free(&bench);
}

static void a_vm_that_has_arrived_unmanaged_is_a_problem(void **state)
{
    Bench bench = bench_alone();
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");

    vm->pin = g_strdup("node2");
    vm->mark = (HaMark){1, g_strdup("node1"), g_strdup("node2")};
    vm->managed = FALSE;
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_RUNNING, vm->mem_mib);
    give_report(&bench, "node1");
    give_report(&bench, "node2");
    give_config(&bench);
    assert_problem(&bench, "move-blocked", "not managing");
    bench_free(&bench);
}

static void a_failed_balancing_move_is_a_problem(void **state)
{
    Bench bench = bench_alone();

    fail_move(&bench, HA_REASON_BALANCE, VETO);
    assert_problem(&bench, "move-failed", VETO);
    bench_free(&bench);
}

static void a_pin_that_has_to_stay_names_its_constraint(void **state)
{
    Bench bench = bench_alone();
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    HaConfigTie *tie = ha_config_tie_new("node2", "rather-node2");

    tie->score = 5000;
    g_ptr_array_add(vm->scored, tie);
    vm->pin = g_strdup("node1");
    drain(&bench, "node2");
    give_config(&bench);
    assert_true(effect(&bench, HA_EFFECT_CHANGE)->check_pins);
    step(&bench,
        (HaEvent){
            .kind = HA_EVENT_DONE, .effect_id = bench.core->write_id, .outcome = HA_DONE_WOULD_MOVE, .text = "vm1"});
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED), 1);

    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 0);
    assert_int_equal(ha_core_move(bench.core, "vm1").state, HA_MOVE_NONE);
    assert_problem(&bench, "move-held", "rather-node2");
    assert_explained(&bench, "vm1", NULL, "pcs constraint delete rather-node2");
    bench_free(&bench);
}

static void a_drain_of_the_target_waits_only_for_a_copy_near_its_end(void **state)
{
    static const struct {
        HaMigration copy;
        gboolean canceled;
    } rows[] = {
        {{.total_bytes = 1000, .remaining_bytes = 900, .bandwidth_bytes_per_s = 10}, TRUE},
        {{.total_bytes = 1000, .remaining_bytes = 50, .bandwidth_bytes_per_s = 10}, FALSE},
        {{.total_bytes = 1000, .remaining_bytes = 50, .bandwidth_bytes_per_s = 10, .dirty_bytes_per_s = 20}, TRUE},
        {{.total_bytes = 1000, .remaining_bytes = 900, .bandwidth_bytes_per_s = 10, .postcopy = TRUE}, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_alone();
        HaConfigVm *vm = fixture_vm(bench.world, "vm1");
        HaReportVm *report = (HaReportVm *)ha_report_find_vm(fixture_report(bench.world, "node1"), "vm1");
        report->state = HA_VM_MIGRATING;
        report->migration = rows[i].copy;
        vm->pin = g_strdup("node2");
        vm->mark = (HaMark){1, g_strdup("node1"), g_strdup("node2")};
        drain(&bench, "node2");
        give_report(&bench, "node1");
        give_config(&bench);

        assert_int_equal(
            effect(&bench, HA_EFFECT_CANCEL) != NULL && strstr(ha_queue_ends_move(bench.core->view, vm), "drained"),
            rows[i].canceled);
        assert_int_equal(ha_core_drain(bench.core, "node2"), HA_DRAIN_MOVING);
        assert_explained(&bench, NULL, "node2", "not empty until the migration of vm1");
        bench_free(&bench);
    }
}

static void many_events_do_not_repeat_the_end_of_a_drain(void **state)
{
    Bench bench = bench_alone();
    g_autoptr(GPtrArray) repeated = g_ptr_array_new_with_free_func((GDestroyNotify)ha_effect_free);

    drain(&bench, "node2");
    fixture_node(bench.world, "node2")->standby = TRUE;
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_DONE), 1);
    for (guint i = 0; i < 2 * HA_EVENTS_KEPT; i++) {
        hear(&bench, ha_note_new(HA_NOTE_TUNED));
        assert_int_equal(notes_of(&bench, HA_NOTE_DRAIN_DONE), 0);
    }
    ha_term_repeat_notes(bench.core, repeated); /* a member that joins may lead next */
    assert_int_equal(((const HaEffect *)repeated->pdata[0])->note->kind, HA_NOTE_DRAIN_DONE);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_partial_drain_names_its_retry_and_keeps_the_time),
        cmocka_unit_test(a_migration_that_ends_the_vm_is_not_retried),
        cmocka_unit_test(a_vm_that_pacemaker_brings_back_keeps_its_failed_attempts),
        cmocka_unit_test(a_deadline_that_has_passed_is_a_problem),
        cmocka_unit_test(a_vm_that_has_arrived_unmanaged_is_a_problem),
        cmocka_unit_test(a_failed_balancing_move_is_a_problem),
        cmocka_unit_test(a_pin_that_has_to_stay_names_its_constraint),
        cmocka_unit_test(a_drain_of_the_target_waits_only_for_a_copy_near_its_end),
        cmocka_unit_test(many_events_do_not_repeat_the_end_of_a_drain),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
