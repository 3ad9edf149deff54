/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM whose starts failed (agent/core/rules/ha_start_failed.h): it is said, it can be mended, and tried again. */
#include <string.h>

#include "tests/unit/support/core_bench.h"

/* vm1 is to run, its start failed on node2, and Pacemaker does nothing more. */
static Bench bench_barred(void)
{
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_place(bench.world, "vm1", "node2")->start_refusal = g_strdup("no such disk");
    give_report(&bench, "node1");
    give_config(&bench);
    return bench;
}

static const char *text_of(const Bench *bench, HaNoteKind kind)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->kind == kind)
            return one->note->text;
    }
    return "";
}

static const char *said(const Bench *bench)
{
    return text_of(bench, HA_NOTE_VM_STATE);
}

static void the_reason_is_told_once(void **state)
{
    Bench bench = bench_barred();
    assert_string_equal(said(&bench), "cannot start: no such disk");
    fixture_place(bench.world, "vm1", "node3")->pending = HA_OP_START; /* Pacemaker tries the next host */
    give_config(&bench);
    fixture_place(bench.world, "vm1", "node3")->pending = HA_OP_NONE;
    give_config(&bench);
    assert_string_equal(said(&bench), "");
    bench_free(&bench);
}

static void the_host_with_the_local_disk_has_the_last_word(void **state)
{
    Bench bench = bench_leading();
    fixture_silent(bench.world, "node1", "vm1");
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    fixture_vm(bench.world, "vm1")->disk_host = g_strdup("node3 1790000000 /a.img=131-1.0");
    fixture_place(bench.world, "vm1", "node2")->start_refusal = g_strdup("no disk: /a.img is not on this host");
    give_report(&bench, "node1");
    give_config(&bench);
    assert_string_equal(said(&bench), "");
    fixture_place(bench.world, "vm1", "node3")->start_refusal = g_strdup("out of memory");
    give_config(&bench);
    assert_string_equal(said(&bench), "cannot start: out of memory");
    bench_free(&bench);
}

static const char *await_failed_move(Bench *bench)
{
    const HaEffect *write = NULL;
    give_config(bench);
    for (guint s = 0; s < 12 && !write; s++) {
        g_autofree char *node = g_strdup_printf("node%u", 1 + s % 3);
        bench->now_ms += 1000;
        give_report(bench, node);
        write = effect(bench, HA_EFFECT_CHANGE);
    }
    assert_non_null(write);
    assert_int_equal(((HaChange *)write->changes->pdata[0])->kind, HA_CHANGE_PIN_CLEAR);
    give_done(bench, write->id, HA_DONE_OK);
    return text_of(bench, HA_NOTE_MOVE_FAILED);
}

/* Its source was lost during a move with disks, and it runs there again. */
static void a_move_to_a_host_that_refused_its_start_ends_soon(void **state)
{
    Bench bench = bench_leading();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    fixture_place(bench.world, "vm1", "node2")->start_refusal = g_strdup("no disk: its disk is on node1");
    assert_non_null(strstr(await_failed_move(&bench), "node2 refused to start the VM: disk unavailable"));
    bench_free(&bench);
}

static void a_failed_restart_on_the_target_says_that_the_vm_is_down(void **state)
{
    Bench bench = bench_barred();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node2");
    fixture_vm(bench.world, "vm1")->pin_mode = HA_MOVE_RESTART;
    assert_non_null(strstr(await_failed_move(&bench), "the start on node2 failed: no such disk (" HA_NOTE_NOWHERE ")"));
    bench_free(&bench);
}

static void a_restart_that_the_target_never_tried_says_that_the_vm_is_down(void **state)
{
    Bench bench = bench_barred();
    fixture_vm(bench.world, "vm1")->pin = g_strdup("node3");
    fixture_vm(bench.world, "vm1")->pin_mode = HA_MOVE_RESTART;
    assert_non_null(strstr(await_failed_move(&bench), "did not start the VM on the target host (" HA_NOTE_NOWHERE ")"));
    bench_free(&bench);
}

static void a_start_tries_the_barred_hosts_again(void **state)
{
    Bench bench = bench_barred();
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1");
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    assert_null(effect(&bench, HA_EFFECT_CHANGE)); /* it is wanted running already */
    bench_free(&bench);

    bench = bench_barred();
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1");
    assert_int_equal(((HaChange *)effect(&bench, HA_EFFECT_CHANGE)->changes->pdata[0])->kind, HA_CHANGE_ROLE_SET);
    bench_free(&bench);
}

static void a_start_counts_while_pacemaker_still_tries_other_hosts(void **state)
{
    Bench bench = bench_barred();
    fixture_place(bench.world, "vm1", "node3")->pending = HA_OP_STOP;
    give_config(&bench);
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_null(effect(&bench, HA_EFFECT_CLEANUP));
    fixture_place(bench.world, "vm1", "node3")->pending = HA_OP_NONE;
    give_config(&bench);
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm1");
    bench_free(&bench);
}

static void define(Bench *bench, const char *vm)
{
    const char *old = fixture_vm(bench->world, vm)->definition;
    HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 8);
    request->vm = g_strdup(vm);
    request->expected = g_strdup(old);
    request->needs = ha_needs_new();
    request->needs->hash = g_strnfill(HA_HASH_LEN, 'e');
    request->needs->name = g_strdup(vm);
    request->needs->mem_mib = 512;
    request->needs->vcpus = 1;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

/* A simulation would object to its own start. */
static void a_vm_that_is_down_can_be_mended(void **state)
{
    Bench bench = bench_barred();
    define(&bench, "vm1");
    assert_false(effect(&bench, HA_EFFECT_CHANGE)->check_pins);
    bench_free(&bench);

    bench = bench_barred();
    define(&bench, "vm2"); /* it runs */
    assert_true(effect(&bench, HA_EFFECT_CHANGE)->check_pins);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_reason_is_told_once),
        cmocka_unit_test(the_host_with_the_local_disk_has_the_last_word),
        cmocka_unit_test(a_move_to_a_host_that_refused_its_start_ends_soon),
        cmocka_unit_test(a_failed_restart_on_the_target_says_that_the_vm_is_down),
        cmocka_unit_test(a_restart_that_the_target_never_tried_says_that_the_vm_is_down),
        cmocka_unit_test(a_start_tries_the_barred_hosts_again),
        cmocka_unit_test(a_start_counts_while_pacemaker_still_tries_other_hosts),
        cmocka_unit_test(a_vm_that_is_down_can_be_mended),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
