/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_run - run a command and wait for it. Any thread may; no main loop is needed, and none is iterated.
 *
 * The parameters are those of io_tool_run. A process that survives SIGKILL, as on dead storage, is abandoned a second
 * after its timeout. While it lives, the same command times out at once, so that periodic callers do not pile them up.
 */
#ifndef IO_RUN_H
#define IO_RUN_H

#include "agent/base/io_tool.h"

#define IO_RUN_QUICK_MS 60000u      /* for a command that normally returns at once, even on a busy host */
#define IO_RUN_NO_TIMEOUT G_MAXUINT /* for one that may prompt the admin, or that systemd limits */

/* What became of a command; its members count once io_run_wait has returned. */
typedef struct {
    gboolean done;
    IoToolOutcome outcome;
    int exit_code; /* on IO_TOOL_EXITED */
    char *out, *err;
    char *error; /* what went wrong, for an admin; NULL when it exited with 0 */
} IoRun;

/** io_run - Returns: (transfer full) never NULL. */
IoRun *io_run(const char *const *argv, const char *input, guint timeout_ms);
void io_run_free(IoRun *run);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoRun, io_run_free)

/** io_run_output - Returns: (transfer full) its standard output; NULL with @error unless it exited with 0. */
char *io_run_output(const char *const *argv, const char *input, guint timeout_ms, GError **error);

/** io_run_start, io_run_wait - io_run in two halves, for several commands at once. The thread that starts one must
 * wait for it before it frees it. */
IoRun *io_run_start(const char *const *argv, const char *input, guint timeout_ms);
void io_run_wait(IoRun *run);

#endif
