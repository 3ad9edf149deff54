/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which shutdown requests hactl-guard withdraws. attrd_updater is a script; the lab case stale_shutdown has the real
 * one. */
#include "resource-agents/guard/ra_stale.h"

#include <glib/gstdio.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define VALUE(value) "echo \"<pacemaker-result><attribute name='shutdown' value='" value "'/></pacemaker-result>\""

static void only_a_request_is_deleted(void **state)
{
    static const struct {
        const char *what, *before, *deletion, *after;
        gboolean deletes, succeeds;
    } rows[] = {
        {"a request", VALUE("1799410873"), "true", VALUE(""), TRUE, TRUE},
        {"a deleted one", VALUE(""), "true", VALUE(""), FALSE, TRUE},
        {"a canceled one", VALUE("0"), "true", VALUE(""), FALSE, TRUE},
        {"no such attribute, or no Pacemaker", "exit 105", "true", VALUE(""), FALSE, TRUE},
        {"the deletion fails", VALUE("1799410873"), "exit 102", VALUE(""), TRUE, FALSE},
        {"the deletion is not delivered", VALUE("1799410873"), "true", VALUE("1799410873"), TRUE, FALSE},
    };
    g_autofree char *dir = g_dir_make_tmp("hactl-stale-XXXXXX", NULL);
    g_autofree char *tool = g_build_filename(dir, "attrd_updater", NULL),
                    *deleted = g_strconcat(tool, ".deleted", NULL);

    assert_true(g_setenv("PATH", dir, TRUE));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *script = g_strdup_printf("#!/bin/sh\ncase \"$*\" in\n"
                                                  "'--delete --name shutdown --node node2') : >\"$0.deleted\"; %s ;;\n"
                                                  "*'--query --name shutdown --node node2')\n"
                                                  "if [ -e \"$0.deleted\" ]; then %s; else %s; fi ;;\nesac\n",
            rows[i].deletion, rows[i].after, rows[i].before);
        g_autoptr(GError) error = NULL;
        assert_true(g_file_set_contents_full(tool, script, -1, G_FILE_SET_CONTENTS_NONE, 0755, NULL));
        gboolean ok = ra_stale_withdraw("node2", &error);
        if (ok != rows[i].succeeds || ok != (error == NULL) || (g_remove(deleted) == 0) != rows[i].deletes)
            fail_msg("%s", rows[i].what);
    }
    assert_int_equal(g_remove(tool), 0);
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_request_is_deleted)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
