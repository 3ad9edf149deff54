/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts that are lost, as a dialogue: what a core sees, and what its leader says of it. */
#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_all_off.h"
#include "tests/unit/support/failover_scene.h"

static void recover(Scene *scene, gboolean leads)
{
    scene->now_ms = 106000;
    runs_on(scene, "vm1", "node1");
    look(scene, leads);
    scene->now_ms = 107250;
    runs_on(scene, "vm2", "node2");
    look(scene, leads);
}

static void a_failover_is_told_step_by_step(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    const HaNote *begun = said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL);
    assert_non_null(begun);
    assert_string_equal(begun->text, "vm1 vm2");
    assert_int_equal(begun->value, 1500);
    assert_int_equal(begun->at_ms, 1101500);
    assert_int_equal(said(&scene, HA_NOTE_NODE_FENCED, NULL)->value, 4000);
    assert_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
    recover(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->value, 6000);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm2")->to, "node2");
    const HaNote *done = said(&scene, HA_NOTE_FAILOVER_DONE, NULL);
    assert_int_equal(done->value, 7250);
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_DONE);
    guint n = scene.spoken->len;
    look(&scene, TRUE);
    assert_int_equal(scene.spoken->len, n); /* once */
    scene_free(&scene);
}

static void durations_survive_a_clock_that_is_set(void **state)
{
    for (gint64 by_s = -900; by_s <= 900; by_s += 1800) {
        Scene scene = scene_new();
        lose_node3(&scene, TRUE);
        scene.clock_set_s = by_s;
        recover(&scene, TRUE);
        assert_int_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->value, 6000);
        assert_int_equal(said(&scene, HA_NOTE_FAILOVER_DONE, NULL)->value, 7250);
        assert_non_null(strstr(said(&scene, HA_NOTE_FAILOVER_DONE, NULL)->text, "fenced after 4.0 s"));
        scene_free(&scene);
    }
}

static void own_observations_survive_a_leader_with_another_clock(void **state)
{
    const gint64 heard_ms = 5000000;
    for (gint64 by_ms = -900000; by_ms <= 900000; by_ms += 1800000) {
        HaFailovers *failovers = ha_failovers_new();
        HaFailover *failover = ha_failovers_suspect(failovers, "node3", heard_ms, heard_ms + 2000);
        ha_failover_vm(failover, "vm1")->recovered_ms = heard_ms + 6000;
        HaNote *note = ha_note_new(HA_NOTE_FAILOVER_BEGUN);
        note->id = 1;
        note->node = g_strdup("node3");
        note->text = g_strdup("vm2");
        note->at_ms = heard_ms + by_ms + 8000;
        note->value = note->age_ms = 8000;
        ha_failovers_hear(failovers, note, heard_ms + 8000);
        assert_int_equal(failover->heard_ms, heard_ms);
        assert_int_equal(ha_failover_vm(failover, "vm1")->recovered_ms, heard_ms + 6000);
        ha_note_free(note);
        ha_failovers_free(failovers);
    }
}

/* Pacemaker's history lacks it, as after an election. */
static void a_vm_that_was_paused_is_lost_with_its_host(void **state)
{
    Scene scene = scene_new();
    fixture_add(scene.world, "vm3", NULL, 512);
    look(&scene, TRUE);
    HaReport *report = ha_report_new("node3", 3);
    HaReportVm *paused = ha_report_vm_new("vm3");
    paused->state = HA_VM_IO_ERROR;
    report->libvirt = HA_LIBVIRT_OK;
    g_ptr_array_add(report->vms, paused);
    step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    lose_node3(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL)->text, "vm1 vm2 vm3");
    scene_free(&scene);
}

/* It waited for others until its own host was back: there it runs again. */
static void a_host_that_boots_may_take_its_own(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    scene.now_ms = 106000;
    runs_on(&scene, "vm1", "node1");
    look(&scene, TRUE);
    scene.now_ms = 108000;
    node_is(&scene, "node3", HA_NODE_ONLINE);
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm2"));
    members(&scene, 0xe);
    runs_on(&scene, "vm2", "node3");
    look(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm2")->to, "node3");
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_DONE);
    scene_free(&scene);
}

