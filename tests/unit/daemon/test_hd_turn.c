/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the hosts send: one of them to a newcomer, and all of them their reports. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/daemon/hd_daemon.h"
#include "agent/daemon/hd_turn.h"

static gboolean send_one(gpointer data)
{
    guint *left = data;
    return --*left > 0;
}

static gint64 due_us(const HdTurn *turn)
{
    return g_source_get_ready_time(g_main_context_find_source_by_id(NULL, turn->source));
}

static void a_host_waits_while_a_lower_one_sends(void **state)
{
    guint left = 3;
    HdTurn turn = {.send_some = send_one, .data = &left};
    hd_turn_defer(&turn, 1);
    assert_int_equal(turn.source, 0);

    hd_turn_await(&turn, 1);
    gint64 first_us = due_us(&turn);
    hd_turn_await(&turn, 1);
    assert_int_equal(due_us(&turn), first_us);
    hd_turn_defer(&turn, 1);
    assert_true(due_us(&turn) >= first_us + (gint64)HD_TURN_MS * 1000);

    while (turn.source)
        g_main_context_iteration(NULL, TRUE);
    assert_int_equal(left, 0);
}

/* Whenever a hactld starts, or its clock is set, no tick is late, and the third is in step. */
static void the_ticks_of_all_hosts_fall_together(void **state)
{
    for (gint64 begin_ms = 0; begin_ms < HD_TICK_MS; begin_ms++) {
        gint64 now_ms = 1700000000000 + begin_ms;
        for (guint i = 0; i < 3; i++) {
            guint delay_ms = hd_tick_delay_ms(now_ms);
            assert_in_range(delay_ms, HD_TICK_MS / 2, HD_TICK_MS);
            now_ms += delay_ms;
        }
        assert_int_equal(now_ms % HD_TICK_MS, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_waits_while_a_lower_one_sends),
        cmocka_unit_test(the_ticks_of_all_hosts_fall_together),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
