/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which ends of a VM belong to a migration, and are therefore not reported. */
#include "agent/io/libvirt/io_doubt.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

static void an_end_after_the_migration_is_reported(void **state)
{
    g_autoptr(IoDoubt) doubt = io_doubt_new("/nonexistent", "/bin/true");
    gint64 begun_s = now_s();

    assert_false(io_doubt_was(doubt, "web", begun_s));
    io_doubt_settle(doubt, "web", NULL, NULL);
    assert_true(io_doubt_was(doubt, "web", begun_s + 60));
    assert_false(io_doubt_was(doubt, "db", begun_s));

    io_doubt_over(doubt, "web");
    assert_true(io_doubt_was(doubt, "web", begun_s + 1));
    assert_false(io_doubt_was(doubt, "web", now_s() + 5));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_end_after_the_migration_is_reported),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
