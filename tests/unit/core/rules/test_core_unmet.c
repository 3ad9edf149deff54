/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that is not as it is wanted (agent/core/rules/ha_unmet.h): why, and what helps. */
#include <string.h>

#include "agent/core/requests/ha_apply.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/plan/ha_plan.h"
#include "tests/unit/support/core_bench.h"

#define ASSERT_HAS(text, part)                                                                                         \
    do {                                                                                                               \
        if (!(text) || !strstr(text, part))                                                                            \
            fail_msg("\"%s\" is not in \"%s\"", part, (text) ? (text) : "(nothing)");                                  \
    } while (0)

/* vm1 is to run, and runs nowhere. */
static HaView *view_down(void)
{
    HaView *view = fixture_new(3);
    fixture_add(view, "vm1", NULL, 512);
    fixture_vm(view, "vm1")->threshold = 3;
    return view;
}

static void no_device(HaView *view)
{
    view->config->fence_watchdog = FALSE;
}

static void maintenance(HaView *view)
{
    view->config->maintenance = TRUE;
}

static void unmanaged(HaView *view)
{
    fixture_vm(view, "vm1")->managed = FALSE;
}

static void another_is_lost(HaView *view)
{
    fixture_node(view, "node3")->state = HA_NODE_UNCLEAN;
}

static void worn_everywhere(HaView *view)
{
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        fixture_place(view, "vm1", node)->failures = 3;
    }
}

static void worn_once(HaView *view)
{
    fixture_place(view, "vm1", "node1")->failures = 3;
}

static void no_bridge(HaView *view)
{
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_ptr_array_set_size(fixture_report(view, node)->bridges, 0);
    }
}

static void not_probed(HaView *view)
{
    g_ptr_array_add(fixture_needs(view, "vm1")->storage, g_strdup("file:/srv/vms"));
}

static void away(HaView *view)
{
    unmanaged(view);
    fixture_vm(view, "vm1")->away = g_strdup("qemu+ssh://other/system");
}

static void starting(HaView *view)
{
    fixture_place(view, "vm1", "node1")->pending = HA_OP_START;
}

static void stopped(HaView *view)
{
    fixture_vm(view, "vm1")->wanted_running = FALSE;
}

static void every_reason_has_its_remedy(void **state)
{
    static const struct {
        void (*spoil)(HaView *view);
        const char *why, *remedy; /* why: NULL: nothing to say */
        gboolean halted;
    } rows[] = {
        {no_device, "no fence device", "hactl fence add", TRUE},
        {maintenance, "maintenance", "hactl config unset maintenance-mode", TRUE},
        {unmanaged, "is-managed=false", "crm_resource --resource vm1 --meta", TRUE},
        {away, "may be running there", "hactl migrate vm1 --to-uri \"qemu+ssh://other/system\"", TRUE},
        {another_is_lost, "node3 is lost", "hactl fence check", FALSE},
        {worn_everywhere, "on node1 3 times, on node2 3 times, on node3 3 times", "hactl vm start vm1", FALSE},
        {worn_once, "could run it", "crm_mon -1", FALSE},
        {no_bridge, "node2: a network bridge is missing (no bridge br0)", "fix the cause on one of the hosts", FALSE},
        {not_probed, HA_UNMET_PROBING, "hactl pool list", FALSE},
        {starting, NULL, NULL, FALSE},
        {stopped, NULL, NULL, FALSE},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaView *view = view_down();
        rows[i].spoil(view);
        g_auto(HaUnmet) unmet = ha_unmet_of(view, fixture_vm(view, "vm1"));
        if (!rows[i].why) {
            assert_null(unmet.why);
        } else {
            ASSERT_HAS(unmet.why, rows[i].why);
            ASSERT_HAS(unmet.remedy, rows[i].remedy);
        }
        assert_int_equal(unmet.halted, rows[i].halted);
        ha_view_free(view);
    }
}

/* A drain would wait for ever. */
static void nothing_moves_without_a_device(void **state)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    assert_int_equal(ha_plan_movable(view, "vm1", NULL), HA_BLOCK_NONE);
    no_device(view);
    assert_int_equal(ha_plan_movable(view, "vm1", NULL), HA_BLOCK_NO_DEVICE);
    fixture_vm(view, "vm1")->wanted_running = FALSE; /* nor does it stop */
    g_auto(HaUnmet) unmet = ha_unmet_of(view, fixture_vm(view, "vm1"));
    ASSERT_HAS(unmet.why, "no fence device");
    ha_view_free(view);
}

