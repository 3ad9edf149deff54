/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * job - a long command that outlives its terminal, and that every host can see (docs/jobs.md).
 *
 * A command whose CliVerb has `.job` checks and asks as usual, and calls job_begin() before its first change. From then
 * on it has no standard input, its output goes to the log, and cli_interrupt.h tells it of a cancellation. The job ends
 * with the command. In a command that is no job, and in a dry run, the functions here record nothing.
 */
#pragma once

#include "agent/cli/line/cli_verb.h"
#include "agent/core/model/ha_job.h"

#define JOB_SETUP "setup" /* the lock of the jobs that change the cluster's members, keys or fencing */

typedef enum {
    JOB_REPEATABLE = 1 << 0, /* the same command line resumes it */
    JOB_LOCAL = 1 << 1,      /* but only on this host */
    JOB_PERSISTS = 1 << 2, /* Ctrl-C only detaches, and a shutdown of the host interrupts it instead of canceling it */
    JOB_UNCANCELABLE = 1 << 3,
    JOB_OWN_WAIT = 1 << 4, /* the command gives --wait=no its meaning, if need be with job_process_release() */
} JobFlags;

/* All pointers are nullable, and those without a comment are as in HaJob. */
typedef struct {
    const char *subject, *lock;
    const char *topic; /* by default the command and the subject, if the job can be resumed */
    guint flags;
    const char *const *resume;       /* hactl's arguments that resume it, instead of JOB_REPEATABLE */
    const char *temporary;           /* a directory that the checks have created */
    const char *id, *command, *user; /* for a worker that acts for a command on another host */
} JobSpec;

/** job_main - cli_verb_run() for a command that has `.job`. */
CliExit job_main(const CliVerb *const *all, const CliVerb *verb, char *const *argv);

/** job_begin - a second call does nothing. Returns: FALSE if it cannot be recorded, or another job has its lock. */
gboolean job_begin(const JobSpec *spec, GError **error);

/** job_begin_setup - of a repeatable change of the cluster's members, keys or fencing. These exclude each other. */
gboolean job_begin_setup(const char *subject, const char *topic, GError **error);

/** job_is_detached - has it begun, and left its terminal? */
gboolean job_is_detached(void);

/** job_step - what it does now, such as "copying disk vda". The hosts learn it within two seconds. */
void job_step(const char *format, ...) G_GNUC_PRINTF(1, 2);
void job_progress(guint32 permille);

/* What an interruption would leave. All hosts know it when these return TRUE. A job that fails before job_settled(),
 * with such a text or file, counts as interrupted. */

/** job_unfinished - @text: a clause, such as "watchdog fencing is off". */
gboolean job_unfinished(const char *text, GError **error);
/** job_file - add it, or replace the one with its path. Name a file before it is created. */
gboolean job_file(const HaJobFile *file, GError **error);
/** job_keep_files - none is disposable any more: a VM is about to get them. */
gboolean job_keep_files(GError **error);
/** job_host_away - this host may be offline for so long, and the job goes on. */
gboolean job_host_away(gint64 for_s, GError **error);
void job_file_gone(const char *path);
void job_settled(void);
/** job_canceled - its work was canceled, so it does not count as failed. */
void job_canceled(void);

/** job_path_is_reserved - would canceling another job delete a volume at @path? Not every kind of storage can
 * tell it from an earlier one of that name. */
gboolean job_path_is_reserved(const char *path);

/** job_resume - run the command line of the interrupted job @old, and close @old if that succeeds. */
CliExit job_resume(const CliRun *run, const HaJob *old, GError **error);
/** job_is_resumed - then it is no error that the work is done already. */
gboolean job_is_resumed(void);
/** job_close - end an interrupted job of any host. @state: HA_JOB_DONE or HA_JOB_CANCELLED. */
gboolean job_close(const char *id, HaJobState state, GError **error);

/** job_print_started - the result of --wait=no. */
void job_print_started(const char *id, gboolean json);
