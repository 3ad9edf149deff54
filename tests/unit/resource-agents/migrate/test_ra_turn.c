/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_turn.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static int make_dir(void **state)
{
    *state = g_dir_make_tmp("turnXXXXXX", NULL);
    return *state ? 0 : 1;
}

static int drop_dir(void **state)
{
    g_autofree char *gate = g_build_filename(*state, ".migrates", NULL);
    int failed = g_unlink(gate) || g_rmdir(*state);

    g_free(*state);
    return failed;
}

static void one_switches_over_at_a_time(void **state)
{
    RaTurn first, second;

    ra_turn_begin(&first, *state);
    assert_false(ra_turn_waits(&first));
    ra_turn_begin(&second, *state);
    assert_true(ra_turn_waits(&second));
    assert_false(ra_turn_take(&second, TRUE));
    ra_turn_end(&first);
    assert_true(ra_turn_take(&second, TRUE));
    assert_false(ra_turn_waits(&second));
    ra_turn_clear(&first);
    ra_turn_clear(&second);
}

static void one_that_is_ready_waits_for_five_seconds(void **state)
{
    g_auto(RaTurn) first = {.fd = -1}, second = {.fd = -1};

    ra_turn_begin(&first, *state);
    ra_turn_begin(&second, *state);
    assert_false(ra_turn_take(&second, FALSE));
    assert_int_equal(second.waiting_us, 0); /* the start of its target does not count */
    assert_false(ra_turn_take(&second, TRUE));
    second.waiting_us -= (gint64)5 * G_USEC_PER_SEC;
    assert_true(ra_turn_take(&second, TRUE));
}

static void a_free_turn_is_taken_before_it_is_needed(void **state)
{
    g_auto(RaTurn) first = {.fd = -1}, second = {.fd = -1}, third = {.fd = -1};

    ra_turn_begin(&first, *state);
    ra_turn_begin(&second, *state);
    ra_turn_end(&first);
    assert_true(ra_turn_take(&second, FALSE));
    ra_turn_begin(&third, *state);
    assert_true(ra_turn_waits(&third));
}

static void where_no_file_can_be_made_nobody_waits(void **state)
{
    RaTurn turn;

    ra_turn_begin(&turn, "/proc/self/no");
    assert_false(ra_turn_waits(&turn));
    assert_true(ra_turn_take(&turn, TRUE));
    ra_turn_clear(&turn);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(one_switches_over_at_a_time, make_dir, drop_dir),
        cmocka_unit_test_setup_teardown(one_that_is_ready_waits_for_five_seconds, make_dir, drop_dir),
        cmocka_unit_test_setup_teardown(a_free_turn_is_taken_before_it_is_needed, make_dir, drop_dir),
        cmocka_unit_test(where_no_file_can_be_made_nobody_waits),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
