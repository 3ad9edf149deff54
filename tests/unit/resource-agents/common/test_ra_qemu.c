/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Nothing in the agent says "not running" or "stopped" while a thread of the VM's QEMU is left. */
#include "tests/unit/support/ra_world.h"

#include "resource-agents/common/ra_after.h"
#include "resource-agents/common/ra_hang.h"
#include "resource-agents/vm/ra_front.h"

#include <arpa/inet.h>
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define FAKE_PID "2147483000" /* above the kernel's limit: no real process can be hit */
#define LIBVIRT "test:///default"
#define NO_LIBVIRT "test:///nonexistent"
#define PATIENCE_US (60 * (gint64)G_USEC_PER_SEC)

static const char QEMU[] = "qemu-system-x86_64\0-name\0guest=web1\0";

/* ---- a made-up /proc ---- */

static void put(const World *world, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(world->proc, FAKE_PID, name, NULL), *dir = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

static void put_stat(const World *world, const char *name, char state, guint threads, guint start)
{
    g_autofree char *text =
        g_strdup_printf("1 (qemu) x) %c 1 1 1 0 -1 4194308 0 0 0 0 0 0 0 0 20 0 %u 0 %u 0 0\n", state, threads, start);

    put(world, name, text);
}

/* A monitor has seen the process. Then its main thread has exited, and another thread is left in @state. */
static void exits(const World *world, char state)
{
    g_auto(RaEnv) env = env_for(world, NO_LIBVIRT, "web1", NULL);

    write_cmdline(world, FAKE_PID, QEMU, sizeof QEMU - 1);
    put_stat(world, "stat", 'S', 5, 100);
    assert_int_equal(ra_monitor(&env), RA_OK);
    write_cmdline(world, FAKE_PID, "", 0);
    put_stat(world, "stat", 'Z', 2, 100);
    put_stat(world, "task/1/stat", 'Z', 2, 100);
    put_stat(world, "task/2/stat", state, 2, 100);
    put(world, "task/2/fd/9", "an image");
    put(world, "task/2/fdinfo/9", "pos:\t0\nflags:\t02100002\n");
}

static RaExit run(const World *world, RaExit (*action)(const RaEnv *env), const char *uri, gboolean probe)
{
    g_auto(RaEnv) env = env_for(world, uri, "web1", NULL);

    env.probe = probe;
    env.end_us = env.begin_us + G_USEC_PER_SEC;
    return action(&env);
}

static int run_front(const World *world, const char *action)
{
    RaFront front = {"/nonexistent", world->proc, action, "web1", g_get_monotonic_time(), world->dir};

    return ra_front_run(&front);
}

static void a_thread_that_waits_for_a_disk_is_not_gone(void **state)
{
    const World *world = *state;
    RaAfter after = {world->dir, "/nonexistent", world->proc, "web1", "web1"};

    exits(world, 'D');
    assert_int_equal(run(world, ra_stop, LIBVIRT, FALSE), RA_ERR_GENERIC);
    assert_int_equal(run(world, ra_stop, NO_LIBVIRT, FALSE), RA_ERR_GENERIC);
    assert_int_equal(run(world, ra_monitor, LIBVIRT, FALSE), RA_ERR_GENERIC);
    assert_int_equal(run(world, ra_monitor, LIBVIRT, TRUE), RA_ERR_GENERIC);
    assert_int_equal(run(world, ra_monitor, NO_LIBVIRT, TRUE), RA_ERR_GENERIC);
    assert_int_equal(run_front(world, "stop"), RA_ERR_GENERIC);
    assert_int_equal(run_front(world, "monitor"), RA_ERR_GENERIC);
    ra_after_left(world->dir, "web1");
    assert_false(ra_after_is_done(&after, "stop"));

    put_stat(world, "stat", 'Z', 1, 100); /* the last thread has exited, and nobody has reaped the process yet */
    assert_int_equal(run(world, ra_monitor, LIBVIRT, TRUE), RA_NOT_RUNNING);
    assert_int_equal(run(world, ra_stop, LIBVIRT, FALSE), RA_OK);
    assert_int_equal(run_front(world, "stop"), RA_OK);
}

static void a_pid_that_was_used_again_is_another_process(void **state)
{
    exits(*state, 'D');
    put_stat(*state, "stat", 'S', 2, 101);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_OK);
}

static void freeing_memory_does_not_fail_a_stop(void **state)
{
    exits(*state, 'R');
    put_stat(*state, "task/3/stat", 'D', 3, 100);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_ERR_GENERIC);
    put_stat(*state, "task/3/stat", 'X', 3, 100);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_OK);
    assert_int_equal(run(*state, ra_monitor, LIBVIRT, TRUE), RA_NOT_RUNNING);
}

/* ---- storage that hangs ---- */

