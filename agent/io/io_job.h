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
/** io_job_remove - the record, the log and the mark of a cancellation, if they exist. */
void io_job_remove(const char *directory, const char *id);
/** io_job_ids - Returns: (transfer full) of the records in @directory. */
GStrv io_job_ids(const char *directory);

/** io_job_log_path - Returns: (transfer full). */
char *io_job_log_path(const char *directory, const char *id);
/** io_job_mark_canceled - record who cancels a running job. The first one counts. */
gboolean io_job_mark_canceled(const char *directory, const char *id, const char *by, GError **error);
/** io_job_canceled_by - Returns: (transfer full); NULL if nobody has. */
char *io_job_canceled_by(const char *directory, const char *id);
/** io_job_cancel - mark the job, and signal its worker. It is no error if it has ended, or cannot be canceled: the
 * caller sees that in the record. */
gboolean io_job_cancel(const char *directory, const char *id, const char *by, GError **error);

/** io_job_is_alive - is the worker running? */
gboolean io_job_is_alive(const char *directory, const char *id);
