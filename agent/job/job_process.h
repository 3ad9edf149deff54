/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * job_process - the two processes of a job. The worker is forked before the command begins, so it checks and asks with
 * the admin's terminal, files and environment. Once it has detached, the first process only prints its log.
 */
#pragma once

#include <glib.h>

/** job_process_fork - returns only in the worker; the follower exits with its status. No thread may exist yet.
 * Returns: FALSE if there is no second process. */
gboolean job_process_fork(int log_fd);

/** job_process_detach - leave the terminal and the login session for the systemd scope of job @id.
 * @persists: Ctrl-C ends only the follower; otherwise the worker gets it. */
void job_process_detach(const char *id, gboolean persists);

/** job_process_release - the follower prints what is in the log now, and exits with 0. */
void job_process_release(void);

/** job_process_scope - Returns: (transfer full) the name of the unit. */
char *job_process_scope(const char *id);
