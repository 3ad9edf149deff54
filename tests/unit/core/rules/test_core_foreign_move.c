/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Live moves that Pacemaker began by itself (agent/core/rules/ha_foreign_move.h). vm1 runs on node1. */
#include <string.h>

#include "agent/core/rules/ha_foreign_move.h"
#include "tests/unit/support/core_bench.h"

/* An admin has banned node1 for vm1: it is on its way to node2. */
static Bench bench_moving(void)
{
    Bench bench = bench_leading();
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node1", "vm1", HA_VM_MIGRATING, 512);
    give_report(&bench, "node1");
    fixture_says(bench.world, "node2", "vm1", HA_VM_INCOMING, 512);
    return bench;
}

static void it_is_pinned_to_where_it_goes(void **state)
{
    Bench bench = bench_moving();
    give_report(&bench, "node2");
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    const HaChange *pin = write->changes->pdata[0];
    assert_int_equal(pin->kind, HA_CHANGE_PIN_SET);
    assert_string_equal(pin->node, "node2");
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    ha_move_note_parse(pin->value, vm);
    assert_true(ha_foreign_move_is(vm));
    bench_free(&bench);
}

static void the_pin_does_not_wait_for_the_targets_report(void **state)
{
    Bench bench = bench_leading();
    HaConfigPlace *source = fixture_place(bench.world, "vm1", "node1");
    source->pending = HA_OP_MIGRATE_TO;
    source->leaving_for = g_strdup("node2");
    give_config(&bench);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    const HaChange *pin = write->changes->pdata[0];
    assert_int_equal(pin->kind, HA_CHANGE_PIN_SET);
    assert_string_equal(pin->node, "node2");
    bench_free(&bench);
}

/* Answers the pending write, and then shows the VM with @pin. Returns: how many migrations were announced. */
static guint show_pin(Bench *bench, const char *pin)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    guint64 id = write->id;
    fixture_vm(bench->world, "vm1")->pin = g_strdup(pin);
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
    return notes_of(bench, HA_NOTE_MOVE_BEGUN);
}

static void a_deleted_pin_does_not_end_the_migration(void **state)
{
    Bench bench = bench_moving();
    give_report(&bench, "node2");
    assert_int_equal(show_pin(&bench, "node2"), 1);
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_FAILED), 0);
    assert_int_equal(show_pin(&bench, "node2"), 0);
    bench_free(&bench);
}

static void a_migration_that_fails_without_its_pin_is_reported(void **state)
{
    Bench bench = bench_moving();
    give_report(&bench, "node2");
    show_pin(&bench, "node2");
    g_clear_pointer(&fixture_vm(bench.world, "vm1")->pin, g_free);
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_NONE;
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_FAILED), 0);
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node1", "vm1", HA_VM_RUNNING, 512);
    give_report(&bench, "node1");
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_FAILED), 1);
    bench_free(&bench);
}

/* A pin would not hold it there, and Pacemaker is right to move it on. */
static void a_target_in_standby_is_not_held(void **state)
{
    Bench bench = bench_moving();
    fixture_node(bench.world, "node2")->standby = TRUE;
    give_config(&bench);
    give_report(&bench, "node2");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* hactl had moved it to node1, which an admin put in standby before that pin was gone: when node1 is back in service
 * the pin would call the VM back while it leaves. */
static void an_older_pin_gives_way(void **state)
{
    Bench bench = bench_moving();
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    vm->pin = g_strdup("node1");
    vm->pin_reason = HA_REASON_DRAIN;
    fixture_place(bench.world, "vm1", "node1")->active = TRUE;
    fixture_node(bench.world, "node1")->standby = TRUE;
    give_config(&bench);
    give_report(&bench, "node2");
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    const HaChange *pin = write->changes->pdata[0];
    assert_int_equal(pin->kind, HA_CHANGE_PIN_SET);
    assert_string_equal(pin->node, "node2");
    bench_free(&bench);
}

static const HaChange *change_of(const HaEffect *write, HaChangeKind kind, const char *vm)
{
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind == kind && strcmp(change->vm, vm) == 0)
            return change;
    }
    return NULL;
}

