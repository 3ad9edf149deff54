/* SPDX-License-Identifier: GPL-2.0-or-later */
/* report: one archive from all hosts, for a bug report. The parts are made in agent/ops/report. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/job/job.h"
#include "agent/ops/report/cli_collect.h"
#include "agent/ops/report/cli_fetch.h"
#include "agent/ops/report/cli_secrets.h"
#include "agent/ops/report/cli_tar.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/setup/su_cluster.h"
#include "agent/setup/su_host.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define PERIOD_DEFAULT_S 86400

typedef struct {
    char *name;
    char *id;      /* nullable: of its running collection */
    GBytes *part;  /* nullable */
    char *missing; /* nullable: why there is no part */
} Host;

typedef struct {
    const char *top; /* the archive's directory */
    const char *self;
    gint64 now_s, since_s;
    const Hactl__View *view; /* NULL: hactld does not respond */
    GPtrArray *hosts;        /* Host* */
} Report;

static void host_free(gpointer data)
{
    Host *host = data;
    g_free(host->name);
    g_free(host->id);
    g_clear_pointer(&host->part, g_bytes_unref);
    g_free(host->missing);
    g_free(host);
}

/* ---- the file ---- */

static gboolean fail_file(const char *path, int code, GError **error)
{
    g_set_error(error, CLI_ERROR, code == EEXIST ? CLI_EXIT_REFUSED : CLI_EXIT_FAILED,
        "report: cannot write %s: %s; choose another file with --output", path,
        code == EEXIST ? "it already exists" : g_strerror(code));
    return FALSE;
}

/* Before the collection, which takes a while. */
static gboolean check_file(const char *path, GError **error)
{
    g_autofree char *dir = g_path_get_dirname(path);
    GStatBuf status;
    if (!*path || g_str_equal(path, "-")) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE,
            "report: the archive can only be written to a file; give its name with --output");
        return FALSE;
    }
    if (g_lstat(path, &status) == 0)
        return fail_file(path, EEXIST, error);
    return (errno == ENOENT && g_access(dir, W_OK) == 0) || fail_file(path, errno, error);
}

static gboolean write_all(int fd, GBytes *bytes)
{
    gsize left;
    const char *data = g_bytes_get_data(bytes, &left);
    while (left > 0) {
        gssize written = write(fd, data, left);
        if (written < 0)
            return FALSE;
        data += written;
        left -= (gsize)written;
    }
    return TRUE;
}

static gboolean write_file(const char *path, const GPtrArray *hosts, GBytes *last, GError **error)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0)
        return fail_file(path, errno, error);
    gboolean ok = TRUE;
    for (guint i = 0; ok && i < hosts->len; i++) {
        const Host *host = hosts->pdata[i];
        ok = !host->part || write_all(fd, host->part);
    }
    ok = (ok && write_all(fd, last) && fsync(fd) == 0) || fail_file(path, errno, error);
    close(fd);
    if (!ok)
        g_unlink(path);
    return ok;
}

/* ---- the hosts ---- */

static void add_name(GPtrArray *names, const char *name)
{
    if (!g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL))
        g_ptr_array_add(names, g_strdup(name));
}

/* corosync.conf names the other hosts even if no daemon runs. */
static GPtrArray *known_names(const Report *report)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *conf = su_host_read(SU_CONF_PATH, NULL);
    gboolean clustered = su_cluster_judge_conf(conf, NULL, NULL) != SU_CONF_NONE;
    g_autoptr(SuCluster) cluster = clustered ? su_cluster_of_conf(conf) : NULL;
    add_name(names, report->self);
    for (gsize i = 0; report->view && i < report->view->n_nodes; i++)
        add_name(names, report->view->nodes[i]->node);
    for (guint i = 0; cluster && i < cluster->nodes->len; i++)
        add_name(names, ((const SuNode *)cluster->nodes->pdata[i])->name);
    return names;
}

