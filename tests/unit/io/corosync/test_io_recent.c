/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/io/corosync/io_recent.h"

#define PERIOD_S 5

/* Returns: how often corosync is asked in @span_s. */
static guint run(IoRecent *recent, guint64 stamp, gint64 *now_s, gint64 span_s)
{
    guint asked = 0;
    for (gint64 end_s = *now_s + span_s; *now_s < end_s; *now_s += PERIOD_S)
        asked += !io_recent_holds_at(recent, stamp, *now_s);
    return asked;
}

static void corosync_is_asked_every_time_only_after_a_change(void **state G_GNUC_UNUSED)
{
    IoRecent recent = {0};
    gint64 now_s = 100;
    for (guint64 stamp = 0; stamp < 2; stamp++) {
        assert_int_equal(run(&recent, stamp, &now_s, IO_RECENT_SETTLE_S + PERIOD_S), IO_RECENT_SETTLE_S / PERIOD_S + 1);
        assert_int_equal(run(&recent, stamp, &now_s, (gint64)10 * IO_RECENT_KEEP_S), 10);
    }
}

static void a_failed_question_is_repeated(void **state G_GNUC_UNUSED)
{
    IoRecent recent = {0};
    gint64 now_s = 100;
    run(&recent, 1, &now_s, IO_RECENT_SETTLE_S + PERIOD_S);
    io_recent_forget(&recent);
    assert_int_equal(run(&recent, 1, &now_s, IO_RECENT_KEEP_S), 1);
}

static void a_host_that_leaves_is_a_change(void **state G_GNUC_UNUSED)
{
    IoRecent recent = {0};
    gint64 now_s = 100;
    run(&recent, io_recent_stamp(), &now_s, IO_RECENT_SETTLE_S + PERIOD_S);
    assert_true(io_recent_holds_at(&recent, io_recent_stamp(), now_s));
    io_recent_note_change();
    assert_false(io_recent_holds_at(&recent, io_recent_stamp(), now_s));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(corosync_is_asked_every_time_only_after_a_change),
        cmocka_unit_test(a_failed_question_is_repeated),
        cmocka_unit_test(a_host_that_leaves_is_a_change),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
