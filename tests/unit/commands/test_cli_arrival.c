/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that runs on another host has not necessarily migrated there. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/cli_tracks.h"

/* The plan has it, because it would have to leave again. Then its migration is canceled. */
static void a_vm_that_never_came_has_not_migrated(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    Hactl__ViewVm *vm = f->view.vms[0];
    cli_fixture_move(f, "vm1", "node3", "node1");
    cli_fixture_moving(f, vm, "node1", "node3", 10);
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, &f->plan, 1000);
    cli_track_update(job, &f->view, 1500);
    assert_int_equal(move_of(job, "vm1")->state, CLI_MOVE_WAITING);
    land(vm, "node1");
    cli_track_update(job, &f->view, 2000);
    assert_true(told(job, "vm1 is on its way to node3"));
    assert_true(told(job, "vm1 is not on node3"));
    assert_int_equal(job->moves->len, 2); /* vm5 and vm6 */
}

/* hactld was away meanwhile. */
static void an_unexplained_arrival_is_not_called_a_migration(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 100);
    cli_track_update(job, &f->view, 2000);
    land(f->view.vms[4], "node1");
    for (gint64 t = 60000; t <= 60000 + CLI_TRACK_EVENT_MS; t += 1000)
        cli_track_update(job, &f->view, t);
    assert_true(told(job, "vm5 now runs on node1"));
    cli_fixture_note(f, 9, HA_NOTE_VM_RECOVERED)->vm = (char *)"vm5";
    cli_track_update(job, &f->view, 65500);
    assert_false(told(job, "restarted")); /* it may have arrived just before node3 was lost */
    cli_fixture_note(f, 10, HA_NOTE_MOVE_LOST)->vm = (char *)"vm5";
    cli_track_update(job, &f->view, 66000);
    assert_true(told(job, "vm5 restarted on node1"));
    assert_false(told(job, "migrated"));
}

static void a_vm_that_an_admin_stops_or_restarts_has_not_failed(void **state)
{
    for (int restarts = 0; restarts <= 1; restarts++) {
        g_autoptr(CliTrack) job = NULL;
        g_autoptr(CliFixture) f = begin_drain(&job);
        Hactl__ViewVm *vm = f->view.vms[4];
        cli_track_update(job, &f->view, 1500);
        vm->restarting = restarts;
        vm->off_since_s = 1;
        vm->block = HA_BLOCK_NOT_RUNNING;
        cli_track_update(job, &f->view, 2000);
        vm->state = HA_VM_ABSENT;
        vm->node = NULL;
        cli_track_update(job, &f->view, 2500);
        vm->off_since_s = 0;
        vm->wanted_running = FALSE;
        cli_track_update(job, &f->view, 3000);
        assert_int_equal(job->news->len, 1);
        assert_true(told(job, restarts ? "vm5 is being restarted" : "vm5 was stopped"));
    }
}

static void a_drain_waits_for_a_forced_stop(void **state)
{
    g_autoptr(CliTrack) job = NULL;
    g_autoptr(CliFixture) f = begin_drain(&job);
    f->view.vms[4]->wanted_running = FALSE;
    f->view.vms[4]->block = HA_BLOCK_NOT_RUNNING;
    cli_track_update(job, &f->view, 2000);
    assert_false(told(job, "cannot be migrated"));
}

static void balancing_waits_for_the_reason_of_a_failure(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    cli_fixture_move(f, "vm5", "node3", "node1");
    cli_fixture_move(f, "vm6", "node3", "node2");
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_BALANCE, "cluster", NULL, &f->plan, 1000);
    cli_fixture_moving(f, f->view.vms[4], "node3", "node1", 0);
    cli_track_update(job, &f->view, 1500);
    land(f->view.vms[4], "node3");
    cli_track_update(job, &f->view, 2000);
    assert_false(told(job, "cannot be migrated"));
    Hactl__Note *note = cli_fixture_note(f, 9, HA_NOTE_MOVE_FAILED);
    note->vm = (char *)"vm5";
    note->text = (char *)"hook 10-test failed";
    cli_track_update(job, &f->view, 2100);
    assert_true(told(job, "vm5 cannot be migrated: hook 10-test failed"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_vm_that_never_came_has_not_migrated),
        cmocka_unit_test(an_unexplained_arrival_is_not_called_a_migration),
        cmocka_unit_test(a_vm_that_an_admin_stops_or_restarts_has_not_failed),
        cmocka_unit_test(a_drain_waits_for_a_forced_stop),
        cmocka_unit_test(balancing_waits_for_the_reason_of_a_failure),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
