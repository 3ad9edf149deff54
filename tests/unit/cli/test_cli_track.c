/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Views in, states out: each test is a short film of a cluster. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/cli_tracks.h"

static void a_drain_ends_when_the_node_is_in_standby(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(cli_track_count(job, CLI_MOVE_WAITING), 2);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 256);
    cli_fixture_moving(f, f->view.vms[5], "node3", "node2", 0);
    f->view.vms[5]->move = HA_MOVE_PINNED;
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_WAITING);
    assert_int_equal(move_of(job, "vm5")->progress_permille, 500);
    assert_true(told(job, "vm5 is migrating from node3 to node1 (live)"));
    land(f->view.vms[4], "node1");
    cli_fixture_moving(f, f->view.vms[5], "node3", "node2", 0);
    cli_track_update(job, &f->view, 3600);
    assert_int_equal(move_of(job, "vm5")->duration_ms, 2900); /* it was 1.3 s old when it was first seen */
    assert_true(told(job, "vm5 migrated to node1 in 2.9 s (1 of 2)"));
    land(f->view.vms[5], "node2");
    f->view.nodes[2]->drain = HA_DRAIN_SETTLING;
    cli_track_update(job, &f->view, 5000);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    f->view.nodes[2]->drain = HA_DRAIN_DONE;
    f->view.nodes[2]->standby = TRUE;
    cli_track_update(job, &f->view, 5500);
    assert_int_equal(job->state, CLI_TRACK_DONE);
    assert_int_equal(job->ended_ms, 5500);
    assert_true(job->standby);
}

static guint times_told(const CliTrack *job, const char *text)
{
    guint n = 0;
    for (guint i = 0; i < job->news->len; i++)
        n += strstr(((CliNews *)job->news->pdata[i])->text, text) != NULL;
    return n;
}

/* Pacemaker's last steps of a move show it as under way once more. */
static void a_landing_is_told_once(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__ViewVm *vm = f->view.vms[4];
    cli_fixture_moving(f, vm, "node3", "node1", 0);
    cli_track_update(job, &f->view, 2000);
    land(vm, "node1");
    cli_track_update(job, &f->view, 3000);
    cli_fixture_moving(f, vm, "node1", "node1", 0);
    cli_track_update(job, &f->view, 3100);
    land(vm, "node1");
    cli_track_update(job, &f->view, 3200);
    assert_int_equal(times_told(job, "vm5 is migrating"), 1);
    assert_int_equal(times_told(job, "vm5 migrated"), 1);
}

/* Another drain sent it here, and it has to leave again. */
static void who_arrives_does_not_leave_yet(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_fixture_moving(f, f->view.vms[4], "node2", "node3", 0);
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(times_told(job, "vm5 is migrating"), 0);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 0);
    cli_track_update(job, &f->view, 3000);
    assert_int_equal(times_told(job, "vm5 is migrating from node3 to node1"), 1);
}

static void the_leaders_time_outranks_the_watchers(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__Note *old = cli_fixture_note(f, 7, HA_NOTE_MOVE_LANDED);
    old->vm = (char *)"vm6";
    old->value = 99;
    cli_track_update(job, &f->view, 1500);
    Hactl__Note *note = cli_fixture_note(f, 8, HA_NOTE_MOVE_LANDED);
    note->vm = (char *)"vm5";
    note->value = 1234;
    land(f->view.vms[4], "node1");
    cli_track_update(job, &f->view, 4000);
    assert_int_equal(move_of(job, "vm5")->duration_ms, 1234);
    assert_int_equal(move_of(job, "vm6")->duration_ms, -1); /* an old event is none of ours */
}

