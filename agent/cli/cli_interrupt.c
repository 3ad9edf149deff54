/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_interrupt.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/signalfd.h>
#include <termios.h>
#include <unistd.h>

static int interrupt_fd = -1;
static struct termios terminal; /* as it was */

/* Only the job in the foreground may change a terminal; any other would be stopped for it. */
static gboolean owns_terminal(void)
{
    return tcgetpgrp(STDERR_FILENO) == getpgrp();
}

static void restore_terminal(void)
{
    if (owns_terminal())
        tcsetattr(STDERR_FILENO, TCSANOW, &terminal);
}

/* At Ctrl-C a terminal throws away what is on its way to the screen. That may be what hactl says of it. */
static void keep_last_words(void)
{
    if (!owns_terminal() || tcgetattr(STDERR_FILENO, &terminal) != 0 || terminal.c_lflag & NOFLSH)
        return;
    struct termios keeping = terminal;
    keeping.c_lflag |= NOFLSH;
    if (tcsetattr(STDERR_FILENO, TCSANOW, &keeping) == 0)
        atexit(restore_terminal);
}

static void pass_to_main_thread(int number)
{
    tgkill(getpid(), getpid(), number);
}

/* A thread that is already running, such as one of libvirt's, does not get the new mask. The signal would be delivered
 * to it, and end the program. */
static void block(const sigset_t *set)
{
    const struct sigaction action = {.sa_handler = pass_to_main_thread, .sa_flags = SA_RESTART};
    sigprocmask(SIG_BLOCK, set, NULL);
    for (int number = 1; number < SIGRTMIN; number++)
        if (sigismember(set, number) == 1)
            sigaction(number, &action, NULL);
}

void cli_interrupt_catch(void)
{
    if (interrupt_fd >= 0)
        return;
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    interrupt_fd = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
    if (interrupt_fd < 0) /* out of descriptors: Ctrl-C keeps its usual meaning */
        return;
    block(&set);
    keep_last_words();
}

void cli_interrupt_catch_all(void)
{
    struct sigaction hangup;
    sigset_t set;
    cli_interrupt_catch();
    signal(SIGPIPE, SIG_IGN);
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    if (sigaction(SIGHUP, NULL, &hangup) == 0 && hangup.sa_handler != SIG_IGN)
        sigaddset(&set, SIGHUP);
    if (interrupt_fd >= 0 && signalfd(interrupt_fd, &set, 0) >= 0)
        block(&set);
}

void cli_interrupt_defer(gboolean defer)
{
    static int deferred_fd = -1;
    if (defer)
        deferred_fd = interrupt_fd;
    interrupt_fd = defer ? -1 : deferred_fd;
}

int cli_interrupt_fd(void)
{
    return interrupt_fd;
}

gboolean cli_interrupt_pending(void)
{
    struct pollfd fd = {.fd = interrupt_fd, .events = POLLIN};
    return poll(&fd, 1, 0) > 0;
}

gint64 cli_interrupt_now_ms(void)
{
    return g_get_monotonic_time() / 1000;
}

gboolean cli_interrupt_pause(gint64 until_ms)
{
    struct pollfd fd = {.fd = interrupt_fd, .events = POLLIN};
    for (;;) {
        gint64 left = until_ms - cli_interrupt_now_ms();
        if (left <= 0)
            return TRUE;
        if (poll(&fd, 1, (int)MIN(left, G_MAXINT)) > 0)
            return FALSE;
    }
}
