/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long apply and disarm wait for Pacemaker between two steps. */
#include "agent/commands/support/cli_steps.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* With one answer per second. */
static gint64 seconds_waited(gint64 behind_s, CliLoad afterward)
{
    CliStepWait wait = {0};
    gint64 now_s = 1;

    while (!cli_steps_may_continue(&wait, now_s <= behind_s ? CLI_LOAD_BEHIND : afterward, now_s * 1000))
        now_s++;
    return now_s;
}

static void the_fencer_gets_a_rest_only_after_a_backlog(void **state)
{
    assert_int_equal(seconds_waited(0, CLI_LOAD_IDLE), 2);
    assert_int_equal(seconds_waited(10, CLI_LOAD_IDLE), 17);
    assert_int_equal(seconds_waited(100, CLI_LOAD_IDLE), 107);
}

static void the_wait_is_bounded(void **state)
{
    assert_int_equal(seconds_waited(0, CLI_LOAD_ACTIVE), 60);
    assert_int_equal(seconds_waited(100, CLI_LOAD_ACTIVE), 160);
    assert_int_equal(seconds_waited(0, CLI_LOAD_BEHIND), 240);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_fencer_gets_a_rest_only_after_a_backlog),
        cmocka_unit_test(the_wait_is_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
