/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/migrate/mig_cores.h"

#define BEFORE "cpu  1000 0 500 9000 100 0 10 0 800 0\ncpu0 1 2 3 4 5 6 7 8 9 0\n"

static int percent(const char *after)
{
    return (int)(100 * mig_cores_idle_share(BEFORE, after) + 0.5);
}

static void waiting_for_storage_is_idle_and_guests_count_once(void **state G_GNUC_UNUSED)
{
    assert_int_equal(percent("cpu  1020 0 505 9050 125 0 10 0 820 0\n"), 75);
}

static void time_that_a_hypervisor_steals_is_not_idle(void **state G_GNUC_UNUSED)
{
    assert_int_equal(percent("cpu  1000 0 500 9040 100 0 10 60 800 0\n"), 40);
}

static void readings_that_cannot_be_compared_show_no_idle_core(void **state G_GNUC_UNUSED)
{
    assert_int_equal(percent(BEFORE), 0);
    assert_int_equal(percent("cpu  10 0 5 90 1 0 0 0 0 0\n"), 0);
    assert_int_equal(percent("cpu  1000 0 500 9900\ncpu0 1 2 3 4\n"), 0);
    assert_int_equal(percent(""), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(waiting_for_storage_is_idle_and_guests_count_once),
        cmocka_unit_test(time_that_a_hypervisor_steals_is_not_idle),
        cmocka_unit_test(readings_that_cannot_be_compared_show_no_idle_core),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
