/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_after.h"
#include "tests/unit/support/tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

typedef struct {
    char *dir, *hooks, *proc;
    RaAfter after;
} Host;

static void put(const char *dir, const char *name, const char *text, gsize len)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    g_autofree char *parent = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(parent, 0700), 0);
    assert_true(g_file_set_contents(path, text, (gssize)len, NULL));
}

static void runs(const Host *host, gboolean is_there)
{
    static const char cmdline[] = "/usr/bin/qemu-system-x86_64\0-name\0guest=web 1,debug-threads=on";

    put(host->proc, "77/cmdline", cmdline, is_there ? sizeof cmdline : 0);
}

static int begin(void **state)
{
    Host *host = g_new0(Host, 1);

    host->dir = g_dir_make_tmp("afterXXXXXX", NULL);
    host->hooks = g_build_filename(host->dir, "migrate.d", NULL);
    host->proc = g_build_filename(host->dir, "proc", NULL);
    host->after = (RaAfter){host->dir, host->hooks, host->proc, "web-1", "web 1"};
    *state = host;
    return 0;
}

static int end(void **state)
{
    Host *host = *state;

    remove_tree(host->dir);
    g_free(host->dir);
    g_free(host->hooks);
    g_free(host->proc);
    g_free(host);
    return 0;
}

static void a_stop_is_done_once_after_the_vm_has_left(void **state)
{
    const Host *host = *state;

    runs(host, FALSE);
    assert_false(ra_after_is_done(&host->after, "stop")); /* libvirt may be about to start it */
    ra_after_left(host->dir, "web-2");
    assert_false(ra_after_is_done(&host->after, "stop"));
    ra_after_left(host->dir, "web-1");
    assert_true(ra_after_is_done(&host->after, "stop"));
    assert_false(ra_after_is_done(&host->after, "stop"));
}

static void any_other_action_takes_the_note_away(void **state)
{
    static const char *const actions[] = {"start", "monitor", "migrate_to", "migrate_from"};
    const Host *host = *state;

    runs(host, FALSE);
    for (gsize i = 0; i < G_N_ELEMENTS(actions); i++) {
        ra_after_left(host->dir, "web-1");
        assert_false(ra_after_is_done(&host->after, actions[i]));
        assert_false(ra_after_is_done(&host->after, "stop"));
    }
}

static void a_vm_that_may_be_back_is_stopped(void **state)
{
    const Host *host = *state;

    ra_after_left(host->dir, "web-1");
    assert_false(ra_after_is_done(&host->after, "stop")); /* no process can be seen at all */
    runs(host, TRUE);
    ra_after_left(host->dir, "web-1");
    assert_false(ra_after_is_done(&host->after, "stop"));
}

static void an_arrival_is_done_unless_hooks_want_to_hear(void **state)
{
    Host *host = *state;

    runs(host, TRUE);
    assert_true(ra_after_is_done(&host->after, "migrate_from"));
    assert_false(ra_after_is_done(&host->after, "monitor"));
    put(host->hooks, "10-backup", "", 0);
    assert_false(ra_after_is_done(&host->after, "migrate_from"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_stop_is_done_once_after_the_vm_has_left, begin, end),
        cmocka_unit_test_setup_teardown(any_other_action_takes_the_note_away, begin, end),
        cmocka_unit_test_setup_teardown(a_vm_that_may_be_back_is_stopped, begin, end),
        cmocka_unit_test_setup_teardown(an_arrival_is_done_unless_hooks_want_to_hear, begin, end),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
