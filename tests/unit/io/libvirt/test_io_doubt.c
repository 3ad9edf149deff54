/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which ends of a VM belong to a migration, and are therefore not reported. */
#include "agent/io/libvirt/io_doubt.h"

#include "agent/state/st_file.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

static gboolean hides(const IoDoubt *doubt, const char *vm, HaVmEnd how, gint64 time_s)
{
    return io_doubt_hides(doubt, &(HaReportEnd){.name = (char *)vm, .how = how, .time_s = time_s});
}

static void an_end_after_the_migration_is_reported(void **state)
{
    g_autoptr(IoDoubt) doubt = io_doubt_new("/nonexistent", "/bin/true");
    gint64 begun_s = now_s();

    assert_false(hides(doubt, "web", HA_END_CRASHED, begun_s));
    io_doubt_settle(doubt, "web", NULL, NULL);
    assert_true(hides(doubt, "web", HA_END_CRASHED, begun_s + 60));
    assert_false(hides(doubt, "db", HA_END_CRASHED, begun_s));

    io_doubt_over(doubt, "web");
    assert_true(hides(doubt, "web", HA_END_CRASHED, begun_s + 1));
    assert_false(hides(doubt, "web", HA_END_CRASHED, now_s() + 5));
}

static void the_end_of_the_guest_itself_is_reported(void **state)
{
    g_autofree char *run = g_dir_make_tmp("hactl-doubt-XXXXXX", NULL), *dir = st_file_below(run, ST_ENDED);
    g_autofree char *path = st_file_of(dir, "web"), *found = g_strdup_printf("%" G_GINT64_FORMAT "\n", now_s());
    g_autoptr(IoDoubt) doubt = io_doubt_new(run, "/bin/true");
    gint64 ended_s = g_ascii_strtoll(found, NULL, 10);

    io_doubt_settle(doubt, "web", NULL, NULL);
    assert_false(hides(doubt, "web", HA_END_SHUT_DOWN, ended_s));
    assert_true(hides(doubt, "web", HA_END_CRASHED, ended_s));

    assert_int_equal(g_mkdir(dir, 0700), 0);
    assert_true(st_file_write(path, found, NULL));
    assert_false(hides(doubt, "web", HA_END_CRASHED, ended_s));
    assert_true(hides(doubt, "web", HA_END_CRASHED, ended_s + 30)); /* of a later migration */
    assert_int_equal(g_unlink(path) | g_rmdir(dir) | g_rmdir(run), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_end_after_the_migration_is_reported),
        cmocka_unit_test(the_end_of_the_guest_itself_is_reported),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
