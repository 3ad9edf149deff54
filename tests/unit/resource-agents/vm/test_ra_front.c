/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_front.h"

#include "resource-agents/common/ra_env.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

typedef struct {
    char *dir, *program, *proc, *qemu;
} Host;

static void agent_is(const Host *host, const char *script)
{
    g_autofree char *text = g_strconcat("#!/bin/sh\n", script, "\n", NULL);

    assert_true(g_file_set_contents(host->program, text, -1, NULL));
    assert_int_equal(g_chmod(host->program, 0755), 0);
}

static void runs(const Host *host, gboolean is_there)
{
    static const char cmdline[] = "/usr/bin/qemu-system-x86_64\0-name\0guest=web1,debug-threads=on";

    assert_true(g_file_set_contents(host->qemu, is_there ? cmdline : "", is_there ? sizeof cmdline : 0, NULL));
}

static int begin(void **state)
{
    Host *host = g_new0(Host, 1);
    g_autofree char *process = NULL;

    host->dir = g_dir_make_tmp("frontXXXXXX", NULL);
    host->program = g_build_filename(host->dir, "agent", NULL);
    host->proc = g_build_filename(host->dir, "proc", NULL);
    process = g_build_filename(host->proc, "77", NULL);
    host->qemu = g_build_filename(process, "cmdline", NULL);
    *state = host;
    return g_mkdir_with_parents(process, 0700);
}

static int end(void **state)
{
    Host *host = *state;
    g_autofree char *process = g_path_get_dirname(host->qemu);

    g_unlink(host->qemu);
    g_unlink(host->program);
    int failed = g_rmdir(process) || g_rmdir(host->proc) || g_rmdir(host->dir);
    g_free(host->dir);
    g_free(host->program);
    g_free(host->proc);
    g_free(host->qemu);
    g_free(host);
    return failed;
}

static int ask(const Host *host, const char *action, gint64 patience_ms)
{
    RaFront front = {
        .program = host->program,
        .proc_dir = host->proc,
        .action = action,
        .vm = "web1",
        .end_us = g_get_monotonic_time() + patience_ms * 1000,
    };

    return ra_front_run(&front);
}

static void the_agent_answers(void **state)
{
    agent_is(*state, "[ \"$1\" = monitor ] && exit 7; exit 5");
    runs(*state, TRUE);
    assert_int_equal(ask(*state, "monitor", 0), 7);
    assert_int_equal(ask(*state, "stop", 0), 5);
}

/* 127 is the dynamic linker's; a file that is not there, or no program, can't be executed. */
static void a_vm_that_runs_is_not_given_up(void **state)
{
    static const char *const broken[] = {"exit 127", "kill -SEGV $$", NULL};

    for (gsize i = 0; i < G_N_ELEMENTS(broken); i++) {
        g_unlink(((Host *)*state)->program);
        if (broken[i])
            agent_is(*state, broken[i]);
        runs(*state, TRUE);
        assert_int_equal(ask(*state, "monitor", 0), RA_OK);
        assert_int_equal(ask(*state, "stop", 0), RA_ERR_GENERIC);
        assert_int_equal(ask(*state, "migrate_to", 0), RA_ERR_GENERIC);
        runs(*state, FALSE);
        assert_int_equal(ask(*state, "monitor", 0), RA_NOT_RUNNING);
        assert_int_equal(ask(*state, "stop", 0), RA_OK);
        assert_int_equal(ask(*state, "start", 0), RA_ERR_INSTALLED);
    }
}

static void the_end_of_an_upgrade_is_waited_for(void **state)
{
    const Host *host = *state;
    g_autofree char *script = g_strdup_printf(
        "test -e %s/ready || { : >%s/ready; exit 127; }; rm %s/ready; exit 0", host->dir, host->dir, host->dir);

    agent_is(host, script);
    runs(host, TRUE);
    assert_int_equal(ask(host, "stop", 600000), RA_OK);
}

static int ask_late(const Host *host, gboolean probe)
{
    RaFront front = {
        .program = host->program,
        .proc_dir = host->proc,
        .action = "monitor",
        .vm = "web1",
        .end_us = g_get_monotonic_time(),
        .late_us = g_get_monotonic_time(),
        .probe = probe,
    };

    return ra_front_run(&front);
}

static void a_slow_monitor_does_not_fail_a_running_vm(void **state)
{
    agent_is(*state, "for i in $(seq 300); do sleep 0.2; done; exit 1");
    runs(*state, TRUE);
    assert_int_equal(ask_late(*state, FALSE), RA_OK);
    assert_int_equal(ask_late(*state, TRUE), RA_OK);
    runs(*state, FALSE);
    assert_int_equal(ask_late(*state, TRUE), RA_NOT_RUNNING);
}

/* Only the agent gives this answer, when the VM has left and its mover has died. */
static void without_qemu_a_slow_monitor_is_waited_for(void **state)
{
    agent_is(*state, "sleep 1; exit 5");
    runs(*state, FALSE);
    assert_int_equal(ask_late(*state, FALSE), RA_ERR_INSTALLED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_agent_answers, begin, end),
        cmocka_unit_test_setup_teardown(a_vm_that_runs_is_not_given_up, begin, end),
        cmocka_unit_test_setup_teardown(the_end_of_an_upgrade_is_waited_for, begin, end),
        cmocka_unit_test_setup_teardown(a_slow_monitor_does_not_fail_a_running_vm, begin, end),
        cmocka_unit_test_setup_teardown(without_qemu_a_slow_monitor_is_waited_for, begin, end),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
