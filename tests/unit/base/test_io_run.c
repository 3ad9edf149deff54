/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Commands that are waited for: from threads, with an environment, and when they cannot be killed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include <signal.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "agent/base/io_run.h"

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

static gboolean unkillable;

/* Replaces the C library's: a process that is stuck in the kernel does not react. */
int kill(pid_t pid, int sig)
{
    return unkillable ? 0 : (int)syscall(SYS_kill, pid, sig);
}

static guint open_files(void)
{
    g_autoptr(GDir) dir = g_dir_open("/proc/self/fd", 0, NULL);
    guint n = 0;
    while (g_dir_read_name(dir))
        n++;
    return n;
}

static void output_or_error(void **state)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *out = io_run_output(WORDS("cat"), "in", IO_RUN_NO_TIMEOUT, NULL);
    g_autofree char *empty = io_run_output(WORDS("cat"), "", IO_RUN_QUICK_MS, NULL);
    assert_string_equal(out, "in");
    assert_string_equal(empty, "");
    assert_null(io_run_output(WORDS("sh", "-c", "echo why >&2; exit 3"), NULL, IO_RUN_QUICK_MS, &error));
    assert_string_equal(error->message, "sh failed with exit code 3: why");
}

static void leading_assignments_are_the_environment(void **state)
{
    g_autoptr(IoRun) run =
        io_run(WORDS("A=/x=y", "B=", "sh", "-c", "echo \"$A ${B-unset} $LC_ALL $0\"; exit 1", "C=d"), NULL, 60000);
    assert_string_equal(run->error, "sh failed with exit code 1: /x=y  C C=d");
    assert_null(g_getenv("A"));
}

static void the_remedy_fits_the_program(void **state)
{
    static const char *const table[][2] = {{"crm_no_such_tool", "; install Pacemaker's command-line tools"},
        {"hactl-no-such-tool", "; install the package that provides it"}, {"/nonexistent/a=b", ")"}};
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(IoRun) run = io_run(WORDS(table[i][0], "x"), NULL, IO_RUN_QUICK_MS);
        assert_int_equal(run->outcome, IO_TOOL_BROKEN);
        assert_true(g_str_has_prefix(run->error, table[i][0]) && g_str_has_suffix(run->error, table[i][1]));
    }
}

static gpointer echo_often(gpointer text)
{
    for (int i = 0; i < 10; i++) {
        g_autofree char *out = io_run_output(WORDS("cat"), text, IO_RUN_QUICK_MS, NULL);
        if (g_strcmp0(out, text) != 0)
            return NULL;
    }
    return text;
}

static gboolean never(gpointer data)
{
    abort();
}

static void threads_need_no_main_loop_and_leak_nothing(void **state)
{
    static char texts[][2] = {"a", "b", "c", "d"};
    GThread *threads[G_N_ELEMENTS(texts)];
    guint idle = g_idle_add(never, NULL);
    assert_non_null(echo_often(texts[0]));
    guint before = open_files();
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++)
        threads[i] = g_thread_new("run", echo_often, texts[i]);
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++)
        assert_non_null(g_thread_join(threads[i]));
    assert_int_equal(open_files(), before);
    g_source_remove(idle);
}

static void one_that_ended_in_time_may_be_waited_for_late(void **state)
{
    g_autoptr(IoRun) run = io_run_start(WORDS("echo", "said"), NULL, 1);
    siginfo_t ended;
    assert_int_equal(waitid(P_ALL, 0, &ended, WEXITED | WNOWAIT), 0);
    g_usleep(2000);
    io_run_wait(run);
    assert_null(run->error);
    assert_string_equal(run->out, "said\n");
}

static void an_unkillable_one_is_abandoned_and_not_started_twice(void **state)
{
    const char *const *argv = WORDS("sh", "-c", "echo $$; exec sleep 60");
    siginfo_t ended;
    unkillable = TRUE;
    g_autoptr(IoRun) first = io_run(argv, NULL, 2000), second = io_run(argv, NULL, 2000);
    g_autoptr(IoRun) other = io_run(WORDS("true"), NULL, IO_RUN_QUICK_MS);
    unkillable = FALSE;
    pid_t pid = (pid_t)g_ascii_strtoll(first->out, NULL, 10);
    assert_true(pid > 1);
    assert_int_equal(kill(pid, SIGKILL), 0);
    assert_string_equal(first->error, "sh timed out after 2000 ms");
    assert_int_equal(second->outcome, IO_TOOL_TIMED_OUT);
    assert_non_null(strstr(second->error, "still stuck"));
    assert_null(other->error);

    assert_int_equal(waitid(P_PID, (id_t)pid, &ended, WEXITED | WNOWAIT), 0);
    g_autoptr(IoRun) third = io_run(argv, NULL, 50);
    assert_string_equal(third->error, "sh timed out after 50 ms");
    assert_int_equal(kill(pid, 0), -1); /* no zombie is left */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(output_or_error),
        cmocka_unit_test(leading_assignments_are_the_environment),
        cmocka_unit_test(the_remedy_fits_the_program),
        cmocka_unit_test(threads_need_no_main_loop_and_leak_nothing),
        cmocka_unit_test(one_that_ended_in_time_may_be_waited_for_late),
        cmocka_unit_test(an_unkillable_one_is_abandoned_and_not_started_twice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
