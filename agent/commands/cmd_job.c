/* SPDX-License-Identifier: GPL-2.0-or-later */
/* job list, show, follow, cancel, resume */
#include "agent/cli/call/cli_hosts.h"
#include "agent/cli/call/cli_job_follow.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/cli_screen.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/commands/cmd.h"
#include "agent/core/util/ha_wording.h"
#include "agent/io/io_job.h"
#include "agent/io/io_record_json.h"
#include "agent/job/job.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/ops/worker/job_cleanup.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_job.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TASK_S 30U

static HaJob *find(const CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    return result ? cli_jobs_find(result->view, run->options.args[0], error) : NULL;
}

static CliExit cmd_job_list(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(GPtrArray) jobs = cli_jobs_of(result->view, TRUE);
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
        cli_jobs_json(json, jobs);
        cli_json_print(json_builder_end_object(json), TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(jobs->len || run->options.no_headings ? "" : "there are no jobs\n");
    cli_jobs_table(&run->style, jobs, result->view->time_s, 0, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

/* ---- show ---- */

static const char *text_of(const char *line)
{
    return line + strnlen(line, strlen(HA_JOB_OUT));
}

static void print_json(const HaJob *job, const GPtrArray *log)
{
    g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
    io_record_json(json_builder_set_member_name(json, "job"), &ha_job_record, job, TRUE);
    json_builder_begin_array(json_builder_set_member_name(json, "log"));
    for (guint i = 0; i < log->len; i++)
        json_builder_add_string_value(json, text_of(log->pdata[i]));
    cli_json_print(json_builder_end_object(json_builder_end_array(json)), TRUE);
}

static void print_job(const HaJob *job, const GPtrArray *log)
{
    g_autofree char *title = ha_job_title(job), *started = cli_format_clock(job->started_s, 0),
                    *detail = cli_jobs_detail(job);
    g_autofree char *ended = job->ended_s ? cli_format_clock(job->ended_s, 0) : NULL;
    g_autofree char *remedy =
        job->state == HA_JOB_INTERRUPTED ? ha_remedy_finish(cli_jobs_remedy(job), NULL, NULL) : NULL;
    g_autofree char *canceler = job->canceled_by ? g_strconcat("by ", job->canceled_by, NULL) : NULL;
    const char *const rows[][2] = {{"Job", job->id}, {"Command", title}, {"Host", job->node}, {"User", job->user},
        {"Started", started}, {"Ended", ended}, {"State", ha_job_state_word(job->state)}, {"Canceled", canceler},
        {job->result ? "Result" : "Step", detail}, {"Warning", remedy ? job->unfinished : NULL}, {"Remedy", remedy}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        if (rows[i][1])
            printf("%-9s%s\n", rows[i][0], rows[i][1]);
    for (guint i = 0; i < job->files->len; i++)
        printf("%-9s%s\n", "File", ((const HaJobFile *)job->files->pdata[i])->path);
    if (job->log_lines)
        printf("\nLog%s\n", !log->len                   ? " (requires the operator role)"
                            : job->log_lines > log->len ? " (only its end)"
                                                        : "");
    for (guint i = 0; i < log->len; i++)
        printf("  %s\n", text_of(log->pdata[i]));
}

static CliExit cmd_job_show(CliRun *run, GError **error)
{
    g_autoptr(HaJob) job = find(run, error), logged = job ? cli_job_fetch_log(job, error) : NULL;
    if (!logged)
        return CLI_EXIT_FAILED;
    (run->options.json ? print_json : print_job)(job, logged->log);
    return CLI_EXIT_DONE;
}

/* ---- follow ---- */

typedef struct {
    guint32 lines;
    gboolean has_log, withheld;
    char *detail; /* nullable */
} Printed;

/* Without a log, the steps are printed. A log that cannot be read is tried again with the next view. */
static void print_news(const HaJob *job, gpointer data)
{
    Printed *printed = data;
    g_autoptr(HaJob) logged = job->log_lines != printed->lines ? cli_job_fetch_log(job, NULL) : NULL;
    for (guint i = 0; logged && i < logged->log->len; i++)
        if (logged->log_lines - logged->log->len + i >= printed->lines)
            cli_screen_replay(logged->log->pdata[i]);
    if (logged) {
        printed->lines = logged->log_lines;
        printed->has_log = logged->log->len > 0;
    }
    if (logged && logged->log_lines && !printed->has_log && !printed->withheld) {
        cli_error_warn("job follow", "the job's output requires the operator role; only its steps are shown");
        printed->withheld = TRUE;
    }
    g_autofree char *before = printed->detail;
    printed->detail = cli_jobs_detail(job);
    if (!printed->has_log && printed->detail && g_strcmp0(before, printed->detail) != 0)
        fprintf(stderr, "%s\n", printed->detail);
}

static CliExit follow_worker(const HaJob *job, GError **error)
{
    Printed printed = {0};
    g_autoptr(HaJob) end = cli_job_follow(job->id, 0, print_news, &printed, error);
    g_free(printed.detail);
    if (!end)
        return CLI_EXIT_FAILED;
    if (end->state == HA_JOB_INTERRUPTED) {
        cli_job_set_interrupted(end, error);
        return CLI_EXIT_PARTIAL;
    }
    if (!printed.has_log)
        printf("job %s: %s\n", end->id, end->state == HA_JOB_CANCELLED ? "canceled" : ha_job_state_word(end->state));
    return end->state != HA_JOB_DONE && !end->exit_code ? CLI_EXIT_FAILED : (CliExit)end->exit_code;
}

static CliExit follow_drain(const CliRun *run, const HaJob *job, const Hactl__View *view, GError **error)
{
    gboolean returning = cli_view_node(view, job->subject)->drain == HA_DRAIN_RETURNING;
    CliRun drain = *run;
    printf("following the %s of %s (%s)\n", job->command, job->subject, job->step);
    fflush(stdout);
    drain.options.args = (char *[]){job->subject, NULL};
    return cli_hosts_follow(&drain, returning ? CLI_TRACK_RETURN : CLI_TRACK_DRAIN, NULL, view, error);
}

/* Returns: borrowed, nullable; the last event about a drain of @node or about the return to it. */
static const Hactl__Note *last_drain_event(const WireResult *events, const char *node)
{
    for (gsize i = events->n_notes; i-- > 0;) {
        const Hactl__Note *note = events->notes[i];
        if (note->kind >= HA_NOTE_DRAIN_BEGUN && note->kind <= HA_NOTE_RETURN_DONE && g_strcmp0(note->node, node) == 0)
            return note;
    }
    return NULL;
}

static CliExit report_return(const Hactl__Note *end, GError **error)
{
    if (end->text) {
        g_autofree char *stays = cli_format_clean(end->text);
        g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL,
            "undrain %s: partial: %s; run 'hactl undrain %s --return --dry-run' to see what is left", end->node, stays,
            end->node);
        return CLI_EXIT_PARTIAL;
    }
    printf("undrain %s: done; the return of its VMs has completed%s\n", end->node,
        end->value ? ", except for those whose home is another host" : "");
    return CLI_EXIT_DONE;
}

/* A canceled drain and an ended return are no longer listed, so only the events have their result. */
static CliExit report_unlisted(const char *node, const GError *unknown, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    g_autoptr(WireResult) events = cli_client_call(&call, "job follow", CLI_CALL_TIMEOUT_MS, error);
    if (!events)
        return CLI_EXIT_FAILED;
    const Hactl__Note *last = last_drain_event(events, node);
    if (last && last->kind == HA_NOTE_RETURN_DONE)
        return report_return(last, error);
    if (last && last->kind == HA_NOTE_DRAIN_CANCELLED) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "drain %s: canceled by %s; run 'hactl events %s' for details",
            node, last->text ? last->text : "another command", node);
        return CLI_EXIT_FAILED;
    }
    g_propagate_error(error, g_error_copy(unknown));
    return CLI_EXIT_UNKNOWN;
}

static CliExit cmd_job_follow(CliRun *run, GError **error)
{
    const char *id = run->options.args[0];
    g_autoptr(WireResult) result = cli_client_view(run->verb->name, error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(GError) unknown = NULL;
    g_autoptr(HaJob) job = cli_jobs_find(result->view, id, &unknown);
    cli_interrupt_catch();
    if (g_ascii_strcasecmp(id, CLI_JOBS_UPDATE) == 0)
        return cmd_update_follow(run, job != NULL, error);
    if (job)
        return ha_job_id_valid(job->id) ? follow_worker(job, error) : follow_drain(run, job, result->view, error);
    if (g_str_has_prefix(id, CLI_JOBS_DRAIN))
        return report_unlisted(id + strlen(CLI_JOBS_DRAIN), unknown, error);
    g_propagate_error(error, g_steal_pointer(&unknown));
    return CLI_EXIT_UNKNOWN;
}

/* ---- cancel and resume ---- */

static CliExit refuse(const CliRun *run, const HaJob *job, const char *why, GError **error)
{
    g_autofree char *remedy = ha_remedy_finish(job->state == HA_JOB_INTERRUPTED
                                                   ? cli_jobs_remedy(job)
                                                   : ha_remedy("run `hactl job follow %s` to see its result", job->id),
        NULL, NULL);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s %s: the job %s; %s", run->verb->name, job->id, why, remedy);
    return CLI_EXIT_REFUSED;
}

static CliExit dismiss(const CliRun *run, const HaJob *job, GError **error)
{
    if ((!run->options.keep_source && !job_cleanup(job, !run->options.yes, run->verb->name, error)) ||
        !job_close(job->id, HA_JOB_CANCELLED, error))
        return CLI_EXIT_FAILED;
    printf("job %s was canceled\n", job->id);
    if (job->unfinished)
        cli_error_warn(job->command, job->unfinished);
    return CLI_EXIT_DONE;
}

static gboolean signal_job(const CliRun *run, const HaJob *job, GError **error)
{
    const char *const words[] = {geteuid() == 0 ? "cancel-job" : "cancel-move", job->id, NULL};
    g_autoptr(WireResult) result = cli_disk_order(job->node, words, run->verb->name, error);
    if (result || geteuid() != 0 || !ha_wording_unknown_order((*error)->message))
        return result != NULL;
    g_clear_error(error);
    return cli_remote_run(run->verb->name, job->node, "job-cancel", job->id, TASK_S, NULL, error);
}

static CliExit stop(const CliRun *run, const HaJob *job, GError **error)
{
    g_autoptr(HaJob) end = signal_job(run, job, error) ? cli_job_follow(job->id, 0, NULL, NULL, error) : NULL;
    if (!end)
        return CLI_EXIT_FAILED;
    if (end->state == HA_JOB_INTERRUPTED) {
        cli_job_set_interrupted(end, error);
        return CLI_EXIT_PARTIAL;
    }
    if (end->state != HA_JOB_CANCELLED)
        return refuse(run, end, "ended before it could be canceled", error);
    printf("job %s was canceled\n", job->id);
    return CLI_EXIT_DONE;
}

static CliExit cmd_job_cancel(CliRun *run, GError **error)
{
    g_autoptr(HaJob) job = find(run, error);
    if (!job)
        return CLI_EXIT_FAILED;
    if (ha_job_has_ended(job))
        return refuse(run, job, "has already ended", error);
    if (!ha_job_id_valid(job->id))
        return cli_verb_run(
            run->all, job->subject ? &cmd_verb_undrain : &cmd_verb_update_stop, (char *[]){job->subject, NULL});
    gboolean for_operators = job->state == HA_JOB_RUNNING && ha_job_is_storage_move(job);
    if (!for_operators && !cli_setup_root(run->verb->name, error))
        return CLI_EXIT_PERMISSION;
    if (job->state == HA_JOB_INTERRUPTED)
        return dismiss(run, job, error);
    return job->cancelable ? stop(run, job, error) : refuse(run, job, "cannot be stopped halfway", error);
}

static CliExit cmd_job_resume(CliRun *run, GError **error)
{
    const char *title = run->verb->name;
    g_autoptr(WireResult) result = cli_setup_root(title, error) ? cli_client_view(title, error) : NULL;
    g_autoptr(HaJob) job = result ? cli_jobs_find(result->view, run->options.args[0], error) : NULL;
    if (!job)
        return CLI_EXIT_FAILED;
    if (job->state != HA_JOB_INTERRUPTED)
        return refuse(run, job, "is not interrupted", error);
    if (!job->resumable || (job->local && g_strcmp0(job->node, result->view->self) != 0))
        return refuse(run, job, job->resumable ? "needs files that only its own host has" : "cannot be resumed", error);
    g_autoptr(HaJob) stored = io_job_read(ST_JOBS, job->id, error);
    return stored && job_cleanup(job, !run->options.yes, title, error) ? job_resume(run, stored, error)
                                                                       : CLI_EXIT_FAILED;
}

const CliVerb cmd_verb_job_list = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "job list",
    .arguments = "",
    .summary = "List the running and recent jobs of all hosts",
    .about = "A job is a long command, such as an import or a storage move. It continues if its terminal is closed. "
             "Drains and the host update are listed too. See " HACTL_DOC_DIR "/jobs.md.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl job list\n",
    .run = cmd_job_list,
};

const CliVerb cmd_verb_job_show = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "job show",
    .arguments = "ID",
    .args_min = 1,
    .args_max = 1,
    .summary = "Show a job's state and its log",
    .about = "The log requires the operator role.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl job show 3fa81c07\n",
    .run = cmd_job_show,
};

