/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A restart: shut down, stopped by Pacemaker, started again (agent/core/rules/ha_restart.h). vm1 runs on node1. */
#include <string.h>

#include "agent/core/plan/ha_park.h"
#include "tests/unit/support/core_bench.h"

static const HaChange *change(const Bench *bench, HaChangeKind kind)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++)
        if (((const HaChange *)write->changes->pdata[i])->kind == kind)
            return write->changes->pdata[i];
    return NULL;
}

static void ask_restart(Bench *bench, gboolean force)
{
    HaRequest *request = ha_request_new(HA_REQUEST_VM_RESTART, 77);
    request->vm = g_strdup("vm1");
    request->force = force;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void written(Bench *bench)
{
    guint64 id = effect(bench, HA_EFFECT_CHANGE)->id;
    bench->world->config->epoch++;
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
}

/* Pacemaker's target-role is Stopped, and vm1 bears the mark. */
static void show_parked(Bench *bench)
{
    HaConfigVm *vm = fixture_vm(bench->world, "vm1");
    assert_string_equal(change(bench, HA_CHANGE_PARK)->vm, "vm1");
    vm->parked = g_strdup(change(bench, HA_CHANGE_PARK)->node);
    vm->wanted_running = FALSE;
    ha_off_clear(&vm->off);
    written(bench);
}

static void show_stopped(Bench *bench)
{
    fixture_silent(bench->world, "node1", "vm1");
    give_report(bench, "node1");
    fixture_place(bench->world, "vm1", "node1")->active = FALSE;
    give_config(bench);
}

static Bench bench_asked(void)
{
    Bench bench = bench_leading();
    ask_restart(&bench, FALSE);
    const HaChange *off = change(&bench, HA_CHANGE_OFF_SET);
    assert_non_null(off); /* the guest first */
    ha_off_parse(off->value, &fixture_vm(bench.world, "vm1")->off);
    written(&bench);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    return bench;
}

static void it_goes_off_and_starts_again(void **state)
{
    Bench bench = bench_asked();
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    show_parked(&bench);
    assert_null(
        change(&bench, HA_CHANGE_UNPARK)); /* Pacemaker has not stopped it: it would see no reason to start it */
    show_stopped(&bench);
    assert_string_equal(change(&bench, HA_CHANGE_UNPARK)->vm, "vm1");
    bench_free(&bench);
}

/* It would stay off until the undrain, as those do that stop with their host. */
static void a_drain_does_not_keep_it_off(void **state)
{
    Bench bench = bench_asked();
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    show_parked(&bench);
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    show_stopped(&bench);
    assert_string_equal(change(&bench, HA_CHANGE_UNPARK)->vm, "vm1");
    bench_free(&bench);
}

static void force_asks_no_guest(void **state)
{
    Bench bench = bench_leading();
    ask_restart(&bench, TRUE);
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, 0);
    assert_string_equal(change(&bench, HA_CHANGE_PARK)->node, HA_PARK_RESTART);
    bench_free(&bench);
}

static void a_stop_outranks_it(void **state)
{
    Bench bench = bench_asked();
    ask(&bench, HA_REQUEST_VM_STOP, NULL, "vm1");
    HaOff off = {0};
    ha_off_parse(change(&bench, HA_CHANGE_OFF_SET)->value, &off);
    assert_null(off.with);
    ha_off_clear(&off);
    bench_free(&bench);
}

static void assert_refused(Bench *bench, const char *why, const char *remedy)
{
    give_config(bench);
    ask_restart(bench, FALSE);
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_non_null(answer);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    if (!strstr(answer->text, why) || !strstr(answer->text, remedy))
        fail_msg("\"%s\" has not: %s, %s", answer->text, why, remedy);
    assert_null(effect(bench, HA_EFFECT_CHANGE));
}

/* Whatever would not start again is not shut down. */
static void what_would_stay_off_is_refused(void **state)
{
    Bench bench = bench_leading();
    g_ptr_array_add(fixture_needs(bench.world, "vm1")->bridges, g_strdup("br-nowhere"));
    tell_needs(&bench);
    assert_refused(&bench, "node2: no bridge br-nowhere", "hactl vm edit vm1");
    bench_free(&bench);

    bench = bench_leading();
    bench.world->config->maintenance = TRUE;
    assert_refused(&bench, "would not start again", "maintenance-mode");
    bench_free(&bench);

    bench = bench_leading();
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    assert_refused(&bench, "is stopped", "hactl vm start vm1");
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_goes_off_and_starts_again),
        cmocka_unit_test(a_drain_does_not_keep_it_off),
        cmocka_unit_test(force_asks_no_guest),
        cmocka_unit_test(a_stop_outranks_it),
        cmocka_unit_test(what_would_stay_off_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