static void a_new_leader_tells_what_it_saw_itself(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, FALSE);
    assert_int_equal(scene.spoken->len, 0);
    recover(&scene, FALSE);
    scene.now_ms = 115000;
    look(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_NODE_FENCED, NULL)->value, 4000);
    assert_int_equal(said(&scene, HA_NOTE_FAILOVER_DONE, NULL)->value, 7250);
    scene_free(&scene);
}

static void a_new_leader_goes_on_where_the_old_one_stopped(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, FALSE);
    HaNote *begun = ha_note_new(HA_NOTE_FAILOVER_BEGUN);
    begun->id = (1ull << 32) + 5;
    begun->node = g_strdup("node3");
    begun->at_ms = 1101400;
    begun->value = 1300;
    begun->text = g_strdup("vm1 vm2");
    step(&scene, (HaEvent){.kind = HA_EVENT_NOTE, .note = begun});
    scene.core->note_counter = 5;
    recover(&scene, FALSE);
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL));
    assert_int_equal(said(&scene, HA_NOTE_FAILOVER_DONE, NULL)->value, 7150); /* since 100.1, as the old one heard */
    assert_int_equal(ha_failovers_list(ha_core_failovers(scene.core))->len, 1);
    scene_free(&scene);
}

static void who_finds_no_place_is_named_with_why(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    scene.now_ms = 106000;
    runs_on(&scene, "vm1", "node1");
    look(&scene, TRUE);
    scene.now_ms = 115000;
    reports(&scene);
    look(&scene, TRUE);
    const HaNote *down = said(&scene, HA_NOTE_VM_UNPLACED, "vm2");
    assert_non_null(down);
    assert_non_null(strstr(down->text, "no host can run the VM"));
    assert_int_equal(said(&scene, HA_NOTE_FAILOVER_PARTIAL, NULL)->value, 6000);
    scene.now_ms = 200000;
    reports(&scene);
    runs_on(&scene, "vm2", "node2");
    look(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm2")->at_ms, 1200000);
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_DONE); /* nobody is missing any more */
    assert_int_equal(newest(&scene)->ended_ms, 1200000);
    scene_free(&scene);
}

/* Half a migration from the lost host: its copy on node1 is stopped, and only then started anew. */
static void what_is_being_stopped_does_not_run_again(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    scene.now_ms = 105000;
    place_is(&scene, "vm1", "node1", TRUE);
    fixture_place(scene.world, "vm1", "node1")->pending = HA_OP_STOP;
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    place_is(&scene, "vm1", "node1", FALSE);
    fixture_place(scene.world, "vm1", "node1")->pending = HA_OP_START;
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    scene.now_ms = 109000;
    runs_on(&scene, "vm1", "node1");
    fixture_place(scene.world, "vm1", "node1")->pending = HA_OP_NONE;
    look(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->value, 9000);
    scene_free(&scene);
}

/* Its disk was out of reach: Pacemaker has it failed on node1, and starts it on node2. */
static void what_failed_to_start_does_not_run_again(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    scene.now_ms = 105000;
    place_is(&scene, "vm1", "node1", TRUE);
    fixture_place(scene.world, "vm1", "node1")->start_refusal = g_strdup("no connection to its disk");
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    place_is(&scene, "vm1", "node1", FALSE);
    scene.now_ms = 109000;
    runs_on(&scene, "vm1", "node2");
    look(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->to, "node2");
    scene_free(&scene);
}

/* Its target was lost just after it had landed there: Pacemaker's history of it ends with migrate_from. */
static void who_had_just_landed_there_is_of_the_account(void **state)
{
    Scene scene = scene_new();
    fixture_vm(scene.world, "vm1")->pin = g_strdup("node3");
    place_is(&scene, "vm1", "node3", FALSE);
    fixture_place(scene.world, "vm1", "node3")->pending = HA_OP_MIGRATE_FROM;
    HaReport *report = ha_report_new("node3", 3);
    HaReportVm *arrived = ha_report_vm_new("vm1");
    arrived->state = HA_VM_RUNNING;
    g_ptr_array_add(report->vms, arrived);
    step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    look(&scene, FALSE);
    lose_node3(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL)->text, "vm1 vm2");
    scene_free(&scene);
}