static void a_failed_move_is_told_and_tried_again(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__ViewVm *vm = f->view.vms[4];
    cli_fixture_moving(f, vm, "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    land(vm, "node3");
    vm->move = HA_MOVE_BLOCKED;
    vm->attempts = 1;
    vm->last_error = (char *)"Connection refused";
    cli_track_update(job, &f->view, 3000);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_RETRYING);
    assert_true(told(job, "Connection refused"));
    queue(vm);
    vm->block = HA_BLOCK_UNKNOWN; /* Pacemaker cleans up */
    cli_track_update(job, &f->view, 3200);
    vm->block = HA_BLOCK_NONE;
    vm->retry_in_ms = 9000;
    cli_track_update(job, &f->view, 3500);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_RETRYING);
    assert_int_equal(times_told(job, "vm5: migration to node1 failed"), 1);
    assert_false(told(job, "cannot be migrated"));
    cli_fixture_moving(f, vm, "node3", "node2", 100);
    cli_track_update(job, &f->view, 13000);
    land(vm, "node2");
    cli_track_update(job, &f->view, 14000);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_LANDED);
    assert_string_equal(move_of(job, "vm5")->to, "node2");
    assert_null(move_of(job, "vm5")->detail);
    assert_int_equal(move_of(job, "vm5")->failures, 1);
}

/* A colleague types undrain: nothing has failed. */
static void a_cancelled_drain_is_no_failure(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__ViewVm *vm = f->view.vms[4];
    cli_fixture_moving(f, vm, "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    Hactl__Note *undrain = cli_fixture_note(f, 8, HA_NOTE_DRAIN_CANCELLED);
    undrain->node = (char *)"node3";
    undrain->text = (char *)"root@node1";
    f->view.nodes[2]->drain = HA_DRAIN_NONE;
    land(vm, "node3");
    vm->move = HA_MOVE_BLOCKED; /* the reason comes later */
    vm->move_to = (char *)"node1";
    cli_track_update(job, &f->view, 2500);
    vm->failure = (char *)"cancelled: hactl ended the migration";
    cli_track_update(job, &f->view, 3000);
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_CANCELLED);
    note->vm = (char *)"vm5";
    note->to = (char *)"node1";
    land(vm, "node3");
    vm->failure = NULL;
    cli_track_update(job, &f->view, 3500);
    cli_track_update(job, &f->view, 7000);
    assert_int_equal(job->state, CLI_TRACK_CANCELLED);
    assert_string_equal(job->cancelled_by, "root@node1");
    assert_false(told(job, "failed"));
    assert_int_equal(
        times_told(job, "vm5: migration to node1 was canceled (the VM is still running on the source host)"), 1);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_STAYS);
    assert_null(move_of(job, "vm5")->remedy);
}

/* hactl ends moves to recover a lost host's VMs, and begins them again afterwards. */
static void a_move_that_gives_way_says_to_whom(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__ViewVm *vm = f->view.vms[4];
    cli_fixture_moving(f, vm, "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    land(vm, "node3");
    vm->move = HA_MOVE_BLOCKED;
    cli_track_update(job, &f->view, 2500);
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_CANCELLED);
    note->vm = (char *)"vm5";
    note->to = (char *)"node1";
    note->text = (char *)"the VMs of node2 are being recovered first";
    queue(vm);
    cli_track_update(job, &f->view, 3000);
    assert_true(told(
        job, "was canceled (the VM is still running on the source host): the VMs of node2 are being recovered first"));
    assert_false(told(job, "failed"));
    cli_fixture_moving(f, vm, "node3", "node1", 100);
    cli_track_update(job, &f->view, 9000);
    assert_int_equal(times_told(job, "vm5 is migrating"), 2);
    land(vm, "node3");
    vm->move = HA_MOVE_BLOCKED;
    vm->last_error = (char *)"Connection refused";
    vm->attempts = 1;
    cli_track_update(job, &f->view, 9500);
    assert_true(told(job, "Connection refused")); /* this one did fail */
}

