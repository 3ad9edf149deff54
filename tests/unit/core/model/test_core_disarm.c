/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl disarm` and `hactl arm`: what is written, what is refused, and who acts meanwhile. */
#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_disarm.h"
#include "tests/unit/support/core_bench.h"

static const HaEffect *disarm_with(Bench *bench, gint64 for_s, gboolean force)
{
    HaRequest *request = ha_request_new(HA_REQUEST_DISARM, 7);
    request->by = g_strdup("root@node1");
    request->why = g_strdup("new switch, 4711");
    request->deadline_s = for_s;
    request->force = force;
    request->paced = TRUE;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    return effect(bench, HA_EFFECT_CHANGE);
}

static const HaEffect *disarm(Bench *bench, gint64 for_s)
{
    return disarm_with(bench, for_s, FALSE);
}

static void arm(Bench *bench, gboolean force)
{
    HaRequest *request = ha_request_new(HA_REQUEST_ARM, 8);
    request->force = force;
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

/* As the CIB has it from then on. */
static void disarmed(Bench *bench)
{
    const HaEffect *write = disarm(bench, 600);
    assert_non_null(write);
    const HaChange *change = write->changes->pdata[0];
    guint64 id = write->id;
    ha_disarm_clear(&bench->world->config->disarm);
    ha_disarm_parse(change->value, &bench->world->config->disarm);
    give_config(bench);
    give_done(bench, id, HA_DONE_OK);
    assert_int_equal(notes_of(bench, HA_NOTE_DISARMED), 1);
}

static void the_text_is_read_back(void **state G_GNUC_UNUSED)
{
    HaDisarm disarm = {.since_s = 100, .until_s = 700, .by = (char *)"anna@node1", .why = (char *)"a b=c \xc3\xbc%"},
             read;
    g_autofree char *text = ha_disarm_format(&disarm);
    ha_disarm_parse(text, &read);
    assert_int_equal(read.since_s, 100);
    assert_int_equal(read.until_s, 700);
    assert_string_equal(read.by, "anna@node1");
    assert_string_equal(read.why, disarm.why);
    assert_true(ha_disarm_holds(&read, 699));
    assert_false(ha_disarm_holds(&read, 700));
    ha_disarm_clear(&read);
    ha_disarm_parse(NULL, &read);
    assert_false(ha_disarm_holds(&read, 0));
}

static void a_time_without_sense_is_refused(void **state G_GNUC_UNUSED)
{
    static const gint64 times_s[] = {0, 59, 86401};
    for (gsize i = 0; i < G_N_ELEMENTS(times_s); i++) {
        Bench bench = bench_leading();
        assert_null(disarm(&bench, times_s[i]));
        assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_REFUSED);
        bench_free(&bench);
    }
}

static void not_while_a_vm_moves(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_MIGRATE_TO;
    give_config(&bench);
    assert_null(disarm(&bench, 600));
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "vm1"));
    bench_free(&bench);
}

static void pacemakers_work_is_refused_meanwhile(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    disarmed(&bench);
    ask(&bench, HA_REQUEST_DRAIN, "node1", NULL);
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "hactl arm"));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* It may run its VMs behind a cable. */
static void a_silent_host_takes_force(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    disarmed(&bench);
    fixture_node(bench.world, "node2")->state = HA_NODE_UNCLEAN;
    give_config(&bench);
    arm(&bench, FALSE);
    const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    assert_non_null(strstr(answer->text, "node2"));
    arm(&bench, TRUE);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(((const HaChange *)write->changes->pdata[0])->kind, HA_CHANGE_DISARM_CLEAR);
    bench_free(&bench);
}

/* @lockspace: "" for a host that has none. */
static void report_dlm(const Bench *bench, const char *node, const char *lockspace)
{
    HaReport *report = (HaReport *)ha_view_report(bench->core->view, node);
    g_ptr_array_add(report->facts, ha_fact_new(HA_DLM, "", NULL, 0));
    g_ptr_array_add(report->facts, ha_fact_new(HA_DLM, lockspace, NULL, 0));
    ha_report_sort(report);
}

static void expect_refusal(Bench *bench, gboolean force, const char *says)
{
    assert_null(disarm_with(bench, 600, force));
    const HaEffect *answer = effect(bench, HA_EFFECT_ANSWER);
    assert_int_equal(answer->answer, HA_ANSWER_REFUSED);
    if (!strstr(answer->text, says))
        fail_msg("%s", answer->text);
}

/* Returns: borrowed, nullable. */
static const char *warning_of(Bench *bench, gboolean force)
{
    const HaEffect *write = disarm_with(bench, 600, force);
    assert_non_null(write);
    give_done(bench, write->id, HA_DONE_OK);
    assert_int_equal(effect(bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    return effect(bench, HA_EFFECT_ANSWER)->warning;
}

static void a_dlm_lockspace_refuses_it_even_with_force(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    report_dlm(&bench, "node2", "vmstore");
    expect_refusal(&bench, TRUE, "node2 has the DLM lockspace vmstore");
    bench_free(&bench);
}

static void a_clock_that_is_ahead_refuses_it(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    HaReport *report = (HaReport *)ha_view_report(bench.core->view, "node3");
    report->time_s = bench.core->view->now_s + 3600;
    expect_refusal(&bench, TRUE, "the clock of node3 is 3");
    report->time_s -= 7200;
    assert_non_null(disarm_with(&bench, 600, FALSE));
    bench_free(&bench);
}

static void a_host_that_does_not_report_dlm_is_named(void **state G_GNUC_UNUSED)
{
    for (guint all = 0; all <= 1; all++) {
        Bench bench = bench_leading();
        report_dlm(&bench, "node1", "");
        report_dlm(&bench, "node2", "");
        if (all)
            report_dlm(&bench, "node3", "");
        const char *warning = warning_of(&bench, FALSE);
        assert_true(all ? !warning : g_str_has_prefix(warning, "hactld on node3 is too old"));
        bench_free(&bench);
    }
}

static void sbd_takes_force_or_refuses_it(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    HaConfig *config = bench.core->view->config;
    config->has_watchdog = config->fence_watchdog = TRUE;
    expect_refusal(&bench, TRUE, "'hactl fence watchdog disable'");
    config->fence_watchdog = FALSE;
    expect_refusal(&bench, FALSE, "loses quorum and has no SBD disk");
    HaFenceDevice *disk = ha_fence_device_new("sbd");
    disk->agent = g_strdup("fence_sbd");
    g_ptr_array_add(config->fences, disk);
    expect_refusal(&bench, FALSE, "both the other hosts and its SBD disk, or that hangs; add --force");
    assert_non_null(strstr(warning_of(&bench, TRUE), "both the other hosts and its SBD disk"));
    bench_free(&bench);
}

/* Completes the leader's writes. Returns: how many monitors they have paused or resumed. */
static guint write_monitors(Bench *bench, HaMonitor monitor)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    guint64 id = write ? write->id : 0;
    guint n = 0;
    for (guint i = 0; write && i < write->changes->len; i++) {
        const HaChange *change = write->changes->pdata[i];
        if (change->kind != HA_CHANGE_MONITOR_SET)
            continue;
        assert_int_equal(change->running, monitor == HA_MONITOR_ON);
        fixture_vm(bench->world, change->vm)->monitor = monitor;
        n++;
    }
    if (id) {
        give_config(bench);
        give_done(bench, id, HA_DONE_OK);
    }
    return n;
}

/* 500 VMs, of which 250 are monitored, after the first step. */
static Bench bench_pausing(void)
{
    Bench bench = bench_leading();
    for (guint i = 0; i < 498; i++) {
        g_autofree char *name = g_strdup_printf("many%03u", i);
        fixture_add(bench.world, name, "node2", 1)->monitor = i < 250 ? HA_MONITOR_ON : HA_MONITOR_FOREIGN;
    }
    give_report(&bench, "node2");
    give_config(&bench);
    write_monitors(&bench, HA_MONITOR_ON);
    assert_int_equal(disarm(&bench, 600)->changes->len, 100);
    assert_int_equal(write_monitors(&bench, HA_MONITOR_PAUSED), 100);
    assert_non_null(strstr(effect(&bench, HA_EFFECT_ANSWER)->text, "VMs left: 150"));
    assert_int_equal(notes_of(&bench, HA_NOTE_DISARMED), 0);
    return bench;
}

static void a_large_cluster_is_disarmed_in_steps(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_pausing();
    disarm(&bench, 600);
    assert_int_equal(write_monitors(&bench, HA_MONITOR_PAUSED), 100);
    assert_int_equal(((const HaChange *)disarm(&bench, 600)->changes->pdata[0])->kind, HA_CHANGE_DISARM_SET);
    assert_int_equal(write_monitors(&bench, HA_MONITOR_ON), 200); /* so that they return without hactld */
    bench_free(&bench);
}

static void abandoned_steps_are_undone(void **state G_GNUC_UNUSED)
{
    Bench armed = bench_pausing(), left = bench_pausing();
    arm(&armed, FALSE);
    assert_int_equal(write_monitors(&armed, HA_MONITOR_ON), 100);
    left.now_ms += (HA_DISARM_PAUSE_S - 1) * 1000;
    give_report(&left, "node1");
    assert_int_equal(write_monitors(&left, HA_MONITOR_ON), 0);
    left.now_ms += 2000;
    give_report(&left, "node1");
    assert_int_equal(write_monitors(&left, HA_MONITOR_ON), 100);
    bench_free(&armed);
    bench_free(&left);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_text_is_read_back),
        cmocka_unit_test(a_time_without_sense_is_refused),
        cmocka_unit_test(not_while_a_vm_moves),
        cmocka_unit_test(a_large_cluster_is_disarmed_in_steps),
        cmocka_unit_test(abandoned_steps_are_undone),
        cmocka_unit_test(pacemakers_work_is_refused_meanwhile),
        cmocka_unit_test(a_silent_host_takes_force),
        cmocka_unit_test(a_dlm_lockspace_refuses_it_even_with_force),
        cmocka_unit_test(a_host_that_does_not_report_dlm_is_named),
        cmocka_unit_test(a_clock_that_is_ahead_refuses_it),
        cmocka_unit_test(sbd_takes_force_or_refuses_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
