/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An admin lets a guest go on that stands still: only where nothing else holds it. */
#include <string.h>

#include "agent/core/ground/ha_ground_busy.h"
#include "tests/unit/support/core_bench.h"

static void say(Bench *bench, HaVmState state, const char *busy)
{
    HaReport *report = ha_report_new("node1", 1);
    report->libvirt = state == HA_VM_UNKNOWN ? HA_LIBVIRT_AWAY : HA_LIBVIRT_OK;
    HaReportVm *vm = ha_report_vm_new("vm1");
    vm->state = state;
    g_ptr_array_add(report->vms, vm);
    if (busy)
        g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_BUSY, "vm1", busy, 0));
    step(bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

static void its_host_is_asked(void **state G_GNUC_UNUSED)
{
    static const HaVmState states[] = {HA_VM_PAUSED, HA_VM_IO_ERROR};
    for (gsize i = 0; i < G_N_ELEMENTS(states); i++) {
        Bench bench = bench_leading();
        say(&bench, states[i], NULL);
        ask(&bench, HA_REQUEST_VM_RESUME, NULL, "vm1");
        const HaEffect *resume = effect(&bench, HA_EFFECT_RESUME);
        assert_non_null(resume);
        assert_string_equal(resume->vm, "vm1");
        assert_string_equal(resume->node, "node1");
        assert_int_not_equal(resume->request_id, 0);
        assert_null(effect(&bench, HA_EFFECT_ANSWER)); /* the host has the answer */
        bench_free(&bench);
    }
}

static void whoever_is_held_otherwise_is_refused(void **state G_GNUC_UNUSED)
{
    static const struct {
        HaVmState state;
        const char *busy, *text;
        HaAnswer answer;
    } rows[] = {
        {HA_VM_RUNNING, NULL, "vm1 is already running on node1", HA_ANSWER_OK},
        {HA_VM_PAUSED, "a copy of vda", "a copy of vda", HA_ANSWER_REFUSED},
        {HA_VM_MIGRATING, NULL, "is being migrated", HA_ANSWER_REFUSED},
        {HA_VM_CRASHED, NULL, "hactl vm restart vm1 --force", HA_ANSWER_REFUSED},
        {HA_VM_POSTCOPY_BROKEN, NULL, "another host", HA_ANSWER_REFUSED},
        {HA_VM_UNKNOWN, NULL, "run 'hactl status'", HA_ANSWER_REFUSED},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Bench bench = bench_leading();
        say(&bench, rows[i].state, rows[i].busy);
        ask(&bench, HA_REQUEST_VM_RESUME, NULL, "vm1");
        const HaEffect *answer = effect(&bench, HA_EFFECT_ANSWER);
        assert_non_null(answer);
        assert_int_equal(answer->answer, rows[i].answer);
        assert_non_null(strstr(answer->text, rows[i].text));
        assert_null(effect(&bench, HA_EFFECT_RESUME));
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(its_host_is_asked),
        cmocka_unit_test(whoever_is_held_otherwise_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
