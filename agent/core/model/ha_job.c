/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_job.h"

#include <string.h>

static void file_free(gpointer file)
{
    ha_record_free(&ha_job_file_record, file);
}

static const HaField file_fields[] = {
    {HA_AT(HaJobFile, path), HA_FIELD_KEY, .doc = "of a file, a volume or a temporary directory"},
    {HA_AT(HaJobFile, identity), HA_FIELD_LABEL},
    {HA_AT(HaJobFile, disposable), HA_FIELD_YES_NO, .doc = "canceling the job deletes it, unless it is in use"},
    {HA_AT(HaJobFile, temporary), HA_FIELD_YES_NO, .doc = "the job's host removes it by itself"},
    {NULL},
};
const HaRecord ha_job_file_record = {file_fields, sizeof(HaJobFile), file_free};

static const HaField fields[] = {
    {HA_AT(HaJob, id), HA_FIELD_LABEL, .doc = "eight hexadecimal digits, drain:HOST or update"},
    {HA_AT(HaJob, command), HA_FIELD_LABEL, .doc = "without arguments, such as storage move"},
    {HA_AT(HaJob, subject), HA_FIELD_KEY, .doc = "the VM, pool or host"},
    {HA_AT(HaJob, node), HA_FIELD_NODE, .doc = "the host that runs the job"},
    {HA_AT(HaJob, user), HA_FIELD_USER, .doc = "who started it, as user@host"},
    {HA_AT(HaJob, state), HA_FIELD_WORD, .end = HA_JOB_STATES, .word = ha_job_state_word,
        .doc = "an interrupted job waits to be resumed or canceled"},
    {HA_AT(HaJob, started_s), HA_FIELD_TIME, .doc = "Unix time"},
    {HA_AT(HaJob, ended_s), HA_FIELD_TIME, HA_FIELD_OPTIONAL, .doc = "Unix time"},
    {HA_AT(HaJob, exit_code), HA_FIELD_NUMBER, HA_FIELD_DETAIL, .doc = "of the command"},
    {HA_AT(HaJob, step), HA_FIELD_TEXT, .doc = "what it is doing, or did last"},
    {HA_AT(HaJob, progress_permille), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .doc = "of that step"},
    {HA_AT(HaJob, result), HA_FIELD_TEXT, .doc = "the error, or who ended an interrupted job"},
    {HA_AT(HaJob, canceled_by), HA_FIELD_LABEL, .doc = "who canceled it, as user@host, or \"a signal\""},
    {HA_AT(HaJob, unfinished), HA_FIELD_TEXT, .doc = "what holds until the job is complete"},
    {HA_AT(HaJob, files), HA_FIELD_RECORD, .list = 256, .record = &ha_job_file_record,
        .doc = "what an interruption would leave behind"},
    {HA_AT(HaJob, cancelable), HA_FIELD_YES_NO, .doc = "while it runs"},
    {HA_AT(HaJob, resumable), HA_FIELD_YES_NO, .doc = "after an interruption"},
    {HA_AT(HaJob, local), HA_FIELD_YES_NO},
    {HA_AT(HaJob, closed), HA_FIELD_YES_NO},
    {HA_AT(HaJob, lock), HA_FIELD_KEY},
    {HA_AT(HaJob, topic), HA_FIELD_KEY},
    {HA_AT(HaJob, away_until_s), HA_FIELD_TIME},
    {HA_AT(HaJob, pid), HA_FIELD_NUMBER},
    {HA_AT(HaJob, version), HA_FIELD_NUMBER},
    {HA_AT(HaJob, checkpoint), HA_FIELD_NUMBER},
    {HA_AT(HaJob, log_lines), HA_FIELD_NUMBER},
    {HA_AT(HaJob, log), HA_FIELD_TEXT, .list = HA_JOB_LOG_BYTES},
    {HA_AT(HaJob, words), HA_FIELD_TEXT, .list = 4096},
    {HA_AT(HaJob, directory), HA_FIELD_KEY},
    {NULL},
};
const HaRecord ha_job_record = {fields, sizeof(HaJob), (GDestroyNotify)ha_job_free};

