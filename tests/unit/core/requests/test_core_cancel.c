/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A move that an admin takes back; and what a finished one took, in the event that tells it. */
#include <string.h>

#include "agent/core/util/ha_block_words.h"
#include "tests/unit/support/core_bench.h"

static void pin_vm1(Bench *bench)
{
    ask(bench, HA_REQUEST_MIGRATE, "node2", "vm1");
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    fixture_vm(bench->world, "vm1")->pin = g_strdup("node2");
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
}

/* Pacemaker has begun; the source says how far it is. */
static void move_vm1(Bench *bench, const HaMigration *migration)
{
    pin_vm1(bench);
    fixture_place(bench->world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(bench);
    HaReport *report = ha_report_new("node1", 1);
    report->libvirt = HA_LIBVIRT_OK;
    HaReportVm *vm = ha_report_vm_new("vm1");
    vm->state = HA_VM_MIGRATING;
    vm->migration = *migration;
    g_ptr_array_add(report->vms, vm);
    step(bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

static const HaEffect *cancel_vm1(Bench *bench)
{
    ask(bench, HA_REQUEST_CANCEL, NULL, "vm1");
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(answer);
    return answer;
}

/* Where it still runs says nothing of where it will be. */
static void a_vm_on_its_way_is_nowhere_already(void **state G_GNUC_UNUSED)
{
    static const char *const targets[] = {"node1", "node2", NULL};
    Bench bench = bench_leading();
    move_vm1(&bench, &(HaMigration){.total_bytes = 100});
    for (gsize i = 0; i < G_N_ELEMENTS(targets); i++) {
        g_autoptr(HaPlan) plan = ha_core_plan_migrate(bench.core, "vm1", targets[i], FALSE, NULL);
        const HaPlanMove *move = plan->moves->pdata[0];
        assert_int_equal(move->block, HA_BLOCK_UNKNOWN);
        assert_string_equal(move->detail, "the VM is already migrating from node1 to node2");
        assert_string_equal(move->remedy, "wait for the migration to end, or run 'hactl migrate cancel vm1'");
    }
    bench_free(&bench);
}

/* Its pin is still there, and Pacemaker would be asked in the middle of that. */
static void a_move_that_has_landed_is_waited_for(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node1");
    give_config(&bench);
    assert_int_equal(ha_core_move(bench.core, "vm1").state, HA_MOVE_LANDED);
    g_autoptr(HaPlan) plan = ha_core_plan_migrate(bench.core, "vm1", "node2", FALSE, NULL);
    const HaPlanMove *move = plan->moves->pdata[0];
    assert_string_equal(move->detail, "Pacemaker is still finishing the VM's previous migration");
    assert_string_equal(move->remedy, HA_BLOCK_SOON);
    bench_free(&bench);
}

/* What an earlier move failed for is no reason of this one. */
static void the_newest_failure_is_told(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    HaNote *earlier = ha_note_new(HA_NOTE_MOVE_FAILED);
    earlier->id = (bench.world->config->term << 32) + 1000;
    earlier->vm = g_strdup("vm1");
    earlier->to = g_strdup("node2");
    earlier->text = g_strdup("the first reason");
    step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = earlier});
    assert_string_equal(ha_core_move(bench.core, "vm1").last_error, "the first reason");
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node1");
    place->failed = place->failed_migrate_to = TRUE;
    give_config(&bench);
    HaMoveStatus unsaid = ha_core_move(bench.core, "vm1");
    assert_int_equal(unsaid.state, HA_MOVE_BLOCKED);
    assert_null(unsaid.last_error);
    fixture_place(bench.world, "vm1", "node1")->exit_reason = g_strdup("the second reason");
    give_config(&bench);
    assert_string_equal(ha_core_move(bench.core, "vm1").last_error, "the second reason");
    bench_free(&bench);
}

static void its_migration_is_ended(void **state G_GNUC_UNUSED)
{
    static const struct {
        HaMigration migration;
        const char *soon;
    } rows[] = {
        {{.total_bytes = 100, .processed_bytes = 10}, "about a second"},
        {{0}, "2 to 4 seconds"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        move_vm1(&bench, &rows[i].migration);
        const HaEffect *answer = cancel_vm1(&bench);
        assert_int_equal(answer->answer, HA_ANSWER_OK);
        assert_non_null(strstr(answer->text, rows[i].soon));
        const HaEffect *cancel = effect(&bench, HA_EFFECT_CANCEL);
        assert_non_null(cancel);
        assert_string_equal(cancel->vm, "vm1");
        assert_string_equal(cancel->node, "node1");
        bench_free(&bench);
    }
}

/* The event names who has asked, and it counts as no failure. */
static void it_is_told_as_cancelled(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    move_vm1(&bench, &(HaMigration){.total_bytes = 100, .processed_bytes = 10});
    cancel_vm1(&bench);
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node1");
    place->pending = HA_OP_NONE;
    place->failed_migrate_to = TRUE;
    place->exit_reason = g_strdup("cancelled by an administrator");
    give_report(&bench, "node1");
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    guint64 id = write->id;
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_CANCELLED), 1);
    const GPtrArray *notes = ha_core_notes(bench.core);
    const HaNote *last = notes->pdata[notes->len - 1];
    assert_string_equal(last->text, "requested by root@node1");
    assert_null(ha_memory_attempts(bench.core->memory, "vm1"));
    bench_free(&bench);
}

