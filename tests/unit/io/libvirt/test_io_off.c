/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mark of a guest that is asked to shut down, and the agent that is called for it: a script of the test's own. */
#include "agent/io/libvirt/io_off.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/vm/ra_actions.h"

#include <glib/gstdio.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static void the_agent_is_called_once_and_reads_the_mark(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("test_io_off.XXXXXX", NULL);
    g_autofree char *agent = g_build_filename(dir, "agent", NULL), *log = g_build_filename(dir, "log", NULL);
    g_autofree char *marks = g_build_filename(dir, "off", NULL),
                    *mark = g_build_filename(marks, "Windows_x0020_10", NULL);
    g_autofree char *script =
        g_strdup_printf("#!/bin/sh\necho \"$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_name\" >>%s\nexec sleep 60\n", log);
    g_autofree char *text = NULL;
    RaEnv env = {.vm = (char *)"Windows 10", .run_dir = dir};
    g_file_set_contents(agent, script, -1, NULL);
    g_chmod(agent, 0700);
    IoOff *off = io_off_new(marks, agent);
    assert_int_equal(ra_off_until_us(&env), 0);
    assert_true(io_off_ask(off, "Windows 10", NULL, 60000, NULL));
    assert_true(io_off_ask(off, "Windows 10", NULL, 59000, NULL));
    assert_in_range(ra_off_until_us(&env) - g_get_monotonic_time(), 1, 59000000);
    while (!g_file_get_contents(log, &text, NULL, NULL) || !strchr(text, '\n')) {
        g_clear_pointer(&text, g_free);
        g_usleep(10000);
    }
    assert_string_equal(text, "shutdown Windows_x0020_10 Windows 10\n");
    assert_true(io_off_ask(off, "Windows 10", NULL, 0, NULL)); /* its time is over, and the mark still explains it */
    assert_true(ra_off_until_us(&env) > 0 && ra_off_until_us(&env) <= g_get_monotonic_time());
    assert_true(io_off_ask(off, "Windows 10", NULL, -1, NULL));
    assert_true(io_off_ask(off, "Windows 10", NULL, -1, NULL)); /* again is fine */
    assert_int_equal(ra_off_until_us(&env), 0);
    assert_false(io_off_ask(off, "../x", NULL, 1000, NULL));
    io_off_free(off);
    g_unlink(agent);
    g_unlink(log);
    g_rmdir(marks);
    g_rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_agent_is_called_once_and_reads_the_mark)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
