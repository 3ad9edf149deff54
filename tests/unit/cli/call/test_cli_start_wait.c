/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a command waits for the start of a VM whose QEMU is already running. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/call/cli_start_wait.h"
#include "agent/core/model/ha_group.h"

typedef struct {
    Hactl__ViewVm vm;
    Hactl__Group group;
    CliStartWait wait;
} Start;

static Start pending_start(void)
{
    Start start = {.vm = HACTL__VIEW_VM__INIT, .group = HACTL__GROUP__INIT};
    start.group.name = (char *)HA_GROUP_DEFAULT;
    start.vm.name = (char *)"vm1";
    start.vm.node = (char *)"node1";
    start.vm.state = HA_VM_RUNNING;
    start.vm.wanted_running = start.vm.unsettled = TRUE;
    return start;
}

static gboolean waits_at(Start *start, gint64 now_s)
{
    Hactl__View view = HACTL__VIEW__INIT;
    view.vms = (Hactl__ViewVm *[]){&start->vm};
    view.groups = (Hactl__Group *[]){&start->group};
    view.n_vms = view.n_groups = 1;
    return cli_start_wait(&start->wait, &view, "vm1", now_s * 1000);
}

static void a_start_that_times_out_is_followed_to_the_next_host(void **state)
{
    Start start = pending_start();
    assert_true(waits_at(&start, 1));
    assert_true(waits_at(&start, 120));
    start.vm.unsettled = FALSE;
    start.vm.barred = (char *[]){(char *)"node1"};
    start.vm.n_barred = 1;
    assert_true(waits_at(&start, 121));
    start.vm.unsettled = start.vm.stopping = TRUE;
    assert_true(waits_at(&start, 200));
    start.vm.unsettled = start.vm.stopping = FALSE;
    start.vm.node = (char *)"node2";
    assert_false(waits_at(&start, 210));
}

static void a_failed_vm_that_is_not_stopped_counts_as_running(void **state)
{
    Start start = pending_start();
    start.vm.unsettled = FALSE;
    start.vm.barred = &start.vm.node;
    start.vm.n_barred = 1;
    assert_true(waits_at(&start, 1));
    assert_false(waits_at(&start, 61));
}

static void a_ready_condition_is_not_awaited_to_its_end(void **state)
{
    for (int delayed = 0; delayed <= 1; delayed++) {
        Start start = pending_start();
        start.group.ready = delayed ? HA_READY_STARTED : HA_READY_TCP;
        start.group.ready_delay_s = delayed ? 600 : 0;
        assert_true(waits_at(&start, 1));
        assert_true(waits_at(&start, 30));
        assert_false(waits_at(&start, 31));
    }
}

static void a_requested_stop_is_no_start(void **state)
{
    Start start = pending_start();
    start.vm.wanted_running = FALSE;
    assert_false(waits_at(&start, 1));
}

static void the_longest_start_timeout_extends_the_wait(void **state)
{
    Hactl__Group usual = HACTL__GROUP__INIT, other = HACTL__GROUP__INIT;
    Hactl__View view = HACTL__VIEW__INIT;
    view.groups = (Hactl__Group *[]){&other, &usual};
    view.n_groups = 2;
    other.start_s = HA_START_MIN_S;
    assert_int_equal(cli_start_wait_extra_ms(&view), 0);
    other.start_s = HA_START_DEFAULT_S + 480;
    assert_int_equal(cli_start_wait_extra_ms(&view), 480000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_start_that_times_out_is_followed_to_the_next_host),
        cmocka_unit_test(a_failed_vm_that_is_not_stopped_counts_as_running),
        cmocka_unit_test(a_ready_condition_is_not_awaited_to_its_end),
        cmocka_unit_test(a_requested_stop_is_no_start),
        cmocka_unit_test(the_longest_start_timeout_extends_the_wait),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
