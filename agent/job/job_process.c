/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/job/job_process.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_screen.h"
#include "agent/core/model/ha_job.h"
#include "agent/io/io_job.h"
#include "agent/setup/su_service.h"
#include "agent/state/st_file.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define READ_NS 50000000L
#define SCOPE_MS 30000
#define SCOPE_POLL_US 5000

/* In memory that both processes see. The worker sets each flag after the members that it stands for. */
typedef struct {
    int log_fd;
    char id[HA_JOB_ID_CHARS + 1];
    gboolean persists;
    gint detached;
    off_t released_at;
    gint released;
} Shared;

static Shared *shared;

/* ---- the follower ---- */

/* @line: what has been read of the next one. */
static void print_log(off_t *offset, GString *line)
{
    char chunk[BUFSIZ];
    for (gssize len; (len = pread(shared->log_fd, chunk, sizeof chunk, *offset)) > 0;)
        for (gssize i = 0; i < len; i++, (*offset)++) {
            if (g_atomic_int_get(&shared->released) && *offset >= shared->released_at)
                return;
            if (chunk[i] != '\n') {
                g_string_append_c(line, chunk[i]);
                continue;
            }
            cli_screen_replay(line->str);
            g_string_truncate(line, 0);
        }
}

static int exit_of(int status)
{
    if (WIFEXITED(status))
        return WEXITSTATUS(status);
    if (!g_atomic_int_get(&shared->detached))
        return 128 + WTERMSIG(status);
    fprintf(stderr, "hactl: job %s was killed by signal %d; run 'hactl job show %s' to see what is left to do\n",
        shared->id, WTERMSIG(status), shared->id);
    return CLI_EXIT_FAILED;
}

static void sign_cancellation(void)
{
    g_autofree char *by = cli_client_caller();
    g_autoptr(GError) error = NULL;
    if (!io_job_mark_canceled(ST_JOB_RUNS, shared->id, by, &error))
        cli_error_warn("cannot record who canceled the job", error->message);
}

static int follow(pid_t worker, const sigset_t *signals)
{
    g_autoptr(GString) line = g_string_new(NULL);
    for (off_t offset = 0;;) {
        siginfo_t info;
        int status = 0;
        gboolean interrupted = sigtimedwait(signals, &info, &(struct timespec){.tv_nsec = READ_NS}) == SIGINT;
        gboolean ended = waitpid(worker, &status, WNOHANG) == worker, released = g_atomic_int_get(&shared->released);
        gboolean detached = g_atomic_int_get(&shared->detached);
        print_log(&offset, line);
        if (released || ended)
            return released ? CLI_EXIT_DONE : exit_of(status);
        if (interrupted && detached && shared->persists) {
            fprintf(stderr,
                "hactl: interrupted: the job continues; run 'hactl job follow %s' to follow it, or 'hactl job cancel "
                "%s' to cancel it\n",
                shared->id, shared->id);
            return CLI_EXIT_INTERRUPTED;
        }
        if (interrupted && detached)
            sign_cancellation();
        if (interrupted && (detached || info.si_code != SI_KERNEL)) /* else the terminal has sent it to both */
            kill(worker, SIGINT);
    }
}

gboolean job_process_fork(int log_fd)
{
    sigset_t signals, before;
    Shared *memory = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED)
        return FALSE;
    shared = memory;
    shared->log_fd = log_fd;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGCHLD);
    signal(SIGCHLD, SIG_DFL);
    sigprocmask(SIG_BLOCK, &signals, &before);
    pid_t worker = fork();
    if (worker > 0) {
        int status = follow(worker, &signals);
        if (status == CLI_EXIT_DONE && ferror(stdout)) {
            fputs("hactl: cannot write to standard output; check for a full disk or a closed pipe\n", stderr);
            status = CLI_EXIT_FAILED;
        }
        exit(status);
    }
    sigprocmask(SIG_SETMASK, &before, NULL);
    if (worker == 0)
        prctl(PR_SET_PDEATHSIG, SIGTERM);
    return worker == 0;
}

/* ---- the worker ---- */

char *job_process_scope(const char *id)
{
    return g_strdup_printf("hactl-job-%s.scope", id);
}

/* At a shutdown the scope is stopped before hactld, which can then report the interruption. */
static void enter_scope(const char *id)
{
    g_autofree char *scope = job_process_scope(id), *pid = g_strdup_printf("%d", (int)getpid());
    const char *const argv[] = {"busctl", "call", "org.freedesktop.systemd1", "/org/freedesktop/systemd1",
        "org.freedesktop.systemd1.Manager", "StartTransientUnit", "ssa(sv)a(sa(sv))", scope, "fail", "3", "PIDs", "au",
        "1", pid, "CollectMode", "s", "inactive-or-failed", "After", "as", "1", "hactld.service", "0", NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, SCOPE_MS);
    for (gint64 until_ms = cli_interrupt_now_ms() + SCOPE_MS; !run->error && cli_interrupt_now_ms() < until_ms;
         g_usleep(SCOPE_POLL_US)) {
        g_autofree char *groups = st_file_read("/proc/self/cgroup");
        if (groups && strstr(groups, scope))
            return;
    }
    cli_error_warn("the job has no systemd unit, and may end with your login session",
        run->error ? run->error : "systemd did not respond");
}

void job_process_detach(const char *id, gboolean persists)
{
    int null = open("/dev/null", O_RDWR | O_CLOEXEC);
    prctl(PR_SET_PDEATHSIG, 0);
    setsid();
    g_strlcpy(shared->id, id, sizeof shared->id);
    shared->persists = persists;
    g_atomic_int_set(&shared->detached, TRUE);
    fflush(stdout);
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
        dup2(null, fd);
    close(null);
    cli_screen_log(shared->log_fd);
    if (su_service_has_systemd())
        enter_scope(id);
}

void job_process_release(void)
{
    if (!shared || shared->released)
        return;
    fflush(stdout);
    shared->released_at = lseek(shared->log_fd, 0, SEEK_END);
    g_atomic_int_set(&shared->released, TRUE);
}
