/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_jobs.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/model/ha_update.h"
#include "agent/io/io_record_json.h"
#include "agent/wire/wire_job.h"
#include "agent/cli/show/cli_hardware.h"

/* @id: (transfer full). */
static HaJob *add_of_leader(const Hactl__View *view, char *id, const char *command, const char *by, GPtrArray *jobs)
{
    HaJob *job = ha_record_new(&ha_job_record);
    job->id = id;
    job->command = g_strdup(command);
    job->node = g_strdup(view->leader);
    job->user = g_strdup(by);
    job->cancelable = TRUE;
    g_ptr_array_add(jobs, job);
    return job;
}

static void add_drain(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *jobs)
{
    HaJob *job = add_of_leader(view, g_strconcat(CLI_JOBS_DRAIN, node->node, NULL),
        node->drain == HA_DRAIN_RETURNING ? "undrain" : "drain", node->drain_by, jobs);
    job->subject = g_strdup(node->node);
    job->started_s = node->drain_since_s;
    job->state = node->drain == HA_DRAIN_DONE ? HA_JOB_DONE : HA_JOB_RUNNING;
    job->cancelable = !node->evacuating;
    const char *evacuation = cli_hardware_evacuation_text(cli_hardware_evacuation(node));
    job->step = g_strdup_printf("%s, %u VM%s on the host",
        evacuation ? evacuation : ha_drain_state_text((HaDrainState)node->drain), node->n_vms,
        node->n_vms == 1 ? "" : "s");
}

static void add_update(const Hactl__View *view, GPtrArray *jobs)
{
    g_autoptr(HaUpdate) update = ha_update_parse(view->update);
    if (!update)
        return;
    HaJob *job = add_of_leader(view, g_strdup(CLI_JOBS_UPDATE), "update", update->by, jobs);
    job->started_s = update->id;
    job->step = update->node ? g_strdup_printf("%s: %s", update->node, ha_update_step_text(update->step)) : NULL;
    job->progress_permille = cli_format_share(update->done, update->done + update->left->len + (update->node != NULL));
    job->state = update->halted ? HA_JOB_INTERRUPTED : HA_JOB_RUNNING;
    job->result = g_strdup(update->halted);
}

static gint by_start(gconstpointer a, gconstpointer b)
{
    const HaJob *one = *(HaJob *const *)a, *other = *(HaJob *const *)b;
    if (one->started_s != other->started_s)
        return one->started_s > other->started_s ? 1 : -1;
    return (one->version > other->version) - (one->version < other->version);
}

/* A view that is not sound may lack VMs. A rename is the only job that is resumed without its VM. */
static HaJob *read_job(const Hactl__View *view, const Hactl__Job *message)
{
    HaJob *job = wire_record_read(&wire_job, message);
    const char *vm = ha_job_vm(job);
    job->orphaned = vm && cli_view_sound(view) && !cli_view_vm(view, vm) && !g_str_equal(job->command, "vm rename");
    return job;
}

GPtrArray *cli_jobs_of(const Hactl__View *view, gboolean ended)
{
    GPtrArray *jobs = ha_jobs_new();
    for (gsize i = 0; i < view->n_jobs; i++)
        g_ptr_array_add(jobs, read_job(view, view->jobs[i]));
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->drain != HA_DRAIN_NONE)
            add_drain(view, view->nodes[i], jobs);
    add_update(view, jobs);
    for (guint i = jobs->len; !ended && i-- > 0;)
        if (ha_job_has_ended(jobs->pdata[i]))
            g_ptr_array_remove_index(jobs, i);
    g_ptr_array_sort(jobs, by_start);
    return jobs;
}

HaJob *cli_jobs_find(const Hactl__View *view, const char *id, GError **error)
{
    g_autoptr(GPtrArray) jobs = cli_jobs_of(view, TRUE);
    for (guint i = 0; i < jobs->len; i++)
        if (g_ascii_strcasecmp(((const HaJob *)jobs->pdata[i])->id, id) == 0)
            return g_ptr_array_steal_index(jobs, i);
    g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "there is no job %s; run 'hactl job list' to see the jobs", id);
    return NULL;
}