static void a_busy_vm_is_reported_in_plain_words(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_CANCELLED);
    note->vm = (char *)"vm5";
    note->to = (char *)"node1";
    note->text = (char *)"it moves later: a backup job is running (the VM is still running on the source host)";
    land(f->view.vms[4], "node3");
    cli_track_update(job, &f->view, 3000);
    assert_true(told(job, "was canceled: a backup job is running (the VM is still running on the source host)"));
    assert_null(strstr(move_of(job, "vm5")->detail, "it moves later"));
}

static void a_migration_that_gives_way_says_so(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    cli_fixture_move(f, "vm5", "node3", "node1");
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_MIGRATE, "vm5", "node1", &f->plan, 1000);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    land(f->view.vms[4], "node3");
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_CANCELLED);
    note->vm = (char *)"vm5";
    note->text = (char *)"the VMs of node2 are being recovered first";
    cli_track_update(job, &f->view, 3000);
    cli_track_update(job, &f->view, 7000);
    assert_int_equal(job->state, CLI_TRACK_FAILED);
    assert_string_equal(
        move_of(job, "vm5")->detail, "the migration was canceled: the VMs of node2 are being recovered first");
}

/* A VM with a snapshot: while Pacemaker still ends the failed move, nobody says that its state is unknown. */
static void the_remedy_is_that_of_the_reason(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    Hactl__ViewVm *vm = f->view.vms[4];
    cli_fixture_moving(f, vm, "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    land(vm, "node3");
    vm->block = HA_BLOCK_UNKNOWN;
    cli_track_update(job, &f->view, 3000);
    vm->attempts = 1;
    vm->last_error = (char *)"cannot migrate domain with 1 snapshots";
    cli_track_update(job, &f->view, 4000);
    vm->block = HA_BLOCK_FAILED;
    f->view.nodes[2]->drain = HA_DRAIN_PARTIAL;
    cli_track_update(job, &f->view, 5000);
    cli_track_update(job, &f->view, 5000 + CLI_TRACK_SETTLE_MS);
    assert_int_equal(job->state, CLI_TRACK_PARTIAL);
    assert_non_null(strstr(move_of(job, "vm5")->detail, "1 snapshots"));
    assert_null(strstr(move_of(job, "vm5")->remedy, "start hactld"));
    assert_non_null(strstr(move_of(job, "vm5")->remedy, "fix the reported cause"));
}

static void partial_must_hold_before_it_is_believed(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    land(f->view.vms[4], "node1");
    f->view.vms[5]->block = HA_BLOCK_NO_TARGET;
    f->view.nodes[2]->drain = HA_DRAIN_PARTIAL;
    cli_track_update(job, &f->view, 2000);
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    cli_track_update(job, &f->view, 4000);
    f->view.nodes[2]->drain = HA_DRAIN_PARTIAL;
    cli_track_update(job, &f->view, 5500);
    assert_int_equal(job->state, CLI_TRACK_RUNNING); /* the first sight counts no more */
    cli_track_update(job, &f->view, 5500 + CLI_TRACK_SETTLE_MS);
    assert_int_equal(job->state, CLI_TRACK_PARTIAL);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_STAYS);
    assert_non_null(move_of(job, "vm6")->remedy);
    assert_true(told(job, "vm6 cannot be migrated"));
}

static void a_fresh_plan_explains_what_stays(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    f->view.vms[5]->block = HA_BLOCK_NO_TARGET;
    cli_track_update(job, &f->view, 2000);
    g_autoptr(CliFixture) fresh = cli_fixture_new();
    Hactl__PlanMove *blocked = cli_fixture_move(fresh, "vm6", "node3", NULL);
    blocked->detail = (char *)"node2 lacks 80 MiB";
    blocked->remedy = (char *)"free 80 MiB on node2";
    cli_track_explain(job, &fresh->plan);
    assert_string_equal(move_of(job, "vm6")->detail, "node2 lacks 80 MiB");
    assert_string_equal(move_of(job, "vm6")->remedy, "free 80 MiB on node2");
    assert_null(move_of(job, "vm5")->detail);
}

