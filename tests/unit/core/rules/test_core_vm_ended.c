/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs that end by themselves (agent/core/rules/ha_vm_ended.h). vm1 and vm2 run on node1. */
#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

/* What node1 says of vm1: it ended, and is not there. */
static void give_end(Bench *bench, HaVmEnd how, gint64 time_s)
{
    fixture_silent(bench->world, "node1", "vm1");
    HaReport *report = ha_report_new("node1", 1);
    report->libvirt = HA_LIBVIRT_OK;
    g_ptr_array_add(report->ends, ha_report_end_new("vm1", how, time_s));
    step(bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

static const char *said(const Bench *bench)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->kind == HA_NOTE_VM_STATE)
            return one->note->text;
    }
    return "";
}

static Bench bench_with(HaOnShutdown on_shutdown)
{
    Bench bench = bench_leading();
    HaGroup *group = ha_group_new("web");
    group->on_shutdown = on_shutdown;
    ha_sorted_put(bench.world->config->groups, group);
    HaConfigVm *vm = fixture_vm(bench.world, "vm1");
    g_free(vm->group);
    vm->group = g_strdup("web");
    bench.now_ms += 6000; /* the hosts joined a while ago */
    give_config(&bench);
    return bench;
}

static void a_crash_is_told_once_and_counted(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    give_end(&bench, HA_END_CRASHED, 1000);
    assert_string_equal(said(&bench), "the VM crashed, and will be restarted");
    assert_null(effect(&bench, HA_EFFECT_CHANGE)); /* that is Pacemaker's to do, whatever its group says */
    give_end(&bench, HA_END_CRASHED, 1000);
    assert_string_equal(said(&bench), "");
    give_end(&bench, HA_END_CRASHED, 1100);
    assert_non_null(strstr(said(&bench), "2 times in a row"));
    give_end(&bench, HA_END_CRASHED, 9000);
    assert_string_equal(said(&bench), "the VM crashed, and will be restarted");
    bench_free(&bench);
}

static void ends_on_hosts_with_different_clocks_are_told_once(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_RESTART);
    give_end(&bench, HA_END_CRASHED, 1000);
    HaReport *report = ha_report_new("node2", 1);
    report->libvirt = HA_LIBVIRT_OK;
    g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_CRASHED, 2000));
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    give_config(&bench);
    assert_string_equal(said(&bench), "");
    bench_free(&bench);
}

static void the_advice_after_the_last_crash_names_the_vm(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_RESTART);
    fixture_vm(bench.world, "vm1")->threshold = 1;
    fixture_place(bench.world, "vm1", "node2")->failures = 1;
    fixture_place(bench.world, "vm1", "node3")->failures = 1;
    give_config(&bench);
    give_end(&bench, HA_END_CRASHED, 1000);
    assert_true(g_str_has_suffix(said(&bench), "run 'hactl vm start vm1' to retry"));
    bench_free(&bench);
}

static gboolean tells_crash(const Bench *bench)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && g_strcmp0(one->note->text, "the VM crashed, and will be restarted") == 0)
            return TRUE;
    }
    return FALSE;
}

/* on_crash=preserve: nobody starts it again but who looks after its guest. */
static void a_panic_that_is_preserved_is_no_end(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_RESTART);
    HaGroup *group = ha_sorted_find(bench.world->config->groups, "web");
    for (guint looked = 0; looked < 2; looked++) {
        HaReport *report = ha_report_new("node1", 1);
        report->libvirt = HA_LIBVIRT_OK;
        HaReportVm *vm = ha_report_vm_new("vm1");
        vm->state = HA_VM_CRASHED;
        g_ptr_array_add(report->vms, vm);
        g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_CRASHED, 1000 + 100 * looked));
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        assert_true(tells_crash(&bench) == !looked);
        g_ptr_array_add(group->health, g_strdup("panic"));
        give_config(&bench);
    }
    bench_free(&bench);
}

static void a_panic_is_judged_when_the_state_has_followed(void **state)
{
    static const HaVmState outcomes[] = {HA_VM_CRASHED, HA_VM_ABSENT};
    for (guint i = 0; i < G_N_ELEMENTS(outcomes); i++) {
        Bench bench = bench_with(HA_SHUTDOWN_RESTART);
        HaGroup *group = ha_sorted_find(bench.world->config->groups, "web");
        g_ptr_array_add(group->health, g_strdup("panic"));
        give_config(&bench);
        for (guint later = 0; later < 2; later++) {
            HaReport *report = ha_report_new("node1", 1);
            report->libvirt = HA_LIBVIRT_OK;
            HaReportVm *vm = ha_report_vm_new("vm1");
            vm->state = later ? outcomes[i] : HA_VM_RUNNING;
            g_ptr_array_add(report->vms, vm);
            g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_CRASHED, 1000));
            step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
            assert_true(tells_crash(&bench) == (later && outcomes[i] == HA_VM_ABSENT));
        }
        bench_free(&bench);
    }
}