/* hactl had chosen node2 for vm2 in the same moment. Where only one fits, Pacemaker would stop the other. */
static void another_that_waits_for_that_node_is_planned_anew(void **state)
{
    (void)state;
    for (guint adopted = 0; adopted < 2; adopted++) {
        Bench bench = bench_moving();
        HaConfigVm *other = fixture_vm(bench.world, "vm2");
        other->pin = g_strdup("node2");
        other->pin_reason = adopted ? HA_REASON_ADMIN : HA_REASON_DRAIN;
        other->pin_by = g_strdup(adopted ? "pacemaker" : "root@node1");
        give_config(&bench);
        give_report(&bench, "node2");
        const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
        assert_non_null(change_of(write, HA_CHANGE_PIN_SET, "vm1"));
        if (adopted) /* Pacemaker is to have room for what it chose itself */
            assert_null(change_of(write, HA_CHANGE_PIN_CLEAR, "vm2"));
        else
            assert_non_null(change_of(write, HA_CHANGE_PIN_CLEAR, "vm2"));
        bench_free(&bench);
    }
}

/* Its guest was asked to go off, to be started on node3: it stays on. */
static void it_is_no_longer_to_be_stopped(void **state)
{
    (void)state;
    Bench bench = bench_moving();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1, .restart = TRUE};
    fixture_vm(bench.world, "vm1")->off = (HaOff){.since_s = bench.now_ms / 1000,
        .until_s = bench.now_ms / 1000 + 280,
        .by = g_strdup("admin"),
        .with = g_strdup("node1"),
        .to = g_strdup("node3")};
    give_config(&bench);
    give_report(&bench, "node2");
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_string_equal(change_of(write, HA_CHANGE_PIN_SET, "vm1")->node, "node2");
    assert_non_null(change_of(write, HA_CHANGE_OFF_CLEAR, "vm1"));
    give_done(&bench, write->id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_CANCELLED), 1);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 1);
    bench_free(&bench);
}

static gboolean writes(const Bench *bench, HaChangeKind kind)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    return write && ((const HaChange *)write->changes->pdata[0])->kind == kind;
}

static void requests_wait_for_the_pin(void **state)
{
    for (guint drains = 0; drains <= 1; drains++) {
        Bench bench = bench_moving();
        fixture_node(bench.world, "node1")->standby = TRUE;
        fixture_vm(bench.world, "vm2")->managed = FALSE;
        give_config(&bench);
        ask(&bench, drains ? HA_REQUEST_DRAIN : HA_REQUEST_UNDRAIN, drains ? "node2" : "node1", NULL);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        give_report(&bench, "node2");
        assert_true(writes(&bench, HA_CHANGE_PIN_SET));
        guint64 id = effect(&bench, HA_EFFECT_CHANGE)->id;
        fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
        give_config(&bench);
        give_done(&bench, id, HA_DONE_OK);
        assert_true(writes(&bench, drains ? HA_CHANGE_WISH_SET : HA_CHANGE_STANDBY_CLEAR));
        bench_free(&bench);
    }
}

static void a_standby_does_not_end_during_an_unpinned_migration(void **state)
{
    static const HaOp pending[] = {HA_OP_NONE, HA_OP_MIGRATE_TO, HA_OP_STOP};

    for (guint i = 0; i < G_N_ELEMENTS(pending); i++) {
        Bench bench = bench_leading();
        HaConfigPlace *source = fixture_place(bench.world, "vm1", "node1");
        source->pending = pending[i];
        source->active = pending[i] != HA_OP_STOP;
        source->left_for = source->active ? NULL : g_strdup("node2");
        fixture_node(bench.world, "node1")->standby = TRUE;
        give_config(&bench);
        ask(&bench, HA_REQUEST_UNDRAIN, "node1", NULL);
        for (guint waited_ms = 0; waited_ms < HA_REQUEST_WAIT_MS; waited_ms += 1000) {
            assert_null(effect(&bench, HA_EFFECT_CHANGE));
            bench.now_ms += 1000;
            give_report(&bench, "node1");
        }
        assert_int_equal(writes(&bench, HA_CHANGE_STANDBY_CLEAR), pending[i] == HA_OP_NONE);
        if (pending[i] != HA_OP_NONE)
            assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "could restart it"));
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_pinned_to_where_it_goes),
        cmocka_unit_test(the_pin_does_not_wait_for_the_targets_report),
        cmocka_unit_test(a_deleted_pin_does_not_end_the_migration),
        cmocka_unit_test(a_migration_that_fails_without_its_pin_is_reported),
        cmocka_unit_test(a_target_in_standby_is_not_held),
        cmocka_unit_test(an_older_pin_gives_way),
        cmocka_unit_test(another_that_waits_for_that_node_is_planned_anew),
        cmocka_unit_test(it_is_no_longer_to_be_stopped),
        cmocka_unit_test(requests_wait_for_the_pin),
        cmocka_unit_test(a_standby_does_not_end_during_an_unpinned_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