static void an_undrain_elsewhere_cancels(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_track_update(job, &f->view, 2000);
    f->view.nodes[2]->drain = HA_DRAIN_NONE;
    cli_track_update(job, &f->view, 3000);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    cli_track_update(job, &f->view, 3000 + CLI_TRACK_SETTLE_MS);
    assert_int_equal(job->state, CLI_TRACK_CANCELLED);
}

static void views_that_can_not_be_believed_end_nothing(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_track_update(job, &f->view, 2000);
    g_autoptr(CliFixture) blind = cli_fixture_new();
    blind->view.pacemaker = FALSE;
    for (gint64 t = 3000; t < 100000; t += 1000)
        cli_track_update(job, &blind->view, t);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    assert_false(job->sound);
    assert_int_equal(cli_track_count(job, CLI_MOVE_WAITING), 2);
    assert_true(told(job, "waiting"));
    f->view.nodes[2]->drain = HA_DRAIN_NONE; /* seen once after the gap: not yet believed */
    cli_track_update(job, &f->view, 100000);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
}

static void a_request_that_has_no_effect_fails(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    f->view.nodes[2]->drain = HA_DRAIN_NONE;
    for (gint64 t = 1000; t <= 1000 + CLI_TRACK_BEGIN_MS; t += 1000)
        cli_track_update(job, &f->view, t);
    assert_int_equal(job->state, CLI_TRACK_FAILED);
}

static void a_vm_that_runs_nowhere_is_told(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_track_update(job, &f->view, 2000);
    f->view.vms[4]->state = HA_VM_ABSENT;
    f->view.vms[4]->node = NULL;
    f->view.vms[5]->state = HA_VM_ABSENT;
    f->view.vms[5]->node = NULL;
    f->view.vms[5]->wanted_running = FALSE;
    cli_track_update(job, &f->view, 2500);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_DOWN);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_GONE);
    f->view.vms[4]->state = HA_VM_UNKNOWN; /* nobody knows: what was known stands */
    cli_track_update(job, &f->view, 3000);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_DOWN);
}

static void a_vm_that_the_drain_shuts_down_is_told(void **state)
{
    static char *stops[] = {(char *)"vm6"};
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    f->plan.stops = stops;
    f->plan.n_stops = 1;
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, &f->plan, 1000);
    f->view.vms[5]->parked = (char *)"node3";
    f->view.vms[5]->wanted_running = FALSE;
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_WAITING);
    f->view.vms[5]->state = HA_VM_ABSENT;
    f->view.vms[5]->node = NULL;
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_PARKED);
    assert_true(told(job, "vm6 was shut down; 'hactl undrain node3' starts it again"));
}

/* The CIB drops the request to shut down a moment before it has the pin. */
static void a_planned_restart_is_neither_a_shutdown_nor_a_failure(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    Hactl__ViewVm *vm = f->view.vms[4];
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    cli_fixture_move(f, "vm5", "node3", "node1")->mode = HA_MOVE_RESTART;
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, &f->plan, 1000);
    cli_track_update(job, &f->view, 1500);
    vm->state = HA_VM_ABSENT;
    vm->parked = (char *)"node3";
    vm->move_to = (char *)"node1";
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_WAITING);
    vm->parked = vm->move_to = NULL;
    cli_track_update(job, &f->view, 2500);
    assert_true(told(job, "vm5 is being restarted"));
    vm->node = f->view.vms[5]->node = NULL;
    f->view.vms[5]->state = HA_VM_ABSENT;
    f->view.vms[5]->wanted_running = FALSE;
    f->view.nodes[2]->drain = HA_DRAIN_DONE;
    cli_track_update(job, &f->view, 3000);
    assert_int_equal(job->candidate, CLI_TRACK_DONE);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
}

/* The undrain is over when they have been told to start. */
static void an_undrain_waits_for_those_that_were_shut_down(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_UNDRAIN, "node3", NULL, NULL, 1000);
    f->view.vms[5]->parked = (char *)"node3";
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(job->candidate, CLI_TRACK_RUNNING);
    f->view.vms[5]->parked = NULL;
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(job->state, CLI_TRACK_DONE);
}

