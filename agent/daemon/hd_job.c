/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The records of all jobs (agent/job/job.h). A record travels in this host's reports until it has been heard in one. */
#include "agent/daemon/hd_job.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/daemon/hd_outside.h"
#include "agent/daemon/hd_pending.h"
#include "agent/daemon/hd_viewers.h"
#include "agent/io/io_job.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_job.h"

#include <errno.h>

#define TIDY_MS 600000U

struct HdJobs {
    GHashTable *changed; /* IDs: of records that this host has changed */
    GHashTable *missed;  /* IDs: of those that another host may lack */
    gint64 relay_ms;     /* when to send these, unless a host of a lower rank has done so */
    GPtrArray *waiting;  /* IoControlClient*: until `changed` is empty */
    GQueue events;       /* HaRequest*: for the core, which cannot take them while a report is being filled */
};

/* ---- cancellations ---- */

void hd_job_announce(HdDaemon *daemon, const char *node, const char *vm, const char *text)
{
    g_message("%s", text);
    if (!node || !ha_core_is_leader(daemon->core) || daemon->own.job->events.length >= HA_JOBS_KEPT)
        return;
    HaRequest *request = ha_request_new(HA_REQUEST_JOB_CANCELED, hd_new_id());
    request->node = g_strdup(node);
    request->vm = vm && ha_vm_name_check(vm) ? g_strdup(vm) : NULL;
    request->why = g_strdup(text);
    g_queue_push_tail(&daemon->own.job->events, request);
}

