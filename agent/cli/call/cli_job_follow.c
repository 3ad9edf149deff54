/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_job_follow.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_watch.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/wire/wire_job.h"

#define RECORD_POLL_US 100000
#define RECONNECT_MS 600000 /* a job may restart this host's cluster services */

HaJob *cli_job_follow(const char *id, gint64 grace_ms, CliJobChanged changed, gpointer data, GError **error)
{
    g_autoptr(CliWatch) watch = cli_watch_new(HACTL__CALL_KIND__CALL_VIEW, RECONNECT_MS);
    cli_interrupt_catch();
    for (gint64 running_ms = cli_interrupt_now_ms();;) {
        g_autoptr(WireResult) result = NULL;
        CliWatchOutcome outcome = cli_watch_next(watch, G_MAXINT64, &result, error);
        if (outcome == CLI_WATCH_INTERRUPTED)
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "interrupted: the work continues; run 'hactl job follow %s' to see its result", id);
        if (outcome == CLI_WATCH_INTERRUPTED || outcome == CLI_WATCH_FAILED)
            return NULL;
        if (!result)
            continue;
        gboolean late = cli_interrupt_now_ms() - running_ms >= grace_ms;
        g_autoptr(HaJob) job = cli_jobs_find(result->view, id, late ? error : NULL);
        if (job && changed)
            changed(job, data);
        if (job && job->state == HA_JOB_RUNNING)
            running_ms = cli_interrupt_now_ms();
        else if (late || (job && job->ended_s))
            return g_steal_pointer(&job);
    }
}

void cli_job_set_interrupted(const HaJob *job, GError **error)
{
    g_autofree char *title = ha_job_title(job), *remedy = ha_remedy_finish(cli_jobs_remedy(job), NULL, NULL);
    g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL, "%s: the job was interrupted; %s", title, remedy);
}

HaJob *cli_job_fetch_log(const HaJob *job, GError **error)
{
    g_autoptr(GError) why = NULL;
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_JOB;
    call.job = job->id;
    g_autoptr(WireResult) result =
        job->log_lines ? cli_client_call(&call, "reading the job's log", CLI_CALL_TIMEOUT_MS, &why) : NULL;
    if (why && cli_error_exit(why) != CLI_EXIT_PERMISSION) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    return result && result->job ? wire_record_read(&wire_job, result->job) : ha_record_copy(&ha_job_record, job);
}

gboolean cli_job_await_record(const char *id, gint64 patience_ms, const char *title, GError **error)
{
    for (gint64 until_ms = cli_interrupt_now_ms() + patience_ms;; g_usleep(RECORD_POLL_US)) {
        gboolean last = cli_interrupt_now_ms() >= until_ms;
        g_autoptr(WireResult) result = cli_client_view(title, error);
        g_autoptr(HaJob) job = result ? cli_jobs_find(result->view, id, last ? error : NULL) : NULL;
        if (job || !result || last)
            return job != NULL;
    }
}
