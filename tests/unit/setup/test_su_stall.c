/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_stall.h"

#include <glib/gstdio.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define DELAY_MS 200U

static void a_reader_waits_and_an_open_file_is_refused(void **state)
{
    g_autofree char *path = NULL, *text = NULL;
    g_autoptr(GError) error = NULL;
    int fd = g_file_open_tmp("hactl-stall-XXXXXX", &path, NULL);

    assert_null(su_stall_new(path, DELAY_MS, &error));
    assert_non_null(strstr(error->message, path));
    close(fd);
    g_autoptr(SuStall) stall = su_stall_new(path, DELAY_MS, NULL);
    assert_non_null(stall);
    gint64 begun_us = g_get_monotonic_time();
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    assert_true((g_get_monotonic_time() - begun_us) / 1000 >= DELAY_MS);
    assert_int_equal(g_unlink(path), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_reader_waits_and_an_open_file_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
