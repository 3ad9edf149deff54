/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_cleanup.h"

#include "agent/cli/cli_interrupt.h"

#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

CliCleanup cli_cleanup_begin(void)
{
    CliCleanup cleanup = {0};
    struct signalfd_siginfo info;
    while (cli_interrupt_fd() >= 0 && read(cli_interrupt_fd(), &info, sizeof info) > 0)
        cleanup.interrupted = TRUE;
    return cleanup;
}

void cli_cleanup_end(const CliCleanup *cleanup)
{
    if (cleanup->interrupted)
        (void)raise(SIGINT);
}
