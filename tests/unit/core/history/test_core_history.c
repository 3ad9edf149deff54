/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which events a host keeps, and which another one lacks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/history/ha_history.h"

#define ID(term, n) (((guint64)(term) << 32) + (n))

static void an_event_is_new_once(void **state)
{
    (void)state;
    g_autoptr(HaHistory) history = ha_history_new();
    assert_true(ha_history_add(history, ID(3, 2), 100));
    assert_true(ha_history_add(history, ID(3, 1), 100));
    assert_false(ha_history_add(history, ID(3, 2), 100));
    assert_true(ha_history_add(history, ID(3, 2), 900)); /* a cluster that was made anew counts from the beginning */
    assert_int_equal(ha_history_len(history), 3);
}

static void what_is_kept_no_longer_is_not_new(void **state)
{
    (void)state;
    g_autoptr(HaHistory) history = ha_history_new();
    for (guint i = 1; i <= 10; i++)
        ha_history_add(history, ID(1, i), 100 + i);
    ha_history_forget(history, 106);
    assert_int_equal(ha_history_len(history), 5);
    assert_int_equal(ha_history_since(history), 106);
    assert_false(ha_history_add(history, ID(1, 2), 102));
    assert_true(ha_history_add(history, ID(1, 11), 106));
}

static void runs_tell_exactly_what_is_lacking(void **state)
{
    (void)state;
    g_autoptr(HaHistory) history = ha_history_new();
    for (guint term = 1; term <= 3; term++)
        for (guint i = 1; i <= 100; i++)
            if (term != 2 || i != 50)
                ha_history_add(history, ID(term, i), term * 1000 + i / 7);
    g_autoptr(GArray) runs = ha_history_runs(history);
    assert_int_equal(runs->len, 4);
    for (guint term = 1; term <= 4; term++)
        for (guint i = 1; i <= 100; i++)
            assert_int_equal(
                ha_history_lacks(runs, 0, ID(term, i), term * 1000 + i / 7), term == 4 || (term == 2 && i == 50));
    assert_true(ha_history_lacks(runs, 0, ID(1, 5), 500000));   /* another cluster's */
    assert_false(ha_history_lacks(runs, 6000, ID(4, 1), 4000)); /* it keeps none so old */
}

static void runs_are_bounded(void **state)
{
    (void)state;
    g_autoptr(HaHistory) history = ha_history_new();
    for (guint term = 1; term <= HA_HISTORY_RUNS_MAX + 10; term++)
        ha_history_add(history, ID(term, 1), term);
    g_autoptr(GArray) runs = ha_history_runs(history);
    assert_int_equal(runs->len, HA_HISTORY_RUNS_MAX);
    assert_false(ha_history_lacks(runs, 0, ID(1, 1), 1)); /* not told of, and not sent in vain */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_event_is_new_once),
        cmocka_unit_test(what_is_kept_no_longer_is_not_new),
        cmocka_unit_test(runs_tell_exactly_what_is_lacking),
        cmocka_unit_test(runs_are_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
