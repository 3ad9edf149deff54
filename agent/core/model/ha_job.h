/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_job - the record of a long command (agent/job/job.h), of which every host has a copy. Pure. */
#pragma once

#include "agent/core/util/ha_field.h"

#define HA_JOB_ID_CHARS 8U
#define HA_JOBS_KEPT 100U /* of those that have ended */
#define HA_JOBS_PER_REPORT 4U
#define HA_JOB_LOG_BYTES 16384U /* of a longer log the end is kept */
#define HA_JOB_OUT "1 "         /* begins a log line from standard output */
#define HA_JOB_ERR "2 "
#define HA_JOB_BY_SIGNAL "a signal" /* canceled_by, if it was no command of hactl's */

/* The numbers are stored and sent. */
typedef enum {
    HA_JOB_RUNNING,
    HA_JOB_INTERRUPTED, /* an admin has to resume or cancel it */
    HA_JOB_CANCELLED,
    HA_JOB_FAILED,
    HA_JOB_DONE,
    HA_JOB_STATES
} HaJobState;

/* A file or volume that no VM has, or has for certain. */
typedef struct {
    char *path;
    char *identity;      /* nullable: as in CliVolume */
    gboolean disposable; /* it holds nothing that anybody wants to keep */
    gboolean temporary;  /* a directory on the job's host, which that host removes by itself */
} HaJobFile;

/* The table in ha_job.c describes the members that admins see. */
typedef struct {
    char *id; /* first: sorted by it */
    char *command, *subject, *node, *user;
    HaJobState state;
    gint64 started_s, ended_s;
    char *step;
    guint32 progress_permille, exit_code;
    char *result, *unfinished;
    char *canceled_by; /* nullable */
    GPtrArray *files;  /* HaJobFile* */
    gboolean cancelable, resumable;

    gboolean local;      /* only its own host can resume it */
    gboolean closed;     /* it was interrupted, and another command has ended it */
    char *lock;          /* nullable: two jobs with the same lock do not run at once */
    char *topic;         /* nullable: a job that succeeds ends the interrupted ones with its topic */
    gint64 away_until_s; /* until then its host may be offline, because the job restarts the cluster services */
    guint32 pid;
    guint64 version;    /* grows with each change that the worker makes */
    guint64 checkpoint; /* the last version that has to survive a power failure */
    guint32 log_lines;  /* including those that were dropped */

    /* These are not sent to viewers. */
    GPtrArray *log;   /* char* */
    GPtrArray *words; /* char*: the command line that resumes it, URI-escaped */
    char *directory;  /* nullable: in which to run that */

    gboolean orphaned; /* not in the record: a client found that the VM which it needs to resume is gone */
} HaJob;

extern const HaRecord ha_job_record, ha_job_file_record;

void ha_job_free(HaJob *job);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaJob, ha_job_free)

const char *ha_job_state_word(guint state);
gboolean ha_job_has_ended(const HaJob *job);
/** ha_job_id_valid - IDs become the names of files and systemd units. */
gboolean ha_job_id_valid(const char *id);
/** ha_job_title - "storage move web1". Returns: (transfer full). */
char *ha_job_title(const HaJob *job);

/** ha_job_is_storage_move - operators may cancel it while it runs, because they may cancel the copy of a disk. */
gboolean ha_job_is_storage_move(const HaJob *job);
/** ha_job_vm - Returns: borrowed: its subject if that is a VM, else NULL. */
const char *ha_job_vm(const HaJob *job);
/** ha_job_cancel_news - @before, @job: two successive copies of one record. Returns: (transfer full) a sentence if it
 * was canceled between them, else NULL. */
char *ha_job_cancel_news(const HaJob *before, const HaJob *job);

/* How a job's command has ended. */
typedef enum {
    HA_JOB_END_SUCCESS,
    HA_JOB_END_CANCEL,
    HA_JOB_END_NO_DAEMON, /* it failed because hactld was stopped */
    HA_JOB_END_ERROR,
} HaJobEnd;

/** ha_job_state_after - work that is half done makes it interrupted, whatever ended it. */
HaJobState ha_job_state_after(const HaJob *job, HaJobEnd end);
/** ha_job_state_seen - by another host. @host_off: the job's host is known to be offline, not just lost. */
HaJobState ha_job_state_seen(const HaJob *job, gboolean host_off, gint64 now_s);

/** ha_job_compare - of two copies of one record. Returns: above 0 if @a replaces @b, below 0 for the reverse. */
int ha_job_compare(const HaJob *a, const HaJob *b);
/** ha_job_set_log - take the complete lines of @text. */
void ha_job_set_log(HaJob *job, const char *text);

/** ha_jobs_new - Returns: (transfer full) an empty array that owns its jobs. */
GPtrArray *ha_jobs_new(void);
/** ha_jobs_oldest - the first to be forgotten, if at least @count jobs have ended. Closed jobs are counted apart: a
 * host that returns after weeks still has to learn of them. Returns: borrowed, nullable. */
const HaJob *ha_jobs_oldest(const GPtrArray *jobs, gboolean closed, guint count);