static void a_rejoin_learns_who_has_left(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    f->view.vms[4]->node = (char *)"node1";
    queue(f->view.vms[5]);
    Hactl__Note *before = cli_fixture_note(f, 5, HA_NOTE_MOVE_LANDED);
    before->vm = (char *)"vm1";
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_LANDED);
    before->from = note->from = (char *)"node3";
    before->reason = note->reason = HA_REASON_DRAIN;
    note->vm = (char *)"vm5";
    note->to = (char *)"node1";
    note->value = 1500;
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, NULL, 1000);
    cli_track_rejoin(job, f->view.notes, f->view.n_notes, note->time_s - 1);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(job->moves->len, 2);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_LANDED);
    assert_int_equal(move_of(job, "vm5")->duration_ms, 1500);
    assert_int_equal(move_of(job, "vm6")->state, CLI_MOVE_WAITING);
    assert_false(told(job, "vm5"));
}

static CliFixture *begin_return(CliTrack **ret_job)
{
    CliFixture *f = cli_fixture_cluster();
    f->view.vms[4]->node = (char *)"node1";
    f->view.vms[5]->node = (char *)"node2";
    cli_fixture_move(f, "vm5", "node1", "node3");
    cli_fixture_move(f, "vm6", "node2", NULL)->detail = (char *)"its storage is away";
    f->view.nodes[2]->drain = HA_DRAIN_DONE; /* the host's view lags behind the answer */
    f->view.nodes[2]->standby = TRUE;
    *ret_job = cli_track_new(CLI_TRACK_RETURN, "node3", NULL, &f->plan, 1000);
    return f;
}

static void a_return_keeps_the_plans_reason(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_return(&job);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    f->view.nodes[2]->drain = HA_DRAIN_RETURNING;
    f->view.nodes[2]->standby = FALSE;
    cli_fixture_moving(f, f->view.vms[4], "node1", "node3", 10);
    f->view.vms[4]->move_reason = HA_REASON_RETURN;
    cli_track_update(job, &f->view, 2000);
    land(f->view.vms[4], "node3");
    f->view.nodes[2]->drain = HA_DRAIN_NONE;
    cli_track_update(job, &f->view, 4000);
    cli_track_update(job, &f->view, 4000 + CLI_TRACK_SETTLE_MS);
    assert_int_equal(job->state, CLI_TRACK_PARTIAL);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_LANDED);
    assert_string_equal(move_of(job, "vm6")->detail, "its storage is away");
}

static void a_return_of_nothing_is_done(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_RETURN, "node3", NULL, &f->plan, 1000);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(job->state, CLI_TRACK_DONE);
}

static void an_undrain_waits_for_what_it_cancels(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 10);
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_UNDRAIN, "node3", NULL, NULL, 1000);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    land(f->view.vms[4], "node3");
    cli_track_update(job, &f->view, 2000);
    assert_int_equal(job->state, CLI_TRACK_DONE);
}

static void an_undrain_outlasts_a_move_that_pacemaker_never_begins(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 0);
    f->view.vms[4]->move = HA_MOVE_PINNED;
    f->view.vms[4]->state = HA_VM_RUNNING;
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_UNDRAIN, "node3", NULL, NULL, 1000);
    for (gint64 ms = 1000; ms < 60000; ms += 500)
        cli_track_update(job, &f->view, ms);
    assert_int_equal(job->state, CLI_TRACK_RUNNING);
    land(f->view.vms[4], "node3");
    cli_track_update(job, &f->view, 60000);
    assert_int_equal(job->state, CLI_TRACK_DONE);
}