static gboolean choose_hosts(Report *report, char *const *typed, GError **error)
{
    g_autoptr(GPtrArray) names = known_names(report);
    for (char *const *name = typed; *name; name++) {
        if (g_ptr_array_find_with_equal_func(names, *name, g_str_equal, NULL))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "report: there is no host named %s; run 'hactl node list' to see the hosts, or name a file with --output",
            *name);
        return FALSE;
    }
    for (guint i = 0; i < names->len; i++) {
        if (*typed && !g_strv_contains((const char *const *)typed, names->pdata[i]))
            continue;
        Host *host = g_new0(Host, 1);
        host->name = g_strdup(names->pdata[i]);
        g_ptr_array_add(report->hosts, host);
    }
    return TRUE;
}

/* Returns: (transfer full) why the host cannot be asked; NULL if it can. */
static char *obstacle(const Hactl__View *view, const char *name)
{
    const Hactl__ViewNode *node = view ? cli_view_node(view, name) : NULL;
    if (!view)
        return g_strdup("hactld is not responding on the host that made the report");
    if (!node || !node->heard)
        return g_strdup("the host is down or unreachable");
    if (!node->agent || !node->report)
        return g_strdup("hactld is not responding on that host");
    if (!node->runs_tasks)
        return g_strdup_printf("the host runs hactl %s, which must be upgraded first",
            node->report->version ? node->report->version : "(an older version)");
    return NULL;
}

/* Keeps the cause of "report: NODE: CAUSE; REMEDY". The remedy is the same for all causes. */
static char *cause_of(const Host *host, const GError *error)
{
    g_autofree char *prefix = g_strdup_printf("report: %s: ", host->name);
    const char *text = error->message + (g_str_has_prefix(error->message, prefix) ? strlen(prefix) : 0);
    char *cause = cli_format_clean(text);
    cause[strcspn(cause, ";")] = '\0';
    return cause;
}

static void start(const Report *report, Host *host)
{
    g_autofree char *dir = g_build_filename(report->top, host->name, NULL);
    g_autoptr(GError) error = NULL;
    host->missing = obstacle(report->view, host->name);
    if (!host->missing)
        host->id = cli_fetch_start(host->name, dir, MAX(report->now_s - report->since_s, 0), &error);
    if (error)
        host->missing = cause_of(host, error);
}

static void finish(const Report *report, Host *host, gint64 until_ms)
{
    g_autofree char *dir = g_build_filename(report->top, host->name, NULL);
    g_autofree char *what = g_strconcat("the data of ", host->name, NULL);
    g_autoptr(CliBusy) busy = cli_busy_new("report", 0);
    g_autoptr(GError) error = NULL;
    cli_busy_with(busy, what);
    job_step("collecting %s", what);
    if (host->id)
        host->part = cli_fetch_finish(host->name, host->id, until_ms, &error);
    else if (!host->missing)
        host->part = cli_collect("", dir, report->since_s);
    if (error)
        host->missing = cause_of(host, error);
}

static void collect(const Report *report)
{
    for (guint i = 0; i < report->hosts->len; i++)
        if (!g_str_equal(((const Host *)report->hosts->pdata[i])->name, report->self))
            start(report, report->hosts->pdata[i]);
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)CLI_COLLECT_S * 1000;
    for (guint i = 0; i < report->hosts->len; i++)
        finish(report, report->hosts->pdata[i], until_ms);
}

/* Returns: how many hosts are missing. */
static guint list_hosts(const GPtrArray *hosts, GString *out)
{
    guint missing = 0;
    for (guint i = 0; i < hosts->len; i++) {
        const Host *host = hosts->pdata[i];
        missing += !host->part;
        if (host->part)
            g_string_append_printf(out, "%s: collected\n", host->name);
        else
            g_string_append_printf(out, "%s: not collected: %s; run 'hactl report %s' on that host\n", host->name,
                host->missing, host->name);
    }
    return missing;
}

static char *format_time(gint64 time_s, const char *format)
{
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(time_s);
    return g_date_time_format(time, format);
}

static GBytes *last_part(const Report *report, const char *hosts)
{
    g_autofree char *now = format_time(report->now_s, "%F %T %z"), *since = format_time(report->since_s, "%F %T %z");
    g_autofree char *text = g_strdup_printf(
        "Made by hactl " HACTL_VERSION " on %s at %s, with the logs since %s.\n\n%s\n"
        "Each host's notes.txt lists the commands that failed or timed out there, and the logs that were cut.\n"
        "Secrets, and values that might be secrets, were replaced by " CLI_SECRETS_MARK ".\n",
        report->self, now, since, hosts);
    CliTar *tar = cli_tar_new(report->top, report->now_s);
    cli_tar_add(tar, "README.txt", text);
    return cli_tar_finish(tar, TRUE);
}

