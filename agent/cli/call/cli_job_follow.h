/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_job_follow - wait for a job of any host. hactld pushes each change. */
#pragma once

#include "agent/core/model/ha_job.h"

typedef void (*CliJobChanged)(const HaJob *job, gpointer data);

/** cli_job_follow - @grace_ms: for how long the job may be missing or interrupted. @changed: nullable.
 * Returns: (transfer full) the job when it is no longer running; NULL with CLI_EXIT_UNKNOWN if it is missing, with
 * CLI_EXIT_INTERRUPTED after Ctrl-C, or with the error of the connection. */
HaJob *cli_job_follow(const char *id, gint64 grace_ms, CliJobChanged changed, gpointer data, GError **error);

/** cli_job_await_record - wait until this host knows a job that another has begun, so that its ID can be used. */
gboolean cli_job_await_record(const char *id, gint64 patience_ms, const char *title, GError **error);

/** cli_job_fetch_log - Returns: (transfer full) @job with its log, which is empty for a viewer. */
HaJob *cli_job_fetch_log(const HaJob *job, GError **error);

/** cli_job_set_interrupted - an error with the command that ends the interrupted @job. */
void cli_job_set_interrupted(const HaJob *job, GError **error);
