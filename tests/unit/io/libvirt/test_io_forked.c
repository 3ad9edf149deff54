/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Real processes: this program is the daemon, and its children hang as libvirt's do. */
#include "agent/io/libvirt/io_forked.h"

#include <linux/futex.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static const char *const OURS[] = {"libvirtd", "test_io_forked", NULL};
static const char *const OTHERS[] = {"libvirtd", NULL};

static void wait_for_lock(void)
{
    int held = 1;
    for (;;)
        syscall(SYS_futex, &held, FUTEX_WAIT_PRIVATE, 1, NULL, NULL, 0);
}

static void wait_for_signal(void)
{
    for (;;)
        pause();
}

static void become_another(void)
{
    execlp("sleep", "sleep", "600", NULL);
    _exit(1);
}

static pid_t child(void (*work)(void))
{
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        work();
        _exit(1);
    }
    return pid;
}

static int end_of(pid_t pid)
{
    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WIFSIGNALED(status) ? WTERMSIG(status) : -1;
}

static void a_child_that_waits_for_a_lock_is_ended_by_the_second_look(void **state)
{
    pid_t pid = child(wait_for_lock);
    IoForked last = {0};
    while (last.pid == 0) /* it may not have come to its lock yet */
        assert_false(io_forked_end(&last, OURS));
    assert_int_equal(last.pid, pid);
    assert_int_equal(waitpid(pid, NULL, WNOHANG), 0);
    assert_true(io_forked_end(&last, OURS));
    assert_int_equal(end_of(pid), SIGKILL);
    assert_false(io_forked_end(&last, OURS));
    assert_int_equal(last.pid, 0);
}

static void another_one_than_last_time_is_given_time(void **state)
{
    pid_t pid = child(wait_for_lock);
    IoForked last = {0};
    while (last.pid == 0)
        io_forked_end(&last, OURS);
    last.born--;
    assert_false(io_forked_end(&last, OURS));
    kill(pid, SIGTERM);
    assert_int_equal(end_of(pid), SIGTERM);
}

static void any_other_process_is_left_alone(void **state)
{
    void (*const works[])(void) = {wait_for_signal, become_another};
    IoForked last = {0};
    for (guint i = 0; i < G_N_ELEMENTS(works); i++) {
        pid_t pid = child(works[i]);
        for (guint look = 0; look < 20; look++) {
            assert_false(io_forked_end(&last, OURS));
            g_usleep(1000);
        }
        kill(pid, SIGTERM);
        assert_int_equal(end_of(pid), SIGTERM);
    }
    pid_t pid = child(wait_for_lock);
    for (guint look = 0; look < 20; look++) {
        assert_false(io_forked_end(&last, OTHERS));
        g_usleep(1000);
    }
    kill(pid, SIGTERM);
    assert_int_equal(end_of(pid), SIGTERM);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_child_that_waits_for_a_lock_is_ended_by_the_second_look),
        cmocka_unit_test(another_one_than_last_time_is_given_time),
        cmocka_unit_test(any_other_process_is_left_alone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