static void mark_hung(const World *world, gint64 age_ms, gint64 due_in_ms, gboolean outlives_qemu)
{
    gint64 now_ms = g_get_monotonic_time() / 1000;
    HaHangMark mark = {now_ms - age_ms, now_ms + due_in_ms, outlives_qemu};
    g_autofree char *dir = g_build_filename(world->dir, "hung", NULL);
    g_autofree char *path = g_build_filename(dir, "web1", NULL), *text = ha_hang_mark_format(&mark);

    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

static void a_hung_vm_passes_its_monitor_and_fails_its_stop_at_once(void **state)
{
    g_auto(RaEnv) env = env_for(*state, NO_LIBVIRT, "web1", NULL);

    write_cmdline(*state, FAKE_PID, QEMU, sizeof QEMU - 1);
    mark_hung(*state, 0, 0, FALSE);
    assert_int_equal(run(*state, ra_monitor, LIBVIRT, FALSE), RA_OK); /* this libvirt would not know the VM */
    env.end_us = env.begin_us + 5 * PATIENCE_US;
    assert_int_equal(ra_stop(&env), RA_ERR_GENERIC);
    assert_true(g_get_monotonic_time() < env.begin_us + PATIENCE_US);
}

static void writes_that_the_kernel_holds_outlive_qemu(void **state)
{
    mark_hung(*state, 0, 0, FALSE);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_OK);
    mark_hung(*state, 0, 0, TRUE);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_ERR_GENERIC);
    assert_int_equal(run(*state, ra_monitor, LIBVIRT, TRUE), RA_ERR_GENERIC);
    mark_hung(*state, 0, 60000, TRUE);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_ERR_GENERIC);
    mark_hung(*state, HA_HANG_MARK_VALID_MS + 1, 0, TRUE);
    assert_int_equal(run(*state, ra_stop, LIBVIRT, FALSE), RA_OK);
}

/* ---- a real process: this program, under QEMU's name ---- */

static void *stay(void *data)
{
    for (;;)
        pause();
    return data;
}

/* SIGUSR1, which the parent has blocked, ends the main thread alone. */
static void be_qemu(void)
{
    pthread_t thread;
    sigset_t wanted;
    int got = 0;

    sigemptyset(&wanted);
    sigaddset(&wanted, SIGUSR1);
    pthread_create(&thread, NULL, stay, NULL);
    sigwait(&wanted, &got);
    pthread_exit(NULL);
}

static void await_state(const RaQemu *qemu, RaQemuState wanted)
{
    gint64 until_us = g_get_monotonic_time() + PATIENCE_US;
    pid_t pid = 0;

    while (ra_qemu_find(qemu, &pid) != wanted) {
        assert_true(g_get_monotonic_time() < until_us);
        g_usleep(1000);
    }
}

static pid_t spawn(const RaQemu *qemu)
{
    g_autofree char *name = g_strconcat("guest=", qemu->vm, NULL);
    pid_t pid = fork();

    if (pid == 0) {
        sigset_t blocked;

        sigemptyset(&blocked);
        sigaddset(&blocked, SIGUSR1);
        pthread_sigmask(SIG_BLOCK, &blocked, NULL);
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        execl("/proc/self/exe", "qemu-system-test", "-name", name, NULL);
        _exit(127);
    }
    await_state(qemu, RA_QEMU_ALIVE);
    return pid;
}

static void a_process_outlives_its_main_thread(void **state)
{
    g_autofree char *vm = g_strdup_printf("test-%d", getpid());
    RaQemu qemu = {"/proc", ((const World *)*state)->dir, vm, NULL};
    pid_t pid = spawn(&qemu), seen = 0;

    ra_qemu_remember(&qemu);
    kill(pid, SIGUSR1);
    await_state(&qemu, RA_QEMU_EXITING);
    assert_int_equal(ra_qemu_await(&qemu, g_get_monotonic_time(), &seen), RA_QEMU_EXITING);
    assert_int_equal(seen, pid);
    kill(pid, SIGKILL);
    await_state(&qemu, RA_QEMU_GONE);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
}

static void unsent_data_dies_with_the_process(void **state)
{
    static char data[1 << 16];
    g_autofree char *vm = g_strdup_printf("test-%d", getpid());
    RaQemu qemu = {"/proc", ((const World *)*state)->dir, vm, NULL};
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    gssize n, unsent = 0;

    assert_int_equal(bind(listener, (struct sockaddr *)&address, len) || listen(listener, 1), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&address, &len), 0);
    assert_int_equal(connect(client, (struct sockaddr *)&address, len), 0);
    int server = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
    while ((n = send(client, data, sizeof data, MSG_DONTWAIT)) > 0)
        unsent += n;
    pid_t pid = spawn(&qemu);
    close(client);

    gboolean permitted = ra_qemu_drop_unsent(&qemu);
    kill(pid, SIGKILL);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
    while ((n = read(server, data, sizeof data)) > 0)
        unsent -= n;
    int why = errno;
    close(server);
    close(listener);
    if (!permitted && geteuid() != 0)
        skip(); /* Yama lets only root take another process's descriptors */
    assert_int_equal(n, -1);
    assert_int_equal(why, ECONNRESET);
    assert_true(unsent > 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(a_thread_that_waits_for_a_disk_is_not_gone),
        WORLD_TEST(a_pid_that_was_used_again_is_another_process),
        WORLD_TEST(freeing_memory_does_not_fail_a_stop),
        WORLD_TEST(a_hung_vm_passes_its_monitor_and_fails_its_stop_at_once),
        WORLD_TEST(writes_that_the_kernel_holds_outlive_qemu),
        WORLD_TEST(a_process_outlives_its_main_thread),
        WORLD_TEST(unsent_data_dies_with_the_process),
    };

    if (argc == 3 && g_str_equal(argv[1], "-name"))
        be_qemu();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
