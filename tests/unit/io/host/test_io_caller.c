/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_caller.h"

#include <glib/gstdio.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

/* Whoever became root by sudo is named by his login; a service is root. */
static void test_uid(void **state)
{
    static const struct {
        uid_t uid;
        const char *login;
        uid_t expected;
    } rows[] = {{0, "1000\n", 1000}, {0, "4294967295\n", 0}, {0, NULL, 0}, {1001, "1000\n", 1001}, {0, "junk", 0}};
    g_autofree char *root = g_dir_make_tmp("hactl-caller-XXXXXX", NULL);
    g_autofree char *proc = g_build_filename(root, "proc", NULL), *own = g_build_filename(proc, "77", NULL);
    g_autofree char *file = g_build_filename(own, "loginuid", NULL);

    (void)state;
    assert_int_equal(g_mkdir_with_parents(own, 0700), 0);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].login)
            assert_true(g_file_set_contents(file, rows[i].login, -1, NULL));
        else
            g_unlink(file);
        assert_int_equal(io_caller_uid(root, rows[i].uid, 77), rows[i].expected);
    }
    g_unlink(file);
    g_rmdir(own);
    g_rmdir(proc);
    g_rmdir(root);
}

static void test_names(void **state)
{
    gid_t gid = 1;

    (void)state;
    g_autofree char *root = io_caller_local("/etc/passwd", 0), *nobody = io_caller_local("/etc/passwd", 3999999999u);
    g_autofree char *unknown = io_caller_name(3999999999u), *known = io_caller_name(0);
    assert_string_equal(root, "root");
    assert_null(nobody);
    assert_string_equal(unknown, "uid-3999999999");
    assert_string_equal(known, "root");
    assert_true(io_caller_group("root", &gid));
    assert_int_equal(gid, 0);
    assert_false(io_caller_group("no such group", &gid));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_uid), cmocka_unit_test(test_names)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