static void a_vm_that_was_starting_there_is_included(void **state)
{
    Scene scene = scene_new();
    place_is(&scene, "vm1", "node3", FALSE);
    fixture_place(scene.world, "vm1", "node3")->pending = HA_OP_START;
    step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = ha_report_new("node3", 3)});
    look(&scene, FALSE);
    lose_node3(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL)->text, "vm1 vm2");
    scene_free(&scene);
}

static gboolean writes(Scene *scene)
{
    look(scene, TRUE);
    return scene->core->write_id != 0;
}

/* Each change of the configuration holds up the starts that Pacemaker has not begun yet. */
static void nothing_is_written_into_a_recovery(void **state)
{
    Scene scene = scene_new();
    fixture_add(scene.world, "vm3", "node1", 512);
    fixture_vm(scene.world, "vm3")->pin = g_strdup("node3"); /* on its way there when the host is lost */
    fixture_place(scene.world, "vm3", "node1")->pending = HA_OP_MIGRATE_TO;
    look(&scene, FALSE);
    lose_node3(&scene, TRUE);
    scene.now_ms += 200;
    fixture_place(scene.world, "vm3", "node1")->pending = HA_OP_NONE;
    assert_false(writes(&scene));
    recover(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
    assert_true(writes(&scene));
    scene_free(&scene);
}

/* A host that was lost twice: the first record's VMs are not told of for ever. */
static void only_the_newest_record_is_completed(void **state)
{
    Scene scene = scene_new();
    for (guint round = 0; round < 2; round++) {
        reports(&scene);
        place_is(&scene, "vm1", "node3", TRUE);
        look(&scene, TRUE);
        lose_node3(&scene, TRUE);
        scene.now_ms += 10000;
        look(&scene, TRUE);
        scene.now_ms += 10000;
        look(&scene, TRUE);
        assert_int_equal(newest(&scene)->state, HA_FAILOVER_PARTIAL);
        node_is(&scene, "node3", HA_NODE_ONLINE);
        members(&scene, 0xe);
        look(&scene, TRUE);
    }
    runs_on(&scene, "vm1", "node1");
    look(&scene, TRUE);
    guint n = scene.spoken->len;
    look(&scene, TRUE);
    assert_int_equal(scene.spoken->len, n);
    scene_free(&scene);
}

static void a_start_that_is_pending_is_waited_for(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    fixture_place(scene.world, "vm1", "node1")->pending = HA_OP_START;
    for (scene.now_ms = 105000; scene.now_ms < 160000; scene.now_ms += 5000)
        look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_UNPLACED, NULL));
    scene_free(&scene);
}

static void an_agent_that_stops_is_no_loss(void **state)
{
    Scene scene = scene_new();
    scene.now_ms = 101500;
    members(&scene, 0x6);
    for (; scene.now_ms < 300000; scene.now_ms += 10000)
        look(&scene, TRUE);
    members(&scene, 0xe);
    assert_int_equal(scene.spoken->len, 0);
    assert_null(newest(&scene));
    scene_free(&scene);
}

static void a_shutdown_in_order_is_no_loss(void **state)
{
    Scene scene = scene_new();
    scene.now_ms = 101500;
    members(&scene, 0x6);
    place_is(&scene, "vm1", "node1", TRUE);
    place_is(&scene, "vm1", "node3", FALSE);
    place_is(&scene, "vm2", "node3", FALSE); /* stopped, with no place elsewhere */
    look(&scene, TRUE);
    node_is(&scene, "node3", HA_NODE_OFFLINE);
    look(&scene, TRUE);
    assert_int_equal(scene.spoken->len, 0);
    scene_free(&scene);
}

static void the_fencing_may_be_over_before_it_is_seen(void **state)
{
    Scene scene = scene_new();
    scene.now_ms = 101500;
    members(&scene, 0x6);
    scene.now_ms = 104000;
    fenced(&scene);
    look(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_NODE_FENCED, NULL));
    assert_string_equal(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL)->text, "vm1 vm2");
    scene_free(&scene);
}

