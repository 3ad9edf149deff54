/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker's scheduler is asked before a disk goes: the configuration, with another definition of that VM alone.
 * Also the remedy that is given when cibadmin fails.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/disk/dk_cib.h"
#include "tests/unit/support/tree.h"

#define PRIMITIVE(id, hash)                                                                                            \
    "<primitive id='" id "'><instance_attributes id='" id "-a'><nvpair id='" id "-d' name='definition' value='" hash   \
    "'/></instance_attributes></primitive>"

static void another_definition_of_one_vm(void **state G_GNUC_UNUSED)
{
    g_auto(DkNext) next = {0};
    assert_true(dk_cib_parse(PRIMITIVE("web", "aa11"), &next, NULL));
    g_autofree char *preview = dk_cib_preview("<cib>" PRIMITIVE("web", "aa11") PRIMITIVE("db", "bb22") "</cib>", &next);
    assert_string_equal(preview, "<cib>" PRIMITIVE("web", "0000") PRIMITIVE("db", "bb22") "</cib>");
}

/* The error of dk_cib_define() when a stand-in for cibadmin, alone in PATH, exits with @code. */
static char *define_error(int code)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-cib-XXXXXX", NULL), *old_path = g_strdup(g_getenv("PATH"));
    g_autofree char *tool = g_build_filename(dir, "cibadmin", NULL);
    g_autofree char *script = g_strdup_printf("#!/bin/sh\necho 'Call failed' >&2\nexit %d\n", code);
    g_auto(DkNext) next = {0};
    g_autoptr(GError) error = NULL;

    assert_true(dk_cib_parse(PRIMITIVE("web", "aa11"), &next, NULL));
    assert_true(g_file_set_contents(tool, script, -1, NULL));
    assert_int_equal(g_chmod(tool, 0755), 0);
    g_setenv("PATH", dir, TRUE);
    gboolean defined = dk_cib_define("web", &next, "bb22", &error);
    g_setenv("PATH", old_path, TRUE);
    remove_tree(dir);
    assert_false(defined);
    return g_strdup(error->message);
}

/* 105: the XPath matched nothing, so Pacemaker did respond. 102: no connection. */
static void no_match_does_not_ask_whether_pacemaker_is_running(void **state G_GNUC_UNUSED)
{
    g_autofree char *no_match = define_error(105), *no_connection = define_error(102);

    assert_string_equal(no_match,
        "cibadmin failed with exit code 105: Call failed; check whether the VM was started, changed or removed");
    assert_string_equal(no_connection, "cibadmin failed with exit code 102: Call failed; is Pacemaker running here?");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(another_definition_of_one_vm),
        cmocka_unit_test(no_match_does_not_ask_whether_pacemaker_is_running),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
