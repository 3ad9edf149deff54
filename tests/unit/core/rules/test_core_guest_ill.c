/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the leader does for guests that answer no longer. vm1 is in a group that has it restarted; it runs on node1. */
#include "agent/core/rules/ha_guest_ill.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_bench.h"

static Bench bench_with(HaOnUnhealthy policy)
{
    Bench bench = bench_leading();
    HaGroup *group = ha_group_new("web");
    g_ptr_array_add(group->health, g_strdup("agent"));
    group->on_unhealthy = policy;
    ha_sorted_put(bench.world->config->groups, group);
    g_free(fixture_vm(bench.world, "vm1")->group);
    fixture_vm(bench.world, "vm1")->group = g_strdup("web");
    bench.fences = TRUE;
    give_config(&bench);
    return bench;
}

static void vm1_is(Bench *bench, HaGuestState guest, const char *why)
{
    HaReportVm *vm = (HaReportVm *)ha_report_find_vm(fixture_report(bench->world, "node1"), "vm1");
    vm->guest = guest;
    vm->guest_misses = guest == HA_GUEST_WELL          ? 0
                       : g_str_has_prefix(why, "tcp:") ? HA_GUEST_MISSES_NETWORK
                                                       : HA_GUEST_MISSES_ITSELF;
    g_free(vm->guest_why);
    vm->guest_why = g_strdup(why);
    give_report(bench, "node1");
}

static gboolean has(const HaEffect *write, HaChangeKind kind)
{
    for (guint i = 0; write && i < write->changes->len; i++)
        if (((const HaChange *)write->changes->pdata[i])->kind == kind)
            return TRUE;
    return FALSE;
}

static void who_hangs_is_restarted(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_with(HA_UNHEALTHY_RESTART);
    vm1_is(&bench, HA_GUEST_ILL, "agent: no answer");
    assert_int_equal(notes_of(&bench, HA_NOTE_GUEST), 1);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_true(has(write, HA_CHANGE_PARK)); /* it is switched off: nobody would hear the power button */
    assert_true(has(write, HA_CHANGE_UNWELL_SET));
    bench_free(&bench);
}

static void a_silent_service_is_asked_first(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_with(HA_UNHEALTHY_RESTART);
    vm1_is(&bench, HA_GUEST_ILL, "tcp:80: refused");
    assert_true(has(effect(&bench, HA_EFFECT_CHANGE), HA_CHANGE_OFF_SET));
    bench_free(&bench);
}

static void a_guest_with_signs_of_life_is_not_switched_off(void **state G_GNUC_UNUSED)
{
    for (guint works = 0; works <= 1; works++) {
        Bench bench = bench_with(HA_UNHEALTHY_RESTART);
        HaReportVm *vm = (HaReportVm *)ha_report_find_vm(fixture_report(bench.world, "node1"), "vm1");
        vm->guest = HA_GUEST_ILL;
        vm->guest_misses = HA_GUEST_MISSES_ITSELF | HA_GUEST_MISSES_BUT_LIVES | (works ? HA_GUEST_MISSES_BUT_WORKS : 0);
        give_report(&bench, "node1");
        const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
        assert_false(has(write, HA_CHANGE_PARK));
        assert_int_equal(has(write, HA_CHANGE_OFF_SET), !works);
        bench_free(&bench);
    }
}

/* Its XML has on_crash=preserve: Pacemaker leaves it to hactl. */
static void who_has_panicked_is_restarted(void **state G_GNUC_UNUSED)
{
    for (guint restart = 0; restart <= 1; restart++) {
        Bench bench = bench_with(restart ? HA_UNHEALTHY_RESTART : HA_UNHEALTHY_REPORT);
        ((HaReportVm *)ha_report_find_vm(fixture_report(bench.world, "node1"), "vm1"))->state = HA_VM_CRASHED;
        vm1_is(&bench, HA_GUEST_ILL, "panic: its kernel has panicked");
        assert_int_equal(notes_of(&bench, HA_NOTE_GUEST), 1);
        assert_int_equal(has(effect(&bench, HA_EFFECT_CHANGE), HA_CHANGE_PARK), restart);
        bench_free(&bench);
    }
}

static void others_are_only_told(void **state G_GNUC_UNUSED)
{
    static const struct {
        HaOnUnhealthy policy;
        HaGuestState guest;
    } rows[] = {{HA_UNHEALTHY_REPORT, HA_GUEST_ILL}, {HA_UNHEALTHY_RESTART, HA_GUEST_SILENT}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_with(rows[i].policy);
        vm1_is(&bench, rows[i].guest, "agent: no answer");
        assert_int_equal(notes_of(&bench, HA_NOTE_GUEST), 1);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        vm1_is(&bench, rows[i].guest, "agent: no answer");
        assert_int_equal(notes_of(&bench, HA_NOTE_GUEST), 0); /* once */
        bench_free(&bench);
    }
}

static void often_enough_is_enough(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_with(HA_UNHEALTHY_RESTART);
    gint64 now_s = bench.now_ms / 1000;
    fixture_vm(bench.world, "vm1")->unwell = g_strdup_printf(
        "%" G_GINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GINT64_FORMAT, now_s - 9000, now_s - 5000, now_s - 1000);
    give_config(&bench);
    assert_int_equal(ha_guest_ill_count(fixture_vm(bench.world, "vm1"), now_s, 6000), 2);
    vm1_is(&bench, HA_GUEST_ILL, "agent: no answer");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    assert_int_equal(notes_of(&bench, HA_NOTE_GUEST), 2); /* that it is ill, and why it is left alone */
    bench_free(&bench);
}

static void its_hosts_fault_is_not_its_own(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_with(HA_UNHEALTHY_RESTART);
    g_ptr_array_add(fixture_needs(bench.world, "vm1")->storage, g_strdup("nbd://a:10809"));
    tell_needs(&bench);
    ha_sorted_put(fixture_report(bench.world, "node1")->storage, ha_report_storage_new("nbd://a:10809", FALSE, "gone"));
    vm1_is(&bench, HA_GUEST_ILL, "agent: no answer");
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_hangs_is_restarted),
        cmocka_unit_test(a_silent_service_is_asked_first),
        cmocka_unit_test(a_guest_with_signs_of_life_is_not_switched_off),
        cmocka_unit_test(who_has_panicked_is_restarted),
        cmocka_unit_test(others_are_only_told),
        cmocka_unit_test(often_enough_is_enough),
        cmocka_unit_test(its_hosts_fault_is_not_its_own),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
