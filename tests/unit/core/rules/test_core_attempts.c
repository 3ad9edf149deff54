/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Failed attempts count only in their own situation (docs/internals/states.md, rule R7). vm1 runs alone on node1. */
#include <string.h>

#include "agent/core/entry/ha_explain.h"
#include "agent/core/entry/ha_explain_move.h"
#include "agent/core/rules/ha_evacuate.h"
#include "tests/unit/support/core_bench.h"

#define DAY_S 86400

/* Ends early with the step that begins a write. */
static void later(Bench *bench, gint64 seconds)
{
    static const char *const nodes[] = {"node1", "node2", "node3"};
    for (gint64 i = 0; i < seconds * 3 && !bench->core->write_id; i++) {
        bench->now_ms += i % 3 ? 0 : 1000;
        give_report(bench, nodes[i % 3]);
    }
}

static Bench bench_alone(void)
{
    Bench bench = bench_leading();
    bench.world->config->allow_unfenced = TRUE;
    fixture_vm(bench.world, "vm2")->wanted_running = FALSE;
    fixture_place(bench.world, "vm2", "node1")->active = FALSE;
    fixture_silent(bench.world, "node1", "vm2");
    give_report(&bench, "node1");
    give_config(&bench);
    return bench;
}

static void hear(Bench *bench, HaNoteKind kind, HaMoveMode mode, gint64 ago_s)
{
    HaNote *note = ha_note_new(kind);
    *note = (HaNote){.kind = kind, .mode = mode, .reason = HA_REASON_DRAIN, .time_s = bench->now_ms / 1000 - ago_s};
    note->id = (bench->core->my_term << 32) + ++bench->core->note_counter;
    note->vm = g_strdup("vm1");
    note->from = g_strdup("node1");
    note->to = g_strdup("node2");
    step(bench, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

static guint attempts(const Bench *bench)
{
    return ha_core_move(bench->core, "vm1").attempts;
}

static void drain(Bench *bench, gint64 ago_s)
{
    fixture_node(bench->world, "node1")->wish =
        (HaWish){.kind = HA_WISH_DRAIN, .since_s = bench->now_ms / 1000 - ago_s};
    give_config(bench);
}

static Bench bench_given_up(void)
{
    Bench bench = bench_alone();
    for (guint i = 0; i < 3; i++)
        hear(&bench, HA_NOTE_MOVE_FAILED, HA_MOVE_LIVE, 10);
    assert_int_equal(attempts(&bench), 3);
    return bench;
}

static Bench bench_partial(void)
{
    Bench bench = bench_given_up();
    drain(&bench, 60);
    assert_int_equal(attempts(&bench), 3);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    return bench;
}

static HaAlert *raise_alert(Bench *bench, gint64 ago_s)
{
    HaAlert *alert = ha_alert_new("memory DIMM 8", "edac", HA_SEVERITY_CRITICAL, HA_GRADE_FAILING, "errors");
    alert->since_s = bench->now_ms / 1000 - ago_s;
    g_ptr_array_add(fixture_node(bench->world, "node1")->alerts, alert);
    fixture_node(bench->world, "node1")->health = HA_SCORE_REPEL;
    return alert;
}

static const HaChange *assert_migrates(const Bench *bench)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    const HaChange *pin = write->changes->pdata[write->changes->len - 1];
    assert_int_equal(pin->kind, HA_CHANGE_PIN_SET);
    assert_int_equal(pin->mode, HA_MOVE_LIVE);
    return pin;
}

static void a_shutdown_migrates_what_a_drain_gave_up(void **state)
{
    Bench bench = bench_partial();
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    assert_migrates(&bench);
    bench_free(&bench);
}

/* No event tells this core of the shutdown, since nobody leads at that moment. */
static void a_shutdown_needs_no_leader_to_reset_them(void **state)
{
    Bench bench = bench_partial();
    give_members(&bench, 3, FALSE);
    fixture_report(bench.world, "node1")->leaving_s = bench.now_ms / 1000 + 600;
    give_report(&bench, "node1");
    assert_int_equal(notes_of(&bench, HA_NOTE_LEAVING), 0);
    assert_int_equal(attempts(&bench), 0);
    bench_free(&bench);
}

static void a_drain_whose_event_was_lost_resets_them(void **state)
{
    Bench bench = bench_given_up();
    drain(&bench, 0);
    assert_migrates(&bench);
    bench_free(&bench);
}

static void an_alert_evacuates_what_was_given_up(void **state)
{
    Bench bench = bench_given_up();
    raise_alert(&bench, 0);
    give_config(&bench);
    assert_int_equal(notes_of(&bench, HA_NOTE_EVACUATION_BEGUN), 1);
    assert_migrates(&bench);
    bench_free(&bench);
}

static void an_alert_revives_a_partial_drain_and_overrules_hooks(void **state)
{
    Bench bench = bench_partial();
    raise_alert(&bench, 0);
    give_config(&bench);
    assert_non_null(strstr(assert_migrates(&bench)->value, " " HA_EVACUATE_URGENT));
    bench_free(&bench);
}

static void an_old_alert_that_is_unmuted_is_a_new_reason(void **state)
{
    Bench bench = bench_given_up();
    HaAlert *alert = raise_alert(&bench, 300);
    alert->muted = TRUE;
    fixture_node(bench.world, "node1")->health = 0;
    give_config(&bench);
    assert_int_equal(attempts(&bench), 3);
    alert->muted = FALSE;
    fixture_node(bench.world, "node1")->health = HA_SCORE_REPEL;
    give_config(&bench);
    assert_migrates(&bench);
    bench_free(&bench);
}

/* Also with a time that lies ahead, after a clock was put back. */
static void failures_after_the_alert_count(void **state)
{
    for (gint64 ago_s = -100; ago_s <= 100; ago_s += 100) {
        Bench bench = bench_alone();
        raise_alert(&bench, ago_s);
        give_config(&bench);
        for (guint i = 0; i < 3; i++)
            hear(&bench, HA_NOTE_MOVE_FAILED, HA_MOVE_LIVE, 0);
        later(&bench, 5);
        assert_int_equal(attempts(&bench), 3);
        bench_free(&bench);
    }
}

static void they_expire_after_an_hour(void **state)
{
    Bench bench = bench_partial();
    later(&bench, HA_ATTEMPTS_KEPT_S);
    assert_int_equal(attempts(&bench), 3);
    later(&bench, 60);
    assert_migrates(&bench);
    bench_free(&bench);
}

/* As when hactld reads its history, or another host repeats it. */
static void old_events_are_old_failures(void **state)
{
    Bench bench = bench_alone();
    hear(&bench, HA_NOTE_MOVE_FAILED, HA_MOVE_LIVE, DAY_S);
    assert_int_equal(attempts(&bench), 0);
    bench_free(&bench);
}

static void a_failed_restart_is_not_repeated_in_the_same_drain(void **state)
{
    Bench bench = bench_partial();
    hear(&bench, HA_NOTE_MOVE_FAILED, HA_MOVE_RESTART, 0);
    later(&bench, HA_RETRY_LATE_MAX_MS / 1000);
    const GPtrArray *retry = effect(&bench, HA_EFFECT_CHANGE)->changes;
    for (guint i = 0; i < retry->len; i++) {
        const HaChange *change = retry->pdata[i];
        assert_true(change->mode == HA_MOVE_LIVE && change->kind != HA_CHANGE_OFF_SET);
    }
    bench.now_ms += 2000 * (gint64)HA_ATTEMPTS_KEPT_S;
    give_config(&bench);
    assert_int_equal(attempts(&bench), 4);
    fixture_node(bench.world, "node1")->wish = (HaWish){0};
    give_config(&bench);
    assert_int_equal(attempts(&bench), 0);
    bench_free(&bench);
}

static void they_do_not_follow_the_vm_to_another_host(void **state)
{
    Bench bench = bench_given_up();
    fixture_silent(bench.world, "node1", "vm1");
    fixture_says(bench.world, "node3", "vm1", HA_VM_RUNNING, 512);
    later(&bench, 1);
    assert_int_equal(attempts(&bench), 0);
    bench_free(&bench);
}

static void assert_tells_restart(GPtrArray *lines, const char *words)
{
    g_ptr_array_add(lines, NULL);
    g_autofree char *text = g_strjoinv("\n", (char **)lines->pdata);
    assert_non_null(strstr(text, words));
    assert_null(strstr(text, "last migration"));
    g_ptr_array_unref(lines);
}

static void explain_calls_a_restart_a_restart(void **state)
{
    Bench bench = bench_alone();
    hear(&bench, HA_NOTE_MOVE_BEGUN, HA_MOVE_RESTART, 0); /* there is no pin, so the leader reports its end */
    assert_tells_restart(ha_explain(bench.core, "vm1", NULL), "last restart: from node1 to node2");
    assert_tells_restart(ha_explain(bench.core, "vm1", NULL), "restart on another host failed");
    assert_tells_restart(ha_explain_moves(bench.core, "vm1"), "1 restart of vm1 found");
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shutdown_migrates_what_a_drain_gave_up),
        cmocka_unit_test(a_shutdown_needs_no_leader_to_reset_them),
        cmocka_unit_test(a_drain_whose_event_was_lost_resets_them),
        cmocka_unit_test(an_alert_evacuates_what_was_given_up),
        cmocka_unit_test(an_alert_revives_a_partial_drain_and_overrules_hooks),
        cmocka_unit_test(an_old_alert_that_is_unmuted_is_a_new_reason),
        cmocka_unit_test(failures_after_the_alert_count),
        cmocka_unit_test(they_expire_after_an_hour),
        cmocka_unit_test(old_events_are_old_failures),
        cmocka_unit_test(a_failed_restart_is_not_repeated_in_the_same_drain),
        cmocka_unit_test(they_do_not_follow_the_vm_to_another_host),
        cmocka_unit_test(explain_calls_a_restart_a_restart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