static CliExit make(Report *report, const char *path, char *const *names, GError **error)
{
    g_autoptr(GString) hosts = g_string_new(NULL);
    if (!choose_hosts(report, names, error))
        return CLI_EXIT_FAILED;
    g_autoptr(GError) unrecorded = NULL; /* a report is needed most when the cluster does not work */
    if (report->view && report->view->quorate && !job_begin(&(JobSpec){0}, &unrecorded))
        cli_error_warn("report", unrecorded->message);
    collect(report);
    if (cli_interrupt_pending()) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "report: interrupted, and nothing was saved");
        return CLI_EXIT_INTERRUPTED;
    }
    job_settled();
    guint missing = list_hosts(report->hosts, hosts);
    g_autoptr(GBytes) last = last_part(report, hosts->str);
    if (!write_file(path, report->hosts, last, error))
        return CLI_EXIT_FAILED;
    printf("%sSaved the report to %s.\nPasswords and keys were removed, but names, addresses and logs remain: read it "
           "before you publish it.\n",
        hosts->str, path);
    return missing ? CLI_EXIT_PARTIAL : CLI_EXIT_DONE;
}

static CliExit cmd_report(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    gint64 now_s = g_get_real_time() / G_USEC_PER_SEC;
    g_autofree char *top = format_time(now_s, "hactl-report-%Y%m%d-%H%M%S");
    g_autofree char *path = options->output ? g_strdup(options->output) : g_strconcat(top, ".tar.gz", NULL);
    if (geteuid() != 0) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_PERMISSION,
            "report: only root can read the logs and the configuration; run 'sudo hactl report'");
        return CLI_EXIT_PERMISSION;
    }
    if (options->since_s > now_s) {
        g_set_error_literal(
            error, CLI_ERROR, CLI_EXIT_USAGE, "report: --since is in the future; give an earlier time, such as 2h");
        return CLI_EXIT_USAGE;
    }
    if (!check_file(path, error))
        return CLI_EXIT_FAILED;
    g_autoptr(WireResult) result = cli_client_view_now("report", NULL); /* the error will be in hactl/status.txt */
    g_autofree char *own = su_host_name();
    g_autoptr(GPtrArray) hosts = g_ptr_array_new_with_free_func(host_free);
    Report report = {.top = top,
        .self = result && result->view->self ? result->view->self : own,
        .now_s = now_s,
        .since_s = options->since_s ? options->since_s : now_s - PERIOD_DEFAULT_S,
        .view = result ? result->view : NULL,
        .hosts = hosts};
    return make(&report, path, options->args, error);
}

const CliVerb cmd_verb_report = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "report",
    .arguments = "[NODE...]",
    .args_max = G_MAXUINT,
    .summary = "Collect logs and configuration for a bug report",
    .about = "Writes one archive with the versions, status, events, configuration, logs and VM definitions of all "
             "hosts, or of the named ones. Passwords and keys are removed. The logs cover the last 24 hours, unless "
             "--since is given. This host is collected even if its cluster services are down.\n"
             "The exit status is 3 if a host could not be collected; the archive then names it. " HACTL_DOC_DIR
             "/integration.md lists the contents.",
    .options =
        (const CliOption[]){
            CLI_SINCE,
            {"output", CLI_VALUE_PATH, CLI_AT(output), "FILE",
                "The archive, which must not exist (default: hactl-report-DATE-TIME.tar.gz)", .letter = 'o'},
            CLI_WAIT,
            {0},
        },
    .examples = "hactl report\nhactl report --since 2h --output /root/failover.tar.gz\nhactl report node2\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_report,
};

static CliExit cmd_serve(CliRun *run, GError **error)
{
    if (!cli_setup_root("__report", error))
        return CLI_EXIT_PERMISSION;
    return cli_fetch_serve(run->options.args[0], run->options.args[1], error) ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

const CliVerb cmd_verb_internal_report = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "__report",
    .arguments = "ID ORDER",
    .args_min = 2,
    .args_max = 2,
    .run = cmd_serve,
};