static void a_host_that_comes_back_unfenced_ends_it(void **state)
{
    Scene scene = scene_new();
    scene.now_ms = 101500;
    members(&scene, 0x6);
    node_is(&scene, "node3", HA_NODE_UNCLEAN);
    look(&scene, TRUE);
    scene.now_ms = 120000;
    members(&scene, 0xe);
    node_is(&scene, "node3", HA_NODE_ONLINE);
    look(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_FAILOVER_VOID, NULL));
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_VOID);
    scene_free(&scene);
}

/* The switch was away: after it Pacemaker has node3 offline for an instant, and its VMs ran on all the time. */
static void a_cut_that_heals_is_no_fencing(void **state)
{
    for (guint unclean = 0; unclean < 2; unclean++) {
        Scene scene = scene_new();
        scene.now_ms = 101500;
        members(&scene, 0x6);
        if (unclean) {
            node_is(&scene, "node3", HA_NODE_UNCLEAN);
            look(&scene, TRUE);
        }
        scene.now_ms = 115000;
        members(&scene, 0xe);
        fenced(&scene);
        look(&scene, TRUE);
        scene.now_ms = 115300;
        node_is(&scene, "node3", HA_NODE_ONLINE);
        place_is(&scene, "vm1", "node3", TRUE);
        place_is(&scene, "vm2", "node3", TRUE);
        look(&scene, TRUE);
        assert_null(said(&scene, HA_NOTE_NODE_FENCED, NULL));
        assert_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
        assert_int_equal(said(&scene, HA_NOTE_FAILOVER_VOID, NULL) != NULL, unclean);
        assert_int_equal(scene.spoken->len, unclean ? 2 : 0);
        scene_free(&scene);
    }
}

/* It was fenced while its corosync lived on: the group learns of its end two seconds later. */
static void the_fencing_has_pacemakers_time(void **state)
{
    Scene scene = scene_new();
    node_is(&scene, "node3", HA_NODE_UNCLEAN);
    look(&scene, TRUE);
    scene.now_ms = 110000;
    look(&scene, TRUE);
    scene.now_ms = 112000;
    fenced(&scene);
    look(&scene, TRUE);
    scene.now_ms = 114000;
    members(&scene, 0x6);
    look(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_NODE_FENCED, NULL)->at_ms, 1112000);
    scene_free(&scene);
}