static void what_would_begin_again_is_refused_with_its_remedy(void **state G_GNUC_UNUSED)
{
    static const struct {
        HaReason reason;
        HaMoveMode mode;
        gboolean postcopy;
        const char *text;
    } rows[] = {
        {HA_REASON_DRAIN, HA_MOVE_LIVE, FALSE, "hactl undrain node1"},
        {HA_REASON_RETURN, HA_MOVE_LIVE, FALSE, "hactl undrain node2"},
        {HA_REASON_ADMIN, HA_MOVE_RESTART, FALSE, "stopped and restarted"},
        {HA_REASON_ADMIN, HA_MOVE_LIVE, TRUE, "post-copy"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        fixture_node(bench.world, "node1")->wish.kind =
            rows[i].reason == HA_REASON_DRAIN ? HA_WISH_DRAIN : HA_WISH_NONE;
        fixture_node(bench.world, "node2")->wish.kind =
            rows[i].reason == HA_REASON_RETURN ? HA_WISH_RETURN : HA_WISH_NONE;
        HaConfigVm *vm = fixture_vm(bench.world, "vm1");
        vm->pin = g_strdup("node2");
        vm->pin_reason = rows[i].reason;
        vm->pin_mode = rows[i].mode;
        fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
        give_config(&bench);
        HaReport *report = ha_report_new("node1", 1);
        report->libvirt = HA_LIBVIRT_OK;
        HaReportVm *told = ha_report_vm_new("vm1");
        told->state = HA_VM_MIGRATING;
        told->migration.postcopy = rows[i].postcopy;
        g_ptr_array_add(report->vms, told);
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        const HaEffect *answer = cancel_vm1(&bench);
        assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
        assert_non_null(strstr(answer->text, rows[i].text));
        assert_null(effect(&bench, HA_EFFECT_CANCEL));
        bench_free(&bench);
    }
}

static void who_rests_is_named_so(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    const HaEffect *answer = cancel_vm1(&bench);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "is not being migrated"));
    bench_free(&bench);
}

