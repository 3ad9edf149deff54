/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_front.h"

#include "resource-agents/common/ra_env.h"
#include "resource-agents/common/ra_inbound.h"
#include "resource-agents/common/ra_qemu.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define CANT_EXEC 126 /* as a shell says it */
#define CANT_LOAD 127 /* the dynamic linker's */
#define AGAIN_MS 500

static volatile sig_atomic_t agent;

static void pass_on(int signal_number)
{
    if (agent > 0)
        kill(agent, signal_number);
}

/* It ends with us, whoever ends us. */
static pid_t begin(const RaFront *front)
{
    pid_t self = getpid();
    sigset_t ours, before;

    sigemptyset(&ours);
    sigaddset(&ours, SIGTERM);
    sigaddset(&ours, SIGINT);
    sigprocmask(SIG_BLOCK, &ours, &before);
    pid_t pid = fork();
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        sigprocmask(SIG_SETMASK, &before, NULL);
        if (getppid() == self)
            execl(front->program, front->program, front->action, (char *)NULL);
        _exit(CANT_EXEC);
    }
    agent = pid;
    sigprocmask(SIG_SETMASK, &before, NULL);
    return pid;
}

/* On hung storage, the absence of a process proves nothing (ra_hang.h). */
static gboolean is_hung(const RaFront *front)
{
    g_autofree char *dir = front->run_dir ? st_file_below(front->run_dir, ST_HUNG) : NULL;
    g_autofree char *path = dir ? st_file_of(dir, front->vm) : NULL;

    return path && g_file_test(path, G_FILE_TEST_EXISTS);
}

static gboolean is_too_slow(const RaFront *front, pid_t pid)
{
    struct pollfd ended = {.fd = front->late_us ? pidfd_open(pid, 0) : -1, .events = POLLIN};
    int n_ready = -1;

    if (ended.fd < 0)
        return FALSE;
    do
        n_ready = poll(&ended, 1, (int)CLAMP((front->late_us - g_get_monotonic_time()) / 1000, 0, G_MAXINT));
    while (n_ready < 0 && errno == EINTR);
    close(ended.fd);
    return n_ready == 0;
}

/* To a recurring monitor, a missing QEMU may be a migration or a requested shutdown. Only the agent proper can tell. */
static gboolean process_decides(const RaFront *front)
{
    pid_t pid = 0;
    RaQemu qemu = {front->proc_dir, front->run_dir, front->vm, NULL};

    return front->probe ? !is_hung(front) : ra_qemu_find(&qemu, &pid) == RA_QEMU_ALIVE;
}

/* Returns: what it said; -1: it has not begun; -2: it died, or was killed here. */
static int run(const RaFront *front)
{
    int status = 0;
    pid_t pid = begin(front);

    if (pid > 0 && is_too_slow(front, pid) && process_decides(front)) {
        fprintf(stderr, "the %s is about to time out, so its result is based on the QEMU process alone\n",
            front->probe ? "probe" : "monitor");
        kill(pid, SIGKILL); /* not waited for: it may be stuck in the kernel */
        agent = 0;
        return front->probe ? -2 : RA_OK;
    }
    while (pid > 0 && waitpid(pid, &status, 0) < 0)
        ;
    agent = 0;
    if (pid < 0 || (WIFEXITED(status) && (WEXITSTATUS(status) == CANT_EXEC || WEXITSTATUS(status) == CANT_LOAD)))
        return -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -2;
}

static gboolean looks(const char *action)
{
    return strcmp(action, "monitor") == 0 || strcmp(action, "status") == 0;
}

/* Without libvirt there is this much to say. Returns: an RaExit; -1: nothing. */
static int answer(const RaFront *front)
{
    pid_t pid = 0;
    RaQemu qemu = {front->proc_dir, front->run_dir, front->vm, NULL};

    if (front->probe && ra_inbound_find(&qemu) == RA_INBOUND_COPYING)
        return RA_NOT_RUNNING;
    ra_qemu_remember(&qemu);
    RaQemuState state = ra_qemu_await(&qemu, front->end_us, &pid);
    if (looks(front->action))
        return state == RA_QEMU_ALIVE ? RA_OK : state == RA_QEMU_GONE ? RA_NOT_RUNNING : RA_ERR_GENERIC;
    if (strcmp(front->action, "start") == 0) /* an adoption: the stop after a failure would cost the host */
        return state == RA_QEMU_ALIVE ? RA_OK : -1;
    return strcmp(front->action, "stop") == 0 && state == RA_QEMU_GONE ? RA_OK : -1;
}

int ra_front_run(const RaFront *front)
{
    struct sigaction action = {.sa_handler = pass_on, .sa_flags = SA_RESTART};
    int said, instead;

    sigemptyset(&action.sa_mask);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    while ((said = run(front)) < 0) {
        instead = answer(front);
        if (instead >= 0)
            return instead;
        if (said == -2 || g_get_monotonic_time() + AGAIN_MS * 1000 >= front->end_us) {
            fprintf(stderr,
                "ocf-exit-reason:the resource agent of hactl %s on this host; reinstall the hactl package\n",
                said == -2 ? "crashed or was killed" : "cannot be executed");
            return strcmp(front->action, "start") == 0 ? RA_ERR_INSTALLED : RA_ERR_GENERIC;
        }
        g_usleep(AGAIN_MS * 1000);
    }
    return said;
}