HaRemedy cli_jobs_remedy(const HaJob *job)
{
    if (!ha_job_id_valid(job->id))
        return ha_remedy("remove the cause, then run `hactl update`");
    if (!job->resumable || job->orphaned)
        return ha_remedy("run `hactl job cancel %s` to clean up", job->id);
    if (job->local)
        return ha_remedy("on %s, run `hactl job resume %s`", job->node, job->id);
    return ha_remedy("run `hactl job resume %s`", job->id);
}

void cli_jobs_problems(const Hactl__View *view, GPtrArray *problems)
{
    for (gsize i = 0; i < view->n_jobs; i++) {
        if (view->jobs[i]->state != HA_JOB_INTERRUPTED)
            continue;
        g_autoptr(HaJob) job = read_job(view, view->jobs[i]);
        g_autofree char *title = ha_job_title(job);
        ha_finding_add(problems, "job-interrupted", HA_FINDING_WARNING, job->subject ? job->subject : "cluster",
            cli_jobs_remedy(job), "the job '%s' on %s was interrupted%s%s", title, job->node,
            job->unfinished ? ", and " : "", job->unfinished ? job->unfinished : "");
    }
}

char *cli_jobs_detail(const HaJob *job)
{
    if (job->result || ha_job_has_ended(job) || !job->step)
        return g_strdup(job->result);
    GString *text = g_string_new(job->step);
    if (job->progress_permille)
        g_string_append_printf(text, ", %u %%", job->progress_permille / 10);
    if (job->unfinished)
        g_string_append_printf(text, " (%s)", job->unfinished);
    return g_string_free(text, FALSE);
}

void cli_jobs_table(const CliStyle *style, const GPtrArray *jobs, gint64 now_s, guint indent, GString *out)
{
    static const char *const headings[] = {"ID", "COMMAND", "NODE", "USER", "STARTED", "STATE"};
    g_autoptr(CliTable) table = cli_table_new(style);
    for (guint i = 0; i < G_N_ELEMENTS(headings); i++)
        cli_table_column(table, headings[i], CLI_COLUMN_LEFT);
    cli_table_optional(table, "USER", "STARTED", "NODE", NULL);
    for (guint i = 0; i < jobs->len; i++) {
        const HaJob *job = jobs->pdata[i];
        g_autofree char *detail = cli_jobs_detail(job);
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, job->id);
        cli_table_take(table, CLI_PLAIN, ha_job_title(job));
        cli_table_cell(table, CLI_PLAIN, job->node);
        cli_table_cell(table, CLI_PLAIN, job->user);
        cli_table_take(table, CLI_PLAIN, cli_format_clock(job->started_s, now_s));
        cli_table_cell(table, job->state == HA_JOB_INTERRUPTED || job->state == HA_JOB_FAILED ? CLI_WARN : CLI_PLAIN,
            ha_job_state_word(job->state));
        if (detail && !style->no_headings)
            cli_table_remark(table, detail);
    }
    cli_table_append(table, out, indent);
}

char *cli_jobs_name(const HaJob *job)
{
    g_autofree char *title = ha_job_title(job);
    return g_strdup_printf("%s (job %s)", title, job->id);
}

void cli_jobs_warn(const CliStyle *style, const GPtrArray *jobs, GString *out)
{
    if (jobs->len)
        g_string_append(out, "Running jobs:\n");
    for (guint i = 0; i < jobs->len; i++) {
        const HaJob *job = jobs->pdata[i];
        g_autofree char *name = cli_jobs_name(job);
        g_autofree char *text = g_strdup_printf("%s: a reboot of %s would interrupt it", name, job->node);
        g_autofree char *remedy = g_strdup_printf("wait for it with 'hactl job follow %s'", job->id);
        g_autofree char *first = cli_show_wrap(style, text, 2), *second = cli_show_wrap(style, remedy, 9);
        cli_style_append(style, out, CLI_WARN, "  %s", first);
        g_string_append_printf(out, "\n      -> %s\n", second);
    }
}

void cli_jobs_json(JsonBuilder *json, const GPtrArray *jobs)
{
    json_builder_begin_array(json_builder_set_member_name(json, "jobs"));
    for (guint i = 0; i < jobs->len; i++)
        io_record_json(json, &ha_job_record, jobs->pdata[i], TRUE);
    json_builder_end_array(json);
}