/* The source says what the migration took; the leader's event keeps it. */
static void the_end_of_a_move_tells_what_it_took(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    pin_vm1(&bench);
    HaReport *report = ha_report_new("node1", 1);
    report->libvirt = HA_LIBVIRT_OK;
    HaTransfer *transfer = ha_transfer_new("vm1", "node2");
    transfer->pause_ms = 312;
    transfer->took_ms = 4000;
    g_ptr_array_add(report->transfers, transfer);
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    report = ha_report_new("node2", 2);
    report->libvirt = HA_LIBVIRT_OK;
    HaReportVm *vm = ha_report_vm_new("vm1");
    vm->state = HA_VM_RUNNING;
    g_ptr_array_add(report->vms, vm);
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_place(bench.world, "vm1", "node2")->active = TRUE;
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    guint64 id = write->id;
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    give_config(&bench);
    give_done(&bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_LANDED), 1);
    const GPtrArray *notes = ha_core_notes(bench.core);
    const HaNote *last = notes->pdata[notes->len - 1];
    assert_non_null(last->transfer);
    assert_int_equal(last->transfer->pause_ms, 312);
    g_autofree char *sentence = ha_note_sentence(last);
    assert_non_null(strstr(sentence, "downtime 312 ms"));
    bench_free(&bench);
}

static void after_an_undrain_nothing_begins_it_again(void **state G_GNUC_UNUSED)
{
    static const HaReason reasons[] = {HA_REASON_DRAIN, HA_REASON_RETURN};
    for (gsize i = 0; i < G_N_ELEMENTS(reasons); i++) {
        Bench bench = bench_leading();
        fixture_vm(bench.world, "vm1")->pin_reason = reasons[i];
        move_vm1(&bench, &(HaMigration){.total_bytes = 100});
        assert_int_equal(cancel_vm1(&bench)->answer, HA_ANSWER_OK);
        bench_free(&bench);
    }
}

/* node3 led, moved vm1 away, and rebooted before it could say so: with its pin left behind, and without. */
static void the_next_leader_tells_what_a_move_took(void **state G_GNUC_UNUSED)
{
    for (guint pinned = 0; pinned < 2; pinned++) {
        Bench bench = bench_new();
        HaNote *begun = ha_note_new(HA_NOTE_MOVE_BEGUN);
        begun->id = 1;
        begun->vm = g_strdup("vm1");
        begun->from = g_strdup("node3");
        begun->to = g_strdup("node1");
        step(&bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = begun});
        HaReport *report = ha_report_new("node3", 3);
        HaTransfer *transfer = ha_transfer_new("vm1", "node1");
        transfer->took_ms = 135000;
        g_ptr_array_add(report->transfers, transfer);
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        fixture_node(bench.world, "node3")->state = HA_NODE_OFFLINE;
        fixture_vm(bench.world, "vm1")->pin = g_strdup(pinned ? "node1" : NULL);
        give_members(&bench, 2, TRUE);
        give_config(&bench);
        take_term(&bench);
        const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
        guint64 id = write ? write->id : 0;
        hear_leader(&bench);
        if (pinned) {
            id = id ? id : effect(&bench, HA_EFFECT_CHANGE)->id;
            g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
            give_config(&bench);
            give_done(&bench, id, HA_DONE_OK);
        }
        const GPtrArray *notes = ha_core_notes(bench.core);
        const HaNote *last = notes->pdata[notes->len - 1];
        assert_int_equal(last->kind, HA_NOTE_MOVE_LANDED);
        assert_int_equal(last->value, 135000);
        assert_non_null(last->transfer);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_vm_on_its_way_is_nowhere_already),
        cmocka_unit_test(a_move_that_has_landed_is_waited_for),
        cmocka_unit_test(the_newest_failure_is_told),
        cmocka_unit_test(its_migration_is_ended),
        cmocka_unit_test(it_is_told_as_cancelled),
        cmocka_unit_test(what_would_begin_again_is_refused_with_its_remedy),
        cmocka_unit_test(who_rests_is_named_so),
        cmocka_unit_test(the_end_of_a_move_tells_what_it_took),
        cmocka_unit_test(after_an_undrain_nothing_begins_it_again),
        cmocka_unit_test(the_next_leader_tells_what_a_move_took),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