static void an_admins_stop_is_not_missed(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    fixture_vm(scene.world, "vm2")->wanted_running = FALSE;
    scene.now_ms = 106000;
    runs_on(&scene, "vm1", "node1");
    look(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
    const HaFailover *failover = newest(&scene);
    assert_string_equal(ha_failover_vm_word(failover, failover->vms->pdata[1]), "unwanted");
    scene_free(&scene);
}

/* A program that has only the notes folds the same record. */
static void notes_alone_make_the_same_record(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    recover(&scene, TRUE);
    g_autoptr(HaFailovers) folded = ha_failovers_new();
    for (guint i = 0; i < scene.spoken->len; i++)
        ha_failovers_learn(folded, scene.spoken->pdata[i]);
    const HaFailover *kept = newest(&scene), *copy = ha_failovers_list(folded)->pdata[0];
    assert_int_equal(copy->id, kept->id);
    assert_int_equal(copy->heard_ms, kept->heard_ms);
    assert_int_equal(copy->declared_ms, kept->declared_ms);
    assert_int_equal(copy->fenced_ms, kept->fenced_ms);
    assert_int_equal(copy->ended_ms, kept->ended_ms);
    assert_int_equal(copy->state, kept->state);
    assert_int_equal(copy->vms->len, 2);
    for (guint i = 0; i < 2; i++) {
        const HaFailoverVm *a = copy->vms->pdata[i], *b = kept->vms->pdata[i];
        assert_string_equal(a->to, b->to);
        assert_int_equal(a->recovered_ms, b->recovered_ms);
    }
    scene_free(&scene);
}

static void records_are_bounded_and_nonsense_is_passed_over(void **state)
{
    g_autoptr(HaFailovers) failovers = ha_failovers_new();
    HaNote note = {.kind = HA_NOTE_VM_RECOVERED, .id = 1, .node = (char *)"node1", .vm = (char *)"vm1"};
    ha_failovers_learn(failovers, &note); /* a beginning nobody heard */
    assert_int_equal(ha_failovers_list(failovers)->len, 0);
    for (guint i = 0; i < 3 * HA_FAILOVERS_KEPT; i++) {
        HaNote begun = {
            .kind = HA_NOTE_FAILOVER_BEGUN, .id = 10 + i, .node = (char *)"node1", .at_ms = 5, .value = G_MAXUINT64};
        ha_failovers_learn(failovers, &begun);
    }
    assert_int_equal(ha_failovers_list(failovers)->len, HA_FAILOVERS_KEPT);
}

/* Pacemaker has the VM active from a failed start until the stop after it has ended. */
static void a_failed_start_on_the_host_that_is_back_is_no_recovery(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, TRUE);
    members(&scene, 0xe);
    node_is(&scene, "node3", HA_NODE_ONLINE);
    HaConfigPlace *place = fixture_place(scene.world, "vm1", "node3");
    place->active = TRUE;
    place->start_refusal = g_strdup("timed out");
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    g_clear_pointer(&place->start_refusal, g_free);
    place->pending = HA_OP_STOP;
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    place->pending = HA_OP_NONE;
    look(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm1")->to, "node3");
    scene_free(&scene);
}

static void node3_reports_boot(Scene *scene, gint64 booted_s)
{
    HaReport *report = ha_report_new("node3", 3);
    report->libvirt = HA_LIBVIRT_OK;
    g_ptr_array_add(report->facts, ha_fact_new(HA_BOOTED, "", NULL, booted_s));
    step(scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

/* Pacemaker has it online before its hactld has reported, and its clock may be behind after the boot. */
static void a_host_that_has_rebooted_did_not_just_return(void **state)
{
    for (guint rebooted = 0; rebooted <= 1; rebooted++) {
        Scene scene = scene_new();
        node3_reports_boot(&scene, 500);
        scene.now_ms = 101500;
        members(&scene, 0x6);
        node_is(&scene, "node3", HA_NODE_UNCLEAN);
        look(&scene, TRUE);
        scene.now_ms = 120000;
        node_is(&scene, "node3", HA_NODE_ONLINE);
        look(&scene, TRUE);
        assert_null(said(&scene, HA_NOTE_FAILOVER_VOID, NULL));
        members(&scene, 0xe);
        node3_reports_boot(&scene, rebooted ? 700 : 501);
        assert_int_equal(said(&scene, HA_NOTE_FAILOVER_VOID, NULL) == NULL, rebooted);
        assert_null(said(&scene, HA_NOTE_VM_RECOVERED, NULL)); /* by Pacemaker's old history of node3 */
        runs_on(&scene, "vm1", "node1");
        runs_on(&scene, "vm2", "node2");
        look(&scene, TRUE);
        assert_int_equal(newest(&scene)->state, rebooted ? HA_FAILOVER_DONE : HA_FAILOVER_VOID);
        assert_null(said(&scene, HA_NOTE_NODE_FENCED, NULL));
        scene_free(&scene);
    }
}

/* A core that has hung may see a recovery in an outdated CIB. */
static void a_recovery_is_judged_anew_until_it_is_reported(void **state)
{
    Scene scene = scene_new();
    lose_node3(&scene, FALSE);
    recover(&scene, FALSE);
    place_is(&scene, "vm1", "node1", FALSE);
    reports(&scene);
    runs_on(&scene, "vm2", "node2");
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm1"));
    assert_non_null(said(&scene, HA_NOTE_VM_RECOVERED, "vm2"));
    assert_null(said(&scene, HA_NOTE_FAILOVER_DONE, NULL));
    scene_free(&scene);
}

static void a_host_that_is_lost_again_has_a_second_failover(void **state)
{
    Scene scene = scene_new();
    node3_reports_boot(&scene, 500);
    lose_node3(&scene, TRUE);
    node_is(&scene, "node3", HA_NODE_ONLINE);
    members(&scene, 0xe);
    node3_reports_boot(&scene, 700);
    runs_on(&scene, "vm1", "node1");
    look(&scene, TRUE);
    members(&scene, 0x6);
    node_is(&scene, "node3", HA_NODE_UNCLEAN);
    look(&scene, TRUE);
    assert_non_null(strstr(said(&scene, HA_NOTE_VM_UNPLACED, "vm2")->text, "node3 was lost again"));
    const GPtrArray *records = ha_failovers_list(ha_core_failovers(scene.core));
    assert_int_equal(records->len, 2);
    assert_int_equal(((const HaFailover *)records->pdata[0])->state, HA_FAILOVER_PARTIAL);
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_LOST);
    assert_int_equal(newest(&scene)->vms->len, 1);
    node_is(&scene, "node3", HA_NODE_OFFLINE);
    runs_on(&scene, "vm2", "node2");
    look(&scene, TRUE);
    assert_string_equal(said(&scene, HA_NOTE_VM_RECOVERED, "vm2")->to, "node2");
    assert_int_equal(newest(&scene)->state, HA_FAILOVER_DONE);
    scene_free(&scene);
}

static void a_fenced_host_may_be_back_before_its_fencing_is_seen(void **state)
{
    Scene scene = scene_new();
    node3_reports_boot(&scene, 500);
    members(&scene, 0x6);
    scene.now_ms += 3000;
    members(&scene, 0xe);
    node3_reports_boot(&scene, 700);
    look(&scene, TRUE);
    fenced(&scene);
    fixture_node(scene.world, "node3")->down = TRUE;
    look(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_NODE_FENCED, NULL));
    scene_free(&scene);
}

/* The CIB never shows node3 as offline. It was last heard 10 s before node2's report. */
static void the_fencers_log_tells_whether_a_rebooted_host_was_fenced(void **state)
{
    static const struct {
        const char *target;
        gint64 age_s;
        gboolean ok, rebooted, fenced;
    } cases[] = {
        {"node3", 8, TRUE, TRUE, TRUE},
        {"node3", 8, FALSE, TRUE, FALSE},
        {"node3", 8, TRUE, FALSE, FALSE},
        {"node3", 60, TRUE, TRUE, FALSE},
        {"node30", 8, TRUE, TRUE, FALSE},
    };

    for (guint n = 0; n < 2 * G_N_ELEMENTS(cases); n++) {
        guint i = n / 2, late = n % 2; /* late: the log is reported after the end of the failover */
        Scene scene = scene_new();
        node3_reports_boot(&scene, 500);
        members(&scene, 0x6);
        node_is(&scene, "node3", HA_NODE_UNCLEAN);
        look(&scene, TRUE);
        scene.now_ms += 10000;
        members(&scene, 0xe);
        runs_on(&scene, "vm1", "node1");
        runs_on(&scene, "vm2", "node2");
        HaReport *report = ha_report_new("node2", 2);
        report->time_s = 5000;
        g_ptr_array_add(report->facts, ha_fence_used_fact(cases[i].target, "bmc", cases[i].ok, 5000 - cases[i].age_s));
        if (!late)
            step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        node3_reports_boot(&scene, cases[i].rebooted ? 700 : 500);
        node_is(&scene, "node3", HA_NODE_ONLINE);
        look(&scene, TRUE);
        guint n_spoken = scene.spoken->len;
        if (late)
            step(&scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
        look(&scene, TRUE);
        assert_int_equal(said(&scene, HA_NOTE_NODE_FENCED, NULL) != NULL, cases[i].fenced);
        assert_int_equal(scene.spoken->len - n_spoken, late && cases[i].fenced);
        assert_int_equal(newest(&scene)->state, cases[i].rebooted ? HA_FAILOVER_DONE : HA_FAILOVER_VOID);
        scene_free(&scene);
    }
}

static void the_loss_does_not_count_from_the_end_of_hactld(void **state)
{
    Scene scene = scene_new();
    members(&scene, 0x6);
    for (guint s = 0; s < 30; s++) {
        scene.now_ms += 1000;
        reports(&scene);
    }
    take_term(&scene);
    step(&scene, (HaEvent){.kind = HA_EVENT_MEMBERS,
                     .members = g_ptr_array_ref(scene.core->view->members),
                     .quorate = TRUE,
                     .left_id = 3});
    lose_node3(&scene, TRUE);
    assert_int_equal(said(&scene, HA_NOTE_NODE_FENCED, NULL)->value, 4000);
    scene_free(&scene);
}

/* The failover of an empty host ends with its fencing, and the leader's events can overtake that change of the CIB. */
static void a_lagging_cib_opens_no_second_failover(void **state)
{
    static const HaNoteKind kinds[] = {HA_NOTE_FAILOVER_BEGUN, HA_NOTE_NODE_FENCED, HA_NOTE_FAILOVER_DONE};
    Scene scene = scene_new();
    scene.now_ms = 101500;
    members(&scene, 0x6);
    node_is(&scene, "node3", HA_NODE_UNCLEAN);
    look(&scene, FALSE);
    for (guint i = 0; i < G_N_ELEMENTS(kinds); i++) {
        HaNote *note = ha_note_new(kinds[i]);
        note->id = (1ull << 32) + ++scene.core->note_counter;
        note->node = g_strdup("node3");
        note->at_ms = 1101500;
        step(&scene, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
        look(&scene, FALSE);
    }
    fenced(&scene);
    look(&scene, TRUE);
    assert_null(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL));
    assert_int_equal(ha_failovers_list(ha_core_failovers(scene.core))->len, 1);

    node_is(&scene, "node3", HA_NODE_UNCLEAN); /* lost again, before its hactld has started */
    look(&scene, TRUE);
    assert_non_null(said(&scene, HA_NOTE_FAILOVER_BEGUN, NULL));
    scene_free(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lagging_cib_opens_no_second_failover),
        cmocka_unit_test(a_fenced_host_may_be_back_before_its_fencing_is_seen),
        cmocka_unit_test(the_fencers_log_tells_whether_a_rebooted_host_was_fenced),
        cmocka_unit_test(the_loss_does_not_count_from_the_end_of_hactld),
        cmocka_unit_test(a_failover_is_told_step_by_step),
        cmocka_unit_test(a_host_that_boots_may_take_its_own),
        cmocka_unit_test(a_new_leader_tells_what_it_saw_itself),
        cmocka_unit_test(a_new_leader_goes_on_where_the_old_one_stopped),
        cmocka_unit_test(who_finds_no_place_is_named_with_why),
        cmocka_unit_test(what_is_being_stopped_does_not_run_again),
        cmocka_unit_test(what_failed_to_start_does_not_run_again),
        cmocka_unit_test(who_had_just_landed_there_is_of_the_account),
        cmocka_unit_test(a_vm_that_was_starting_there_is_included),
        cmocka_unit_test(nothing_is_written_into_a_recovery),
        cmocka_unit_test(only_the_newest_record_is_completed),
        cmocka_unit_test(a_start_that_is_pending_is_waited_for),
        cmocka_unit_test(an_agent_that_stops_is_no_loss),
        cmocka_unit_test(a_shutdown_in_order_is_no_loss),
        cmocka_unit_test(the_fencing_may_be_over_before_it_is_seen),
        cmocka_unit_test(a_host_that_comes_back_unfenced_ends_it),
        cmocka_unit_test(a_cut_that_heals_is_no_fencing),
        cmocka_unit_test(the_fencing_has_pacemakers_time),
        cmocka_unit_test(an_admins_stop_is_not_missed),
        cmocka_unit_test(durations_survive_a_clock_that_is_set),
        cmocka_unit_test(a_vm_that_was_paused_is_lost_with_its_host),
        cmocka_unit_test(notes_alone_make_the_same_record),
        cmocka_unit_test(records_are_bounded_and_nonsense_is_passed_over),
        cmocka_unit_test(a_failed_start_on_the_host_that_is_back_is_no_recovery),
        cmocka_unit_test(a_host_that_has_rebooted_did_not_just_return),
        cmocka_unit_test(a_recovery_is_judged_anew_until_it_is_reported),
        cmocka_unit_test(own_observations_survive_a_leader_with_another_clock),
        cmocka_unit_test(a_host_that_is_lost_again_has_a_second_failover),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
