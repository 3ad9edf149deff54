/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_job - the files of jobs. A worker writes its record ID and its log ID.log in ST_JOB_RUNS, and has the log locked
 * for as long as it lives. hactld keeps the records of all hosts, with their logs, in ST_JOBS.
 */
#pragma once

#include "agent/core/model/ha_job.h"

/** io_job_read - Returns: (transfer full); NULL and @error if it is missing or damaged. */
HaJob *io_job_read(const char *directory, const char *id, GError **error);
gboolean io_job_write(const char *directory, const HaJob *job, GError **error);
/** io_job_remove - the record and the log, if they exist. */
void io_job_remove(const char *directory, const char *id);
/** io_job_ids - Returns: (transfer full) of the records in @directory. */
GStrv io_job_ids(const char *directory);

/** io_job_log_path - Returns: (transfer full). */
char *io_job_log_path(const char *directory, const char *id);
/** io_job_is_alive - is the worker running? */
gboolean io_job_is_alive(const char *directory, const char *id);
