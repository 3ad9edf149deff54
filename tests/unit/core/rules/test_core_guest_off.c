/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A stop: the guest first, then Pacemaker (agent/core/rules/ha_guest_off.h). vm1 runs on node1. */
#include <string.h>

#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

static const HaChange *only_change(const Bench *bench)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    return write->changes->pdata[0];
}

static Bench bench_asked(void)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_VM_STOP, NULL, "vm1");
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_OFF_SET); /* Pacemaker has it as started */
    ha_off_parse(only_change(&bench)->value, &fixture_vm(bench.world, "vm1")->off);
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    bench.world->config->epoch++;
    give_config(&bench);
    return bench;
}

static void pacemaker_hears_when_the_guest_is_off(void **state)
{
    Bench bench = bench_asked();
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1");
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, HA_SHUTDOWN_DEFAULT_S * 1000);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench.now_ms += HA_REPEAT_MS;
    give_report(&bench, "node1");
    assert_non_null(effect(&bench, HA_EFFECT_OFF)); /* asked again: a host may have missed it */
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_ROLE_SET);
    assert_false(only_change(&bench)->running);
    bench_free(&bench);
}

static void its_time_ends(void **state)
{
    Bench bench = bench_asked();
    bench.now_ms += HA_SHUTDOWN_DEFAULT_S * 1000 + 1000;
    give_report(&bench, "node1");
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_ROLE_SET);
    bench_free(&bench);
}

/* Started elsewhere it would only be stopped again. */
static void a_lost_host_is_not_waited_for(void **state)
{
    Bench bench = bench_asked();
    fixture_node(bench.world, "node1")->state = HA_NODE_UNCLEAN;
    give_config(&bench);
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_ROLE_SET);
    bench_free(&bench);
}

static void a_start_takes_it_back(void **state)
{
    Bench bench = bench_asked();
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, -1);
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_OFF_CLEAR);
    bench_free(&bench);
}

/* Its guest has obeyed: the mark that keeps Pacemaker's monitor quiet lies where it ran. */
static void a_start_after_the_guest_went_off(void **state)
{
    Bench bench = bench_asked();
    fixture_silent(bench.world, "node1", "vm1");
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, -1);
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1");
    bench_free(&bench);
}

/* Pacemaker's start still waits for the guest to be ready, so the VM is not active anywhere yet. */
static void a_start_reaches_a_host_whose_start_is_pending(void **state)
{
    Bench bench = bench_asked();
    HaConfigPlace *place = fixture_place(bench.world, "vm1", "node1");
    place->active = FALSE;
    place->pending = HA_OP_START;
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    ha_off_clear(&vm->off);
    vm->off = (HaOff){0};
    vm->wanted_running = FALSE;
    give_config(&bench);
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    assert_non_null(effect(&bench, HA_EFFECT_OFF));
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, -1);
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1");
    bench_free(&bench);
}

static void force_asks_no_guest(void **state)
{
    Bench bench = bench_leading();
    HaRequest *request = ha_request_new(HA_REQUEST_VM_STOP, 77);
    request->vm = g_strdup("vm1");
    request->force = TRUE;
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, 0);
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_ROLE_SET);
    bench_free(&bench);
}

/* ---- it starts elsewhere ---- */

static const HaChange *change(const Bench *bench, HaChangeKind kind)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    for (guint i = 0; write && i < write->changes->len; i++)
        if (((const HaChange *)write->changes->pdata[i])->kind == kind)
            return write->changes->pdata[i];
    return NULL;
}

/* node1 is drained, and vm1 can't leave it live. */
static Bench bench_leaving(void)
{
    Bench bench = bench_leading();
    HaConfigVm *other = fixture_vm(bench.world, "vm2");
    other->wanted_running = FALSE;
    fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm2");
    fixture_needs(bench.world, "vm1")->host_device = g_strdup("PCI 0000:01:00.0");
    tell_needs(&bench);
    give_report(&bench, "node1");
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1, .restart = TRUE};
    give_config(&bench);
    const HaChange *off = change(&bench, HA_CHANGE_OFF_SET);
    assert_non_null(off);
    assert_null(change(&bench, HA_CHANGE_PIN_SET)); /* Pacemaker would stop it at once, and fence nobody meanwhile */
    ha_off_parse(off->value, &fixture_vm(bench.world, "vm1")->off);
    assert_string_equal(fixture_vm(bench.world, "vm1")->off.to, "node2");
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    give_config(&bench);
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1");
    return bench;
}

