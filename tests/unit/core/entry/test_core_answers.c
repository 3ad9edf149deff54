/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which core may act, and how it answers requests. */
#include <string.h>

#include "tests/unit/support/core_bench.h"

static void without_quorum_nothing_is_done(void **state)
{
    Bench bench = bench_new();
    fixture_node(bench.world, "node1")->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = 1};
    give_members(&bench, 1, FALSE);
    give_config(&bench);
    assert_int_equal(bench.effects->len, 0);
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_int_equal(bench.effects->len, 0);
    bench_free(&bench);
}

static void who_does_not_lead_only_looks(void **state)
{
    Bench bench = bench_new();
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    g_ptr_array_add(members, ha_member_new(1, "node1", 9));
    g_ptr_array_add(members, ha_member_new(2, "node2", 3));
    step(&bench, (HaEvent){.kind = HA_EVENT_MEMBERS, .members = members, .quorate = TRUE});
    assert_string_equal(ha_core_leader(bench.core), "node2");
    give_config(&bench);
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_int_equal(bench.effects->len, 0);
    bench_free(&bench);
}

static void each_request_has_one_answer(void **state)
{
    static const struct {
        HaRequestKind kind;
        const char *node, *vm;
        HaAnswer answer;
    } rows[] = {
        {HA_REQUEST_DRAIN, "node9", NULL, HA_ANSWER_UNKNOWN},
        {HA_REQUEST_UNDRAIN, "node9", NULL, HA_ANSWER_UNKNOWN},
        {HA_REQUEST_UNDRAIN, "node1", NULL, HA_ANSWER_OK},
        {HA_REQUEST_MIGRATE, NULL, "vm9", HA_ANSWER_UNKNOWN},
        {HA_REQUEST_MIGRATE, "node9", "vm1", HA_ANSWER_UNKNOWN},
        {HA_REQUEST_MIGRATE, "node1", "vm1", HA_ANSWER_REFUSED},
        {HA_REQUEST_VM_REMOVE, NULL, "vm1", HA_ANSWER_REFUSED},
        {HA_REQUEST_VM_START, NULL, "vm1", HA_ANSWER_OK},
        {HA_REQUEST_VM_STOP, NULL, "vm9", HA_ANSWER_UNKNOWN},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        ask(&bench, rows[i].kind, rows[i].node, rows[i].vm);
        const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
        assert_non_null(answer);
        assert_int_equal(answer->answer, rows[i].answer);
        assert_int_equal(answer->request_id, 7);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        bench_free(&bench);
    }
}

static void a_removal_waits_until_every_host_reports(void **state)
{
    for (int returns = 0; returns <= 1; returns++) {
        Bench bench = bench_leading();
        fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
        fixture_place(bench.world, "vm1", "node1")->active = FALSE;
        fixture_silent(bench.world, "node1", "vm1");
        fixture_report(bench.world, "node2")->libvirt = HA_LIBVIRT_AWAY;
        give_config(&bench);
        give_report(&bench, "node1");
        give_report(&bench, "node2");
        ask(&bench, HA_REQUEST_VM_REMOVE, NULL, "vm1");
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        assert_null(effect(&bench, HA_EFFECT_ANSWER));
        if (returns) {
            fixture_report(bench.world, "node2")->libvirt = HA_LIBVIRT_OK;
            give_report(&bench, "node2");
            assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
        } else {
            bench.now_ms += HA_REQUEST_WAIT_MS;
            give_report(&bench, "node1");
            assert_null(effect(&bench, HA_EFFECT_CHANGE));
            assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
            assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "not reporting its VMs"));
        }
        bench_free(&bench);
    }
}

static void a_removal_waits_until_pacemaker_has_stopped_the_vm(void **state)
{
    for (int recorded = 0; recorded <= 1; recorded++) {
        Bench bench = bench_leading();
        fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
        fixture_silent(bench.world, "node1", "vm1");
        give_config(&bench);
        give_report(&bench, "node1");
        ask(&bench, HA_REQUEST_VM_REMOVE, NULL, "vm1");
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        assert_null(effect(&bench, HA_EFFECT_ANSWER));
        if (recorded) {
            fixture_place(bench.world, "vm1", "node1")->active = FALSE;
            give_config(&bench);
            assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
        } else {
            bench.now_ms += HA_REQUEST_WAIT_MS;
            give_report(&bench, "node1");
            assert_null(effect(&bench, HA_EFFECT_CHANGE));
            assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
        }
        bench_free(&bench);
    }
}

static void a_request_waits_for_the_write_before_it(void **state)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_DRAIN, "node2", NULL);
    guint64 first = effect(&bench, HA_EFFECT_CHANGE)->id;
    for (guint i = 0; i < HA_REQUESTS_WAITING_MAX; i++) {
        ask(&bench, HA_REQUEST_DRAIN, "node3", NULL);
        assert_int_equal(bench.effects->len, 0);
    }
    ask(&bench, HA_REQUEST_DRAIN, "node3", NULL);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED); /* one too many */
    give_config(&bench);
    give_done(&bench, first, HA_DONE_OK);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE)); /* the next one */
    bench_free(&bench);
}

static void a_leader_without_a_picture_says_so(void **state)
{
    Bench bench = bench_leading();
    step(&bench, (HaEvent){.kind = HA_EVENT_CONFIG});
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_NO_PACEMAKER);
    bench_free(&bench);
}

static void a_write_that_fails_says_nothing_began(void **state)
{
    static const HaOutcome outcomes[] = {HA_DONE_REFUSED, HA_DONE_FAILED, HA_DONE_TIMED_OUT};
    for (gsize i = 0; i < G_N_ELEMENTS(outcomes); i++) {
        Bench bench = bench_leading();
        ask(&bench, HA_REQUEST_MIGRATE, "node2", "vm1");
        give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, outcomes[i]);
        assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_FAILED);
        assert_int_equal(notes_of(&bench, HA_NOTE_MOVE_BEGUN), 0);
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_quorum_nothing_is_done),
        cmocka_unit_test(who_does_not_lead_only_looks),
        cmocka_unit_test(each_request_has_one_answer),
        cmocka_unit_test(a_removal_waits_until_every_host_reports),
        cmocka_unit_test(a_removal_waits_until_pacemaker_has_stopped_the_vm),
        cmocka_unit_test(a_request_waits_for_the_write_before_it),
        cmocka_unit_test(a_leader_without_a_picture_says_so),
        cmocka_unit_test(a_write_that_fails_says_nothing_began),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