static void a_shutdown_from_inside_is_the_groups_choice(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_RESTART);
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    assert_string_equal(said(&bench), "the VM was shut down from inside the guest, and will be restarted");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);

    bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    assert_non_null(strstr(said(&bench), "stays off"));
    assert_string_equal(effect(&bench, HA_EFFECT_OFF)->node, "node1"); /* its monitor is to count no failure */
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, HA_CHANGE_ROLE_SET);
    assert_string_equal(change->vm, "vm1");
    assert_false(change->running);
    bench_free(&bench);
}

/* libvirt tells of the guest's end before QEMU has ended. */
static void what_is_still_there_is_waited_for(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    HaReport *report = ha_report_new("node1", 1);
    report->libvirt = HA_LIBVIRT_OK;
    HaReportVm *vm = ha_report_vm_new("vm1");
    vm->state = HA_VM_RUNNING;
    g_ptr_array_add(report->vms, vm);
    g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_SHUT_DOWN, 1000));
    step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    assert_non_null(effect(&bench, HA_EFFECT_OFF));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* The report goes on to tell of its end for a minute. */
static void who_starts_it_again_is_obeyed(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    give_done(&bench, effect(&bench, HA_EFFECT_CHANGE)->id, HA_DONE_OK);
    fixture_vm(bench.world, "vm1")->wanted_running = FALSE;
    give_config(&bench);
    fixture_vm(bench.world, "vm1")->wanted_running = TRUE;
    give_config(&bench);
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* A side without quorum has stopped its VMs. The other side's CIB has them as running until the hosts have joined. */
static void what_pacemaker_stopped_behind_a_cut_does_not_stay_off(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    gint64 ended_s = bench.now_ms / 1000 + 4;
    give_members(&bench, 1, FALSE);
    bench.now_ms += 6000;
    give_members(&bench, 3, TRUE);
    give_report(&bench, "node1"); /* the others have heard it: now it may lead */
    take_term(&bench);
    hear_leader(&bench);
    give_end(&bench, HA_END_SHUT_DOWN, ended_s);
    assert_string_equal(said(&bench), "");
    fixture_place(bench.world, "vm1", "node1")->active = FALSE;
    for (guint i = 0; i < 3; i++) {
        give_config(&bench);
        bench.now_ms += 2000;
    }
    give_end(&bench, HA_END_SHUT_DOWN, ended_s);
    assert_non_null(strstr(said(&bench), "Pacemaker stopped the VM"));
    assert_null(effect(&bench, HA_EFFECT_OFF));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void what_hactl_asked_for_is_no_news(void **state)
{
    Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
    fixture_place(bench.world, "vm1", "node1")->pending = HA_OP_STOP;
    fixture_vm(bench.world, "vm1")->off.since_s = 900;
    give_config(&bench);
    give_end(&bench, HA_END_SHUT_DOWN, 1000);
    assert_string_equal(said(&bench), "");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

/* A restart that the guests saw is told, whoever asked for it. */
static void every_other_end_is_told_by_what_it_was(void **state)
{
    static const struct {
        HaVmEnd how;
        HaOp pending;
        gboolean wanted;
        const char *said;
    } rows[] = {
        {HA_END_SWITCHED_OFF, HA_OP_NONE, TRUE, "virsh destroy"},
        {HA_END_SAVED, HA_OP_NONE, TRUE, "virsh save"},
        {HA_END_SHUT_DOWN, HA_OP_STOP, FALSE, "at the request of a tool other than hactl"}, /* crm_resource --restart */
        {HA_END_SWITCHED_OFF, HA_OP_STOP, FALSE, "at the request of a tool other than hactl"},
        {HA_END_SHUT_DOWN, HA_OP_STOP, TRUE, "hactl did not request this"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
        fixture_place(bench.world, "vm1", "node1")->pending = rows[i].pending;
        fixture_vm(bench.world, "vm1")->wanted_running = rows[i].wanted;
        give_config(&bench);
        give_end(&bench, rows[i].how, 1000);
        if (!strstr(said(&bench), rows[i].said))
            fail_msg("row %zu: %s", i, said(&bench));
        assert_null(effect(&bench, HA_EFFECT_CHANGE)); /* it is no wish of the guest's: it does not stay off */
        bench_free(&bench);
    }
}

/* The host's report may come when the finished stop has already superseded the failure. */
static void a_stop_after_a_failed_monitor_gives_the_reason(void **state)
{
    for (int recovered = 0; recovered < 2; recovered++) {
        Bench bench = bench_with(HA_SHUTDOWN_RESTART);
        HaConfigPlace *place = fixture_place(bench.world, "vm1", "node1");
        place->failed = TRUE;
        place->exit_reason = g_strdup("the image is stale");
        give_config(&bench);
        place->failed = FALSE;
        g_clear_pointer(&place->exit_reason, g_free);
        if (recovered)
            give_config(&bench);
        place->active = FALSE;
        place->pending = HA_OP_START;
        give_config(&bench);
        give_end(&bench, HA_END_SWITCHED_OFF, 1000);
        assert_string_equal(
            said(&bench), recovered ? "Pacemaker stopped the VM and is starting it again; hactl did not request this"
                                    : "Pacemaker stopped the VM because its monitor failed: the image is stale");
        bench_free(&bench);
    }
}

/* What Pacemaker has on vm1 after a failed monitor on node1. */
typedef struct {
    gboolean found_stopped, failed;
    guint32 failures;
    HaOp pending;
} Noticed;

static void give_noticed(Bench *bench, const Noticed *noticed)
{
    HaConfigPlace *place = fixture_place(bench->world, "vm1", "node1");
    place->found_stopped = noticed->found_stopped;
    place->failed = noticed->failed;
    place->failures = noticed->failures;
    place->pending = noticed->pending;
    place->active = noticed->pending == HA_OP_STOP;
    give_config(bench);
}

/* The group allows one more restart. The first row is the usual order: the report comes before the monitor. */
static void a_crash_is_reported_whoever_notices_it_first(void **state)
{
    static const Noticed rows[] = {
        {0},
        {TRUE, TRUE, 0, HA_OP_NONE},
        {TRUE, TRUE, 1, HA_OP_STOP},
        {TRUE, FALSE, 1, HA_OP_NONE},
        {TRUE, FALSE, 1, HA_OP_START},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_with(HA_SHUTDOWN_RESTART);
        fixture_vm(bench.world, "vm1")->threshold = 2;
        fixture_place(bench.world, "vm1", "node2")->failures = 2;
        fixture_place(bench.world, "vm1", "node3")->failures = 2;
        give_config(&bench);
        if (i)
            give_noticed(&bench, &rows[i]);
        give_end(&bench, HA_END_CRASHED, 1000);
        assert_string_equal(said(&bench), "the VM crashed, and will be restarted");
        give_noticed(&bench, &rows[2]);
        assert_string_equal(said(&bench), "");
        bench_free(&bench);
    }
}

static void a_crash_of_a_queued_vm_is_reported_after_pacemakers_stop(void **state)
{
    for (guint starting = 0; starting < 2; starting++) {
        Bench bench = bench_with(HA_SHUTDOWN_RESTART);
        HaConfigVm *vm = fixture_vm(bench.world, "vm1");
        vm->pin = g_strdup("node2");
        vm->pin_mode = HA_MOVE_LIVE;
        give_config(&bench);
        give_noticed(&bench, &(Noticed){TRUE, FALSE, 1, starting ? HA_OP_START : HA_OP_NONE});
        give_end(&bench, HA_END_CRASHED, 1000);
        assert_string_equal(said(&bench), "the VM crashed, and will be restarted");
        bench_free(&bench);
    }
}

/* libvirt reports a QEMU process that was killed as crashed. */
static void the_agents_kill_is_no_crash(void **state)
{
    static const Noticed rows[] = {
        {FALSE, TRUE, 2, HA_OP_STOP}, /* the monitor has failed in another way */
        {TRUE, FALSE, 1, HA_OP_STOP}, /* an earlier crash is still on record */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_with(HA_SHUTDOWN_RESTART);
        fixture_place(bench.world, "vm1", "node1")->failures = 1;
        give_config(&bench);
        give_noticed(&bench, &rows[i]);
        give_end(&bench, HA_END_CRASHED, 1000);
        assert_string_equal(said(&bench), "");
        bench_free(&bench);
    }
}

static void a_guest_stays_off_unless_its_start_has_begun(void **state)
{
    for (guint begun = 0; begun < 2; begun++) {
        Bench bench = bench_with(HA_SHUTDOWN_STAY_OFF);
        give_noticed(&bench, &(Noticed){TRUE, !begun, 1, begun ? HA_OP_START : HA_OP_STOP});
        give_end(&bench, HA_END_SHUT_DOWN, 1000);
        assert_non_null(strstr(said(&bench), begun ? "and could not be kept off" : "stays off"));
        assert_int_equal(effect(&bench, HA_EFFECT_CHANGE) == NULL, begun);
        assert_null(effect(&bench, HA_EFFECT_OFF));
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crash_is_told_once_and_counted),
        cmocka_unit_test(ends_on_hosts_with_different_clocks_are_told_once),
        cmocka_unit_test(the_advice_after_the_last_crash_names_the_vm),
        cmocka_unit_test(a_panic_that_is_preserved_is_no_end),
        cmocka_unit_test(a_panic_is_judged_when_the_state_has_followed),
        cmocka_unit_test(a_shutdown_from_inside_is_the_groups_choice),
        cmocka_unit_test(what_is_still_there_is_waited_for),
        cmocka_unit_test(who_starts_it_again_is_obeyed),
        cmocka_unit_test(what_pacemaker_stopped_behind_a_cut_does_not_stay_off),
        cmocka_unit_test(what_hactl_asked_for_is_no_news),
        cmocka_unit_test(every_other_end_is_told_by_what_it_was),
        cmocka_unit_test(a_stop_after_a_failed_monitor_gives_the_reason),
        cmocka_unit_test(a_crash_is_reported_whoever_notices_it_first),
        cmocka_unit_test(a_crash_of_a_queued_vm_is_reported_after_pacemakers_stop),
        cmocka_unit_test(the_agents_kill_is_no_crash),
        cmocka_unit_test(a_guest_stays_off_unless_its_start_has_begun),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