static void it_is_pinned_when_its_guest_is_off(void **state)
{
    Bench bench = bench_leaving();
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    assert_string_equal(change(&bench, HA_CHANGE_PIN_SET)->node, "node2");
    assert_int_equal(change(&bench, HA_CHANGE_PIN_SET)->mode, HA_MOVE_RESTART);
    assert_non_null(change(&bench, HA_CHANGE_OFF_CLEAR));
    bench_free(&bench);
}

static void another_node_is_chosen_when_the_first_is_gone(void **state)
{
    Bench bench = bench_leaving();
    fixture_node(bench.world, "node2")->standby = TRUE;
    give_config(&bench);
    fixture_silent(bench.world, "node1", "vm1");
    give_report(&bench, "node1");
    assert_string_equal(change(&bench, HA_CHANGE_PIN_SET)->node, "node3");
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_CANCELLED), 1); /* every move has one end, */
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 1);     /* and one beginning */
    bench_free(&bench);
}

/* While vm1 shuts down, a VM that is hard apart from it comes to node2. */
static void lose_target_to_a_rule(Bench *bench)
{
    HaGroup *apart = ha_group_new("apart");
    apart->affinity = HA_AFFINITY_APART;
    apart->affinity_strength = HA_RULE_HARD;
    ha_sorted_put(bench->world->config->groups, apart);
    HaConfigVm *vm1 = fixture_vm(bench->world, "vm1"), *vm9 = fixture_add(bench->world, "vm9", "node2", 512);
    g_free(vm1->group);
    vm1->group = g_strdup("apart");
    vm9->group = g_strdup("apart");
    give_config(bench);
    give_report(bench, "node2");
    fixture_silent(bench->world, "node1", "vm1");
    give_report(bench, "node1");
}

static void another_node_is_chosen_when_a_rule_excludes_the_first(void **state)
{
    Bench bench = bench_leaving();
    lose_target_to_a_rule(&bench);
    assert_string_equal(change(&bench, HA_CHANGE_PIN_SET)->node, "node3");
    bench_free(&bench);
}

static void it_is_not_pinned_against_a_rule(void **state)
{
    Bench bench = bench_leaving();
    fixture_node(bench.world, "node3")->standby = TRUE;
    lose_target_to_a_rule(&bench);
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_OFF_CLEAR);
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, -1);
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_CANCELLED), 1);
    bench_free(&bench);
}

static void it_stays_when_the_drain_ends(void **state)
{
    Bench bench = bench_leaving();
    fixture_node(bench.world, "node1")->wish = (HaWish){0};
    give_config(&bench);
    assert_int_equal(effect(&bench, HA_EFFECT_OFF)->left_ms, -1);
    assert_non_null(change(&bench, HA_CHANGE_OFF_CLEAR));
    assert_null(change(&bench, HA_CHANGE_PIN_SET));
    bench_free(&bench);
}

/* It is started again within seconds; Pacemaker would wait for the guest, and for nothing else. */
static void a_silent_hactld_is_waited_for(void **state)
{
    Bench bench = bench_asked();
    fixture_report(bench.world, "node1")->libvirt = HA_LIBVIRT_AWAY;
    give_report(&bench, "node1");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench.now_ms += 31000;
    give_report(&bench, "node1");
    assert_int_equal(only_change(&bench)->kind, HA_CHANGE_ROLE_SET);
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pacemaker_hears_when_the_guest_is_off),
        cmocka_unit_test(its_time_ends),
        cmocka_unit_test(a_lost_host_is_not_waited_for),
        cmocka_unit_test(a_start_takes_it_back),
        cmocka_unit_test(a_start_after_the_guest_went_off),
        cmocka_unit_test(a_start_reaches_a_host_whose_start_is_pending),
        cmocka_unit_test(force_asks_no_guest),
        cmocka_unit_test(it_is_pinned_when_its_guest_is_off),
        cmocka_unit_test(another_node_is_chosen_when_the_first_is_gone),
        cmocka_unit_test(another_node_is_chosen_when_a_rule_excludes_the_first),
        cmocka_unit_test(it_is_not_pinned_against_a_rule),
        cmocka_unit_test(it_stays_when_the_drain_ends),
        cmocka_unit_test(a_silent_hactld_is_waited_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
