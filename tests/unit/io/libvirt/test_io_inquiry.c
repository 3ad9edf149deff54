/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Real processes that were started as libvirt starts a QEMU to ask it. */
#include "agent/io/libvirt/io_inquiry.h"

#include <glib/gstdio.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static pid_t begin(const char *dir, const char *name, const char *argument)
{
    g_autofree char *own = g_build_filename(dir, name, NULL), *file = g_build_filename(own, "qmp.pid", NULL);
    int silent[2];
    assert_int_equal(pipe(silent), 0);
    pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        dup2(silent[0], 0); /* nobody ever writes to it */
        execlp("sh", "sh", "-c", "read answer; true", argument, NULL);
        _exit(1);
    }
    g_autofree char *text = g_strdup_printf("%d\n", (int)pid), *path = g_strdup_printf("/proc/%d/cmdline", (int)pid);
    g_autofree char *line = NULL;
    while (!g_file_get_contents(path, &line, NULL, NULL) || !g_str_has_prefix(line, "sh"))
        g_clear_pointer(&line, g_free);
    assert_int_equal(g_mkdir(own, 0700), 0);
    assert_true(g_file_set_contents(file, text, -1, NULL));
    return pid;
}

static void forget(const char *dir, const char *name)
{
    g_autofree char *own = g_build_filename(dir, name, NULL), *file = g_build_filename(own, "qmp.pid", NULL);

    assert_int_equal(g_unlink(file), 0);
    assert_int_equal(g_rmdir(own), 0);
}

static int end_of(pid_t pid)
{
    int status = 0;

    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WIFSIGNALED(status) ? WTERMSIG(status) : -1;
}

static void one_that_never_answers_is_ended(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-inquiry-XXXXXX", NULL);
    pid_t pid = begin(dir, "qmp-A1", "unix:/x/qmp-A1/qmp.monitor");
    IoInquiry inquiry = {0};

    (void)state;
    assert_false(io_inquiry_end(&inquiry, dir, 1000));
    assert_false(io_inquiry_end(&inquiry, dir, 1000 + IO_INQUIRY_PATIENCE_MS - 1));
    assert_int_equal(waitpid(pid, NULL, WNOHANG), 0);
    assert_true(io_inquiry_end(&inquiry, dir, 1000 + IO_INQUIRY_PATIENCE_MS));
    assert_int_equal(end_of(pid), SIGKILL);
    forget(dir, "qmp-A1");
    assert_false(io_inquiry_end(&inquiry, dir, 90000));
    assert_int_equal(g_rmdir(dir), 0);
}

/* Returns: when it was ended. */
static gint64 assert_ended_after(IoInquiry *inquiry, const char *dir, gint64 now_ms, gint64 timeout_ms)
{
    pid_t pid = begin(dir, "qmp-C3", "unix:/x/qmp-C3/qmp.monitor");

    assert_false(io_inquiry_end(inquiry, dir, now_ms));
    assert_false(io_inquiry_end(inquiry, dir, now_ms + timeout_ms - 1));
    assert_true(io_inquiry_end(inquiry, dir, now_ms + timeout_ms));
    assert_int_equal(end_of(pid), SIGKILL);
    forget(dir, "qmp-C3");
    assert_false(io_inquiry_end(inquiry, dir, now_ms + timeout_ms));
    return now_ms + timeout_ms;
}

static void each_kill_gives_the_next_probes_more_time(void **state)
{
    static const gint64 timeouts_s[] = {30, 60, 120, 240, 480, 480};
    g_autofree char *dir = g_dir_make_tmp("hactl-inquiry-XXXXXX", NULL);
    IoInquiry inquiry = {0};
    gint64 now_ms = 1000;

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(timeouts_s); i++)
        now_ms = assert_ended_after(&inquiry, dir, now_ms, timeouts_s[i] * 1000);
    assert_ended_after(&inquiry, dir, now_ms + IO_INQUIRY_MEMORY_MS, IO_INQUIRY_PATIENCE_MS);
    assert_int_equal(g_rmdir(dir), 0);
}

/* A directory that was left over, and a process that has its number today. */
static void another_process_is_let_live(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-inquiry-XXXXXX", NULL);
    pid_t pid = begin(dir, "qmp-B2", "somebody else");
    IoInquiry inquiry = {0};

    (void)state;
    assert_false(io_inquiry_end(&inquiry, dir, 0));
    assert_false(io_inquiry_end(&inquiry, dir, IO_INQUIRY_PATIENCE_MS));
    assert_int_equal(waitpid(pid, NULL, WNOHANG), 0);
    kill(pid, SIGTERM);
    assert_int_equal(end_of(pid), SIGTERM);
    forget(dir, "qmp-B2");
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_that_never_answers_is_ended),
        cmocka_unit_test(each_kill_gives_the_next_probes_more_time),
        cmocka_unit_test(another_process_is_let_live),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