/* ---- failures that add up while it runs ---- */

static Bench bench_worn(void)
{
    Bench bench = bench_leading();
    for (guint vm = 1; vm <= 2; vm++) {
        g_autofree char *name = g_strdup_printf("vm%u", vm);
        fixture_silent(bench.world, "node1", name);
        fixture_place(bench.world, name, "node1")->active = FALSE;
        fixture_vm(bench.world, name)->threshold = 3;
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *node = g_strdup_printf("node%u", i);
            fixture_place(bench.world, name, node)->failures = 3;
        }
    }
    give_report(&bench, "node1");
    give_config(&bench);
    return bench;
}

static gboolean says(const Bench *bench, const char *part)
{
    for (guint i = 0; i < bench->effects->len; i++) {
        const HaEffect *one = bench->effects->pdata[i];
        if (one->kind == HA_EFFECT_NOTE && one->note->text && strstr(one->note->text, part))
            return TRUE;
    }
    return FALSE;
}

static void a_start_clears_failures_of_any_kind(void **state)
{
    Bench bench = bench_worn();
    assert_true(says(&bench, "cannot start: the VM has reached its group's failure limit"));
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm1");
    const HaEffect *first = effect(&bench, HA_EFFECT_CLEANUP);
    assert_string_equal(first->vm, "vm1");
    guint64 id = first->id;
    ask(&bench, HA_REQUEST_VM_START, NULL, "vm2"); /* while the tool is at work */
    assert_int_equal(effect(&bench, HA_EFFECT_ANSWER)->answer, HA_ANSWER_OK);
    assert_null(effect(&bench, HA_EFFECT_CLEANUP));
    give_done(&bench, id, HA_DONE_OK);
    assert_string_equal(effect(&bench, HA_EFFECT_CLEANUP)->vm, "vm2");
    bench_free(&bench);
}

static void a_manifest_that_wants_it_running_clears_them_too(void **state)
{
    Bench bench = bench_worn();
    HaRequest *request = ha_request_new(HA_REQUEST_APPLY, 7);
    request->manifest = ha_apply_export(bench.core->view->config);
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_non_null(effect(&bench, HA_EFFECT_CLEANUP));
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static void a_crash_too_many_is_not_called_a_restart(void **state)
{
    for (guint others = 0; others < 2; others++) {
        Bench bench = bench_leading();
        fixture_vm(bench.world, "vm1")->threshold = 3;
        fixture_place(bench.world, "vm1", "node1")->failures = 2;
        for (guint i = 2; i <= 3; i++) {
            g_autofree char *node = g_strdup_printf("node%u", i);
            fixture_place(bench.world, "vm1", node)->failures = others ? 0 : 3;
        }
        bench.now_ms += 6000;
        give_config(&bench);
        fixture_silent(bench.world, "node1", "vm1");
        HaReport *report = ha_report_new("node1", 1);
        report->libvirt = HA_LIBVIRT_OK;
        g_ptr_array_add(report->ends, ha_report_end_new("vm1", HA_END_CRASHED, 1000));
        step(&bench, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        assert_true(says(&bench, others ? "and will be restarted" : "and will not be restarted"));
        bench_free(&bench);
    }
}

static void a_vm_that_a_host_has_lacks_no_place(void **state)
{
    HaView *view = view_down();
    fixture_says(view, "node1", "vm1", HA_VM_PAUSED, 512);
    g_auto(HaUnmet) unmet = ha_unmet_by_place(view, fixture_vm(view, "vm1"));
    assert_string_equal(unmet.why, "the VM has not started successfully on node1 (state: paused)");
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_reason_has_its_remedy),
        cmocka_unit_test(nothing_moves_without_a_device),
        cmocka_unit_test(a_start_clears_failures_of_any_kind),
        cmocka_unit_test(a_manifest_that_wants_it_running_clears_them_too),
        cmocka_unit_test(a_crash_too_many_is_not_called_a_restart),
        cmocka_unit_test(a_vm_that_a_host_has_lacks_no_place),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
