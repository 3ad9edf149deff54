/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_stall.h"

#include "agent/setup/su_host.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <unistd.h>

#define POLL_US 5000UL
#define TRIES 400U

struct SuStall {
    int fd, ended, opened;
    guint delay_ms;
    GThread *thread;
};

static gpointer watch(gpointer data)
{
    SuStall *stall = data;
    gboolean opened = FALSE;
    /* Where it is permitted, this keeps a busy host from prolonging the delay. */
    (void)pthread_setschedparam(pthread_self(), SCHED_FIFO, &(struct sched_param){.sched_priority = 1});
    while (!opened && !g_atomic_int_get(&stall->ended)) {
        g_usleep(POLL_US);
        opened = fcntl(stall->fd, F_GETLEASE) != F_WRLCK;
    }
    g_atomic_int_set(&stall->opened, opened);
    if (opened)
        g_usleep(stall->delay_ms * 1000UL);
    close(stall->fd);
    return NULL;
}

/* The usual signal, SIGIO, would end the process. SIGURG is ignored. */
static gboolean take_lease(int fd)
{
    for (guint tries = 1; fcntl(fd, F_SETSIG, SIGURG) != 0 || fcntl(fd, F_SETLEASE, F_WRLCK) != 0; tries++) {
        if (errno != EAGAIN || tries == TRIES)
            return FALSE;
        g_usleep(POLL_US);
    }
    return TRUE;
}

SuStall *su_stall_new(const char *path, guint delay_ms, GError **error)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || !take_lease(fd)) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot take a lease on %s: %s; check that it is a local file, and that no program has it open", path,
            g_strerror(errno));
        if (fd >= 0)
            close(fd);
        return NULL;
    }
    SuStall *stall = g_new(SuStall, 1);
    *stall = (SuStall){.fd = fd, .delay_ms = delay_ms};
    stall->thread = g_thread_new("stall", watch, stall);
    return stall;
}

gboolean su_stall_has_begun(const SuStall *stall)
{
    return g_atomic_int_get(&stall->opened);
}

void su_stall_free(SuStall *stall)
{
    g_atomic_int_set(&stall->ended, TRUE);
    g_thread_join(stall->thread);
    g_free(stall);
}