static void raise_events(HdDaemon *daemon)
{
    for (HaRequest *request; (request = g_queue_pop_head(&daemon->own.job->events));)
        hd_step(daemon, &(HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

gboolean hd_job_cancel(HdDaemon *daemon, const char *id, const char *by, gboolean only_moves, GError **error)
{
    const HaJob *job = ha_sorted_find(daemon->jobs, id);
    if (!only_moves)
        return io_job_cancel(ST_JOB_RUNS, id, by, error);
    if (!job || !ha_job_is_storage_move(job)) {
        g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_PERM, "only root can cancel this job; use sudo");
        return FALSE;
    }
    /* A second signal would interrupt its cleanup. */
    g_autofree char *earlier = io_job_canceled_by(ST_JOB_RUNS, id);
    return earlier || io_job_cancel(ST_JOB_RUNS, id, by, error);
}

gboolean hd_job_cancel_moves(HdDaemon *daemon, const char *vm, const char *by)
{
    gboolean found = FALSE;
    for (guint i = 0; i < daemon->jobs->len; i++) {
        const HaJob *job = daemon->jobs->pdata[i];
        g_autoptr(GError) error = NULL;
        if (job->state != HA_JOB_RUNNING || !ha_job_is_storage_move(job) || g_strcmp0(job->subject, vm) != 0)
            continue;
        found = TRUE;
        if (g_strcmp0(job->node, daemon->self) == 0 && !hd_job_cancel(daemon, job->id, by, TRUE, &error))
            g_warning("cannot cancel job %s: %s", job->id, error->message);
    }
    return found;
}

/* ---- the list ---- */

static void forget_oldest(HdDaemon *daemon, gboolean closed)
{
    const HaJob *oldest = ha_jobs_oldest(daemon->jobs, closed, HA_JOBS_KEPT + 1);
    if (!oldest)
        return;
    g_hash_table_remove(daemon->own.job->changed, oldest->id);
    g_hash_table_remove(daemon->own.job->missed, oldest->id);
    io_job_remove(ST_JOBS, oldest->id);
    g_ptr_array_remove(daemon->jobs, (gpointer)oldest);
}

/* Does nothing unless @job is newer. @changed: by this host. */
static void keep(HdDaemon *daemon, const HaJob *job, gboolean changed)
{
    const HaJob *old = ha_sorted_find(daemon->jobs, job->id);
    g_autoptr(GError) error = NULL;
    if (old && ha_job_compare(job, old) <= 0)
        return;
    g_autofree char *canceled = old ? ha_job_cancel_news(old, job) : NULL;
    if (canceled)
        hd_job_announce(daemon, job->node, ha_job_vm(job), canceled);
    gboolean lasting = !old || job->state != HA_JOB_RUNNING || old->checkpoint != job->checkpoint;
    if (lasting && !io_job_write(ST_JOBS, job, &error))
        g_warning("cannot store the record of job %s: %s", job->id, error->message);
    if (changed)
        g_hash_table_add(daemon->own.job->changed, g_strdup(job->id));
    ha_sorted_put(daemon->jobs, ha_record_copy(&ha_job_record, job));
    forget_oldest(daemon, job->closed);
    hd_viewers_news(daemon->viewers);
}

/* ---- this host's workers ---- */

static void on_tidied(const IoToolResult *result, gpointer data)
{
    if (result->error)
        g_warning("cannot clean up after an interrupted job: %s", result->error);
}

static void tidy(const char *id)
{
    static const char *const words[] = {"__task", "job-tidy", NULL};
    g_autoptr(GBytes) input = g_bytes_new(id, HA_JOB_ID_CHARS);
    hd_outside_run("--description=hactl job cleanup", words, input, TIDY_MS, on_tidied, NULL);
}

static gboolean runs_here(const HdDaemon *daemon, const HaJob *job)
{
    return job->state == HA_JOB_RUNNING && g_strcmp0(job->node, daemon->self) == 0;
}

/* The lock is tested first: a worker that has ended has written its last record. */
static void read_run(HdDaemon *daemon, const char *id)
{
    gboolean alive = io_job_is_alive(ST_JOB_RUNS, id);
    g_autoptr(GError) error = NULL;
    g_autoptr(HaJob) job = io_job_read(ST_JOB_RUNS, id, &error);
    g_autofree char *path = io_job_log_path(ST_JOB_RUNS, id), *log = st_file_read(path);
    if (!alive)
        io_job_remove(ST_JOB_RUNS, id);
    if (!job) {
        g_warning("cannot read the record of job %s: %s", id, error->message);
        return;
    }
    if (log)
        ha_job_set_log(job, log);
    keep(daemon, job, TRUE);
}

static void read_runs(HdDaemon *daemon)
{
    g_auto(GStrv) ids = io_job_ids(ST_JOB_RUNS);
    for (char **id = ids; *id; id++)
        read_run(daemon, *id);
    g_auto(GStrv) alive = io_job_ids(ST_JOB_RUNS);
    for (guint i = 0; i < daemon->jobs->len; i++) {
        const HaJob *job = daemon->jobs->pdata[i];
        if (!runs_here(daemon, job) || g_strv_contains((const char *const *)alive, job->id))
            continue;
        g_autoptr(HaJob) dead = ha_record_copy(&ha_job_record, job);
        g_warning("job %s (%s) was interrupted", dead->id, dead->command);
        dead->state = HA_JOB_INTERRUPTED;
        keep(daemon, dead, TRUE);
        tidy(dead->id);
    }
}

/* ---- the other hosts ---- */

static void add_jobs(const HdDaemon *daemon, GHashTable *ids, HaReport *report)
{
    for (guint i = 0; i < daemon->jobs->len && report->jobs->len < HA_JOBS_PER_REPORT; i++)
        if (g_hash_table_contains(ids, ((const HaJob *)daemon->jobs->pdata[i])->id))
            g_ptr_array_add(report->jobs, ha_record_copy(&ha_job_record, daemon->jobs->pdata[i]));
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    read_runs(daemon);
    add_jobs(daemon, daemon->own.job->changed, report);
    if (hd_now_ms() >= daemon->own.job->relay_ms)
        add_jobs(daemon, daemon->own.job->missed, report);
}

/* A host that was off for long can bring back a job that has since ended here, and was forgotten. */
static gboolean is_forgotten(const HdDaemon *daemon, const HaJob *job)
{
    const HaJob *oldest = ha_jobs_oldest(daemon->jobs, FALSE, HA_JOBS_KEPT);
    return runs_here(daemon, job) && oldest && job->started_s <= oldest->ended_s;
}

static void hear(HdDaemon *daemon, HaJob *job)
{
    const HaJob *old = ha_sorted_find(daemon->jobs, job->id);
    if (old && ha_job_compare(job, old) < 0) {
        g_hash_table_add(daemon->own.job->missed, g_strdup(job->id));
        return;
    }
    gboolean overtaken = old && runs_here(daemon, old) && job->closed, forgotten = !old && is_forgotten(daemon, job);
    g_hash_table_remove(daemon->own.job->changed, job->id);
    g_hash_table_remove(daemon->own.job->missed, job->id);
    if (forgotten) {
        job->state = HA_JOB_DONE;
        job->closed = TRUE;
        job->ended_s = hd_now_s();
        g_free(job->result);
        job->result = g_strdup("it ended long ago, and its result is no longer known");
    }
    keep(daemon, job, forgotten);
    if (overtaken) /* it was resumed or canceled while this host was out of the cluster */
        tidy(job->id);
}

static void take_report(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    struct HdJobs *own = daemon->own.job;
    GPtrArray *jobs = cast->report->jobs;
    for (guint i = 0; i < jobs->len; i++)
        if (ha_job_id_valid(((const HaJob *)jobs->pdata[i])->id))
            hear(daemon, jobs->pdata[i]);
    if (from == daemon->self_id && jobs->len == HA_JOBS_PER_REPORT)
        hd_report_soon(daemon);
    g_ptr_array_set_size(jobs, 0);
    raise_events(daemon);
    while (own->waiting->len && g_hash_table_size(own->changed) == 0)
        hd_answer_now(g_ptr_array_steal_index(own->waiting, 0), HA_ANSWER_OK, "recorded");
}

static void host_joined(HdDaemon *daemon)
{
    daemon->own.job->relay_ms = hd_now_ms() + (gint64)HD_TICK_MS * hd_rank(daemon);
    for (guint i = 0; i < daemon->jobs->len; i++)
        g_hash_table_add(daemon->own.job->missed, g_strdup(((const HaJob *)daemon->jobs->pdata[i])->id));
}

/* ---- clients ---- */

static void call_sync(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    g_ptr_array_add(daemon->own.job->waiting, client);
    hd_report_now(daemon);
}

static void call_job(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    const HaJob *job = ha_sorted_find(daemon->jobs, call->job);
    if (job)
        hd_send_last(client, wire_job_build(job));
    else
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such job; run 'hactl job list' to see the jobs");
}

static void client_gone(HdDaemon *daemon, IoControlClient *client)
{
    g_ptr_array_remove(daemon->own.job->waiting, client);
}

static void start(HdDaemon *daemon)
{
    g_auto(GStrv) ids = io_job_ids(ST_JOBS);
    daemon->jobs = ha_jobs_new();
    daemon->own.job->changed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    daemon->own.job->missed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    daemon->own.job->waiting = g_ptr_array_new();
    if (g_mkdir_with_parents(ST_JOB_RUNS, 0700) != 0 || g_mkdir_with_parents(ST_JOBS, 0700) != 0)
        g_warning("cannot create the directories of the jobs: %s", g_strerror(errno));
    for (char **id = ids; *id; id++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(HaJob) job = io_job_read(ST_JOBS, *id, &error);
        if (job && g_str_equal(job->id, *id))
            ha_sorted_put(daemon->jobs, g_steal_pointer(&job));
        else
            g_warning("ignoring the record of job %s: %s", *id, error ? error->message : "it has another ID");
    }
}

static void stop(HdDaemon *daemon)
{
    g_ptr_array_unref(daemon->jobs);
    g_hash_table_unref(daemon->own.job->changed);
    g_hash_table_unref(daemon->own.job->missed);
    g_ptr_array_unref(daemon->own.job->waiting);
    g_queue_clear_full(&daemon->own.job->events, (GDestroyNotify)ha_request_free);
}

const HdPart hd_part_job = {
    .size = sizeof(struct HdJobs),
    .start = start,
    .stop = stop,
    .tick = raise_events,
    .fill_report = fill_report,
    .host_joined = host_joined,
    .client_gone = client_gone,
    .casts = {{WIRE_CAST_REPORT, take_report}},
    .calls = {{HACTL__CALL_KIND__CALL_JOB, call_job}, {HACTL__CALL_KIND__CALL_JOB_SYNC, call_sync}},
};
