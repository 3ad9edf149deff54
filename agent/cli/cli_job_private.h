/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_job_private - between the files of cli_job: the end of a job calls what it learns, that what it tells. */
#ifndef CLI_JOB_PRIVATE_H
#define CLI_JOB_PRIVATE_H

#include "agent/cli/cli_job.h"

#define CLI_JOB_REMEDY_AGAIN "fix the cause, then run the command again"

/** cli_job_add_move - @from, @to: nullable. Returns: borrowed; it waits. */
CliJobMove *cli_job_add_move(CliJob *job, const char *vm, const char *from, const char *to);
/** cli_job_find_move - Returns: borrowed, NULL: the job has none of @vm. */
CliJobMove *cli_job_find_move(const CliJob *job, const char *vm);
/** cli_job_set_text - @text becomes a copy of @value, nullable. */
void cli_job_set_text(char **text, const char *value);

/** cli_job_learn - each VM's way as @view, which is sound, and its events have it; news of what has changed. */
void cli_job_learn(CliJob *job, const Hactl__View *view, gint64 now_ms);

/** cli_job_tell - @text: (transfer full). @lasting: as CliNews has it. */
void cli_job_tell(CliJob *job, CliColour colour, gboolean lasting, char *text);
/** cli_job_tell_move - it has come to its present state. */
void cli_job_tell_move(CliJob *job, CliJobMove *move);
/** cli_job_tell_called_back - @note: of the move's end. */
void cli_job_tell_called_back(CliJob *job, const Hactl__Note *note);

#endif