const CliVerb cmd_verb_job_follow = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "job follow",
    .arguments = "ID",
    .args_min = 1,
    .args_max = 1,
    .summary = "Print a job's output until it ends",
    .about = "The exit status is that of the job's command, or 3 if the job was interrupted. For a drain it is 0 "
             "if the host has no VMs left, 3 if the drain is partial, and 1 if it was canceled. Ctrl-C does not affect "
             "the job. Except for drains and the update, the output requires the operator role.",
    .examples = "hactl job follow 3fa81c07\n",
    .run = cmd_job_follow,
};

const CliVerb cmd_verb_job_cancel = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "job cancel",
    .arguments = "ID",
    .args_min = 1,
    .args_max = 1,
    .summary = "Cancel a running job, or clean up after an interrupted one",
    .about =
        "Of an interrupted job, the unfinished volumes are deleted, and those that a VM may have written to are "
        "listed. Canceling a drain is 'hactl undrain', and canceling the update is 'hactl update stop'. Operators can "
        "cancel these and a running storage move; other jobs need root.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask for confirmation"},
            {"keep-files", CLI_VALUE_FLAG, CLI_AT(keep_source), NULL,
                "Only dismiss an interrupted job, and delete nothing"},
            {0},
        },
    .examples = "hactl job cancel 3fa81c07\n",
    .run = cmd_job_cancel,
};

const CliVerb cmd_verb_job_resume = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "job resume",
    .arguments = "ID",
    .args_min = 1,
    .args_max = 1,
    .summary = "Complete an interrupted job",
    .about = "The remaining work becomes a new job. A snapshot that was not completely created is removed instead.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask for confirmation"},
            {0},
        },
    .examples = "hactl job resume 3fa81c07\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_job_resume,
};