void ha_job_free(HaJob *job)
{
    ha_record_free(&ha_job_record, job);
}

const char *ha_job_state_word(guint state)
{
    static const char *const words[HA_JOB_STATES] = {"running", "interrupted", "cancelled", "failed", "done"};
    g_assert(state < HA_JOB_STATES);
    return words[state];
}

gboolean ha_job_has_ended(const HaJob *job)
{
    return job->state > HA_JOB_INTERRUPTED;
}

gboolean ha_job_id_valid(const char *id)
{
    return strlen(id) == HA_JOB_ID_CHARS && strspn(id, "0123456789abcdef") == HA_JOB_ID_CHARS;
}

char *ha_job_title(const HaJob *job)
{
    return g_strjoin(" ", job->command, job->subject, NULL);
}

gboolean ha_job_is_storage_move(const HaJob *job)
{
    return g_strcmp0(job->command, "storage move") == 0;
}

const char *ha_job_vm(const HaJob *job)
{
    return ha_job_is_storage_move(job) || g_str_has_prefix(job->command, "vm ") ||
                   g_str_has_prefix(job->command, "snapshot ")
               ? job->subject
               : NULL;
}

char *ha_job_cancel_news(const HaJob *before, const HaJob *job)
{
    gboolean half_done = job->state == HA_JOB_INTERRUPTED;
    if (!job->canceled_by || before->state == job->state || (job->state != HA_JOB_CANCELLED && !half_done))
        return NULL;
    g_autofree char *title = ha_job_title(job);
    return g_strdup_printf("job %s (%s), started by %s, was canceled by %s%s", job->id, title,
        job->user ? job->user : "an admin", job->canceled_by, half_done ? ", and its work is half done" : "");
}

HaJobState ha_job_state_after(const HaJob *job, HaJobEnd end)
{
    if (end == HA_JOB_END_SUCCESS)
        return HA_JOB_DONE;
    if (job->unfinished || job->files->len || end == HA_JOB_END_NO_DAEMON)
        return HA_JOB_INTERRUPTED;
    return end == HA_JOB_END_CANCEL ? HA_JOB_CANCELLED : HA_JOB_FAILED;
}

HaJobState ha_job_state_seen(const HaJob *job, gboolean host_off, gint64 now_s)
{
    return job->state == HA_JOB_RUNNING && host_off && job->away_until_s <= now_s ? HA_JOB_INTERRUPTED : job->state;
}

/* The version comes before the state, because systemd may restart an interrupted worker. */
int ha_job_compare(const HaJob *a, const HaJob *b)
{
    const guint64 keys[][2] = {{ha_job_has_ended(a), ha_job_has_ended(b)}, {a->version, b->version},
        {a->state, b->state}, {a->log_lines, b->log_lines}};
    for (guint i = 0; i < G_N_ELEMENTS(keys); i++)
        if (keys[i][0] != keys[i][1])
            return keys[i][0] > keys[i][1] ? 1 : -1;
    return 0;
}

void ha_job_set_log(HaJob *job, const char *text)
{
    const char *end = text + strlen(text);
    g_ptr_array_set_size(job->log, 0);
    job->log_lines = 0;
    for (const char *next; (next = strchr(text, '\n')); text = next + 1) {
        job->log_lines++;
        if (end - text <= HA_JOB_LOG_BYTES)
            g_ptr_array_add(job->log, g_strndup(text, (gsize)(next - text)));
    }
}

GPtrArray *ha_jobs_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_job_free);
}

const HaJob *ha_jobs_oldest(const GPtrArray *jobs, gboolean closed, guint count)
{
    const HaJob *oldest = NULL;
    guint n = 0;
    for (guint i = 0; i < jobs->len; i++) {
        const HaJob *job = jobs->pdata[i];
        if (!ha_job_has_ended(job) || job->closed != closed)
            continue;
        n++;
        if (!oldest || job->ended_s < oldest->ended_s)
            oldest = job;
    }
    return n >= count ? oldest : NULL;
}