static void a_migration_lands_or_fails(void **state)
{
    for (guint fails = 0; fails < 2; fails++) {
        g_autoptr(CliFixture) f = cli_fixture_cluster();
        Hactl__ViewVm *vm = f->view.vms[4];
        cli_fixture_move(f, "vm5", "node3", "node1");
        g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_MIGRATE, "vm5", "node1", &f->plan, 1000);
        cli_track_update(job, &f->view, 1100);
        assert_int_equal(job->state, CLI_TRACK_RUNNING);
        cli_fixture_moving(f, vm, "node3", "node1", 10);
        vm->move_reason = HA_REASON_ADMIN;
        cli_track_update(job, &f->view, 1500);
        land(vm, fails ? "node3" : "node1");
        vm->move = fails ? HA_MOVE_REVOKED : HA_MOVE_LANDED; /* the pin is still there */
        vm->attempts = fails;
        vm->last_error = fails ? (char *)"no route to host" : NULL;
        cli_track_update(job, &f->view, 3000);
        assert_int_equal(job->state, CLI_TRACK_RUNNING);
        vm->move = HA_MOVE_NONE;
        cli_track_update(job, &f->view, 3500);
        cli_track_update(job, &f->view, 3500 + CLI_TRACK_SETTLE_MS);
        assert_int_equal(job->state, fails ? CLI_TRACK_FAILED : CLI_TRACK_DONE);
        if (fails)
            assert_string_equal(move_of(job, "vm5")->detail, "no route to host");
    }
}

static void ends_from_outside(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_track_end(job, CLI_TRACK_INTERRUPTED, 5000);
    f->view.nodes[2]->drain = HA_DRAIN_DONE;
    cli_track_update(job, &f->view, 6000);
    assert_int_equal(job->state, CLI_TRACK_INTERRUPTED);
    assert_int_equal(job->ended_ms, 5000);
}

static void a_drain_waits_for_a_vm_that_pacemaker_is_starting(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    land(f->view.vms[4], "node3");
    f->view.vms[4]->block = HA_BLOCK_UNKNOWN;
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(move_of(job, "vm5")->state, CLI_MOVE_WAITING);
    assert_false(told(job, "start hactld"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_drain_ends_when_the_node_is_in_standby),
        cmocka_unit_test(a_landing_is_told_once),
        cmocka_unit_test(who_arrives_does_not_leave_yet),
        cmocka_unit_test(the_leaders_time_outranks_the_watchers),
        cmocka_unit_test(a_failed_move_is_told_and_tried_again),
        cmocka_unit_test(a_cancelled_drain_is_no_failure),
        cmocka_unit_test(a_move_that_gives_way_says_to_whom),
        cmocka_unit_test(a_busy_vm_is_reported_in_plain_words),
        cmocka_unit_test(a_migration_that_gives_way_says_so),
        cmocka_unit_test(the_remedy_is_that_of_the_reason),
        cmocka_unit_test(partial_must_hold_before_it_is_believed),
        cmocka_unit_test(a_fresh_plan_explains_what_stays),
        cmocka_unit_test(an_undrain_elsewhere_cancels),
        cmocka_unit_test(views_that_can_not_be_believed_end_nothing),
        cmocka_unit_test(a_request_that_has_no_effect_fails),
        cmocka_unit_test(a_vm_that_runs_nowhere_is_told),
        cmocka_unit_test(a_vm_that_the_drain_shuts_down_is_told),
        cmocka_unit_test(an_undrain_waits_for_those_that_were_shut_down),
        cmocka_unit_test(a_rejoin_learns_who_has_left),
        cmocka_unit_test(a_return_keeps_the_plans_reason),
        cmocka_unit_test(a_return_of_nothing_is_done),
        cmocka_unit_test(an_undrain_waits_for_what_it_cancels),
        cmocka_unit_test(an_undrain_outlasts_a_move_that_pacemaker_never_begins),
        cmocka_unit_test(a_planned_restart_is_neither_a_shutdown_nor_a_failure),
        cmocka_unit_test(a_migration_lands_or_fails),
        cmocka_unit_test(ends_from_outside),
        cmocka_unit_test(a_drain_waits_for_a_vm_that_pacemaker_is_starting),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
