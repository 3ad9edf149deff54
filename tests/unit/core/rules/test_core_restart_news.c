/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The events about restarts and recoveries follow what the hosts report. vm1 and vm2 run on node3. */
#include <string.h>

#include "agent/core/rules/ha_all_off.h"
#include "tests/unit/support/failover_scene.h"

/* @vm: nullable; the one VM that runs on the host. */
static void report_of(Scene *scene, guint node_id, const char *vm, HaVmOrigin origin, gint64 booted_s)
{
    g_autofree char *node = g_strdup_printf("node%u", node_id);
    HaReport *report = ha_report_new(node, node_id);
    report->libvirt = HA_LIBVIRT_OK;
    g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, booted_s));
    if (vm) {
        HaReportVm *told = ha_report_vm_new(vm);
        told->state = HA_VM_RUNNING;
        told->origin = origin;
        g_ptr_array_add(report->vms, told);
    }
    step(scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

static void hear_of_crash(Scene *scene)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->id = (1ull << 32) + ++scene->core->note_counter;
    note->vm = g_strdup("vm1");
    note->text = g_strdup("the VM crashed, and will be restarted");
    step(scene, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

/* This core leads only after the VM has appeared on node2. */
static void a_restart_that_no_event_explains_is_reported_once(void **state)
{
    static const struct {
        HaVmOrigin origin;
        gboolean event_before, event_after, stopped;
        guint reported;
    } rows[] = {
        {HA_ORIGIN_BOOTED, .reported = 1},
        {HA_ORIGIN_MIGRATED},
        {HA_ORIGIN_UNKNOWN},
        {HA_ORIGIN_BOOTED, .event_before = TRUE},
        {HA_ORIGIN_BOOTED, .event_after = TRUE},
        {HA_ORIGIN_BOOTED, .stopped = TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Scene scene = scene_new();
        report_of(&scene, 3, "vm1", HA_ORIGIN_BOOTED, 500);
        hear_of_crash(&scene); /* node3's first report had no VMs, so this was a restart too */
        report_of(&scene, 3, NULL, HA_ORIGIN_UNKNOWN, 500);
        if (rows[i].event_before)
            hear_of_crash(&scene);
        fixture_vm(scene.world, "vm1")->wanted_running = !rows[i].stopped;
        look(&scene, FALSE);
        fixture_vm(scene.world, "vm1")->wanted_running = TRUE;
        look(&scene, FALSE);
        report_of(&scene, 2, "vm1", rows[i].origin, 500);
        if (rows[i].event_after)
            hear_of_crash(&scene);
        scene.now_ms += 16000;
        scene.core->my_term = 1;
        look(&scene, TRUE);
        look(&scene, TRUE);
        assert_int_equal(scene.spoken->len, rows[i].reported);
        if (rows[i].reported)
            assert_string_equal(said(&scene, HA_NOTE_VM_STATE, "vm1")->node, "node2");
        scene_free(&scene);
    }
}

static void a_vm_that_its_host_does_not_have_is_not_recovered(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    place_is(&scene, "vm1", "node2", TRUE);
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    report_of(&scene, 2, "vm1", HA_ORIGIN_BOOTED, 500);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->to, "node2");
    scene_free(&scene);
}

/* The start goes on until the guest is ready. */
static void a_recovery_on_the_rebooted_host_is_reported_at_the_boot(void **state)
{
    Scene scene = scene_new();
    report_of(&scene, 3, "vm1", HA_ORIGIN_BOOTED, 500);
    lose_node3(&scene, TRUE);
    members(&scene, 0xe);
    node_is(&scene, "node3", HA_NODE_ONLINE);
    fixture_place(scene.world, "vm1", "node3")->pending = HA_OP_START;
    report_of(&scene, 3, NULL, HA_ORIGIN_UNKNOWN, 700);
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    report_of(&scene, 3, "vm1", HA_ORIGIN_BOOTED, 700);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->to, "node3");
    scene_free(&scene);
}

/* Pacemaker has missed the end of vm3's migration, and still has it on node2. */
static void a_failover_includes_what_only_the_host_has_reported(void **state)
{
    Scene scene = scene_new();
    fixture_add(scene.world, "vm3", "node2", 512);
    place_is(&scene, "vm3", "node3", FALSE);
    look(&scene, FALSE);
    report_of(&scene, 3, "vm3", HA_ORIGIN_MIGRATED, 500);
    lose_node3(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL)->text, "vm1 vm2 vm3");
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm3"));
    scene_free(&scene);
}

/* node3 was cut off while vm3 was migrating to it, and the source no longer has the VM. */
static void a_failover_waits_for_a_vm_that_left_for_the_host(void **state)
{
    Scene scene = scene_new();
    fixture_add(scene.world, "vm3", "node2", 512);
    look(&scene, FALSE);
    HaReport *report = ha_report_new("node3", 3);
    HaReportVm *incoming = ha_report_vm_new("vm3");
    report->libvirt = HA_LIBVIRT_OK;
    incoming->state = HA_VM_INCOMING;
    g_ptr_array_add(report->vms, incoming);
    step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    lose_node3(&scene, TRUE);
    runs_on(&scene, "vm1", "node1");
    runs_on(&scene, "vm2", "node1");
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
    report_of(&scene, 2, "vm3", HA_ORIGIN_BOOTED, 500);
    assert_non_null(strstr(said(&scene, HA_NOTE_FAILOVER_DONE, NULL)->text, "3 VMs recovered"));
    scene_free(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restart_that_no_event_explains_is_reported_once),
        cmocka_unit_test(a_vm_that_its_host_does_not_have_is_not_recovered),
        cmocka_unit_test(a_recovery_on_the_rebooted_host_is_reported_at_the_boot),
        cmocka_unit_test(a_failover_includes_what_only_the_host_has_reported),
        cmocka_unit_test(a_failover_waits_for_a_vm_that_left_for_the_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
