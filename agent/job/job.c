/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/job/job.h"

#include "agent/cli/cli_cleanup.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_screen.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/io_job.h"
#include "agent/job/job_process.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATIENCE_MS 30000 /* for hactld to restart */
#define RETRY_MS 250
#define RESTART_S 60 /* a failure so soon after a restart of hactld is put down to that */
#define ERROR_LINE HA_JOB_ERR "hactl: "

static struct {
    const CliVerb *verb; /* NULL: this command records nothing */
    char *const *argv;
    gboolean forked, wait, json, resumed, settled;
    int log_fd;
    guint steps;
    gint64 clock_s; /* what the cluster's clock is ahead of this host's */
    struct timespec daemon_started, daemon_awaited;
    gboolean daemon_missed; /* it was awaited in vain */
    GStrv reserved;         /* nullable: the files that other jobs could delete when this one began */
    HaJob *job;             /* NULL until it has begun */
} own;

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC + own.clock_s;
}

/* Returns: zero if hactld is stopped. */
static struct timespec daemon_started(void)
{
    struct stat pid_file;
    return stat(ST_PID, &pid_file) == 0 ? pid_file.st_mtim : (struct timespec){0};
}

static gboolean daemon_has_restarted(void)
{
    struct timespec started = daemon_started();
    return started.tv_nsec != own.daemon_started.tv_nsec &&
           (!started.tv_sec || time(NULL) - started.tv_sec < RESTART_S);
}

/* For its first seconds hactld knows of no quorum, no configuration and no other host. */
static gboolean daemon_is_ready(void)
{
    g_autoptr(WireResult) result = cli_client_view_now(own.job->command, NULL);
    const Hactl__View *view = result ? result->view : NULL;
    gboolean ready = view && view->quorate && view->pacemaker && view->leader;
    for (gsize i = 0; ready && i < view->n_nodes; i++)
        ready = view->nodes[i]->state != HA_NODE_ONLINE || view->nodes[i]->agent;
    return ready;
}

/* Each restart is awaited once. If hactld stays away, the calls that follow report that. */
static void await_daemon(gboolean unreachable)
{
    if (daemon_started().tv_nsec == own.daemon_awaited.tv_nsec && (!unreachable || own.daemon_missed))
        return;
    gint64 until_ms = cli_interrupt_now_ms() + PATIENCE_MS;
    do
        own.daemon_missed = !daemon_is_ready();
    while (own.daemon_missed && cli_interrupt_now_ms() < until_ms &&
           cli_interrupt_pause(cli_interrupt_now_ms() + RETRY_MS));
    own.daemon_awaited = daemon_started();
}

/* ---- the record ---- */

static gboolean tell_hosts(gint64 patience_ms, GError **error)
{
    G_GNUC_UNUSED g_auto(CliCleanup) cleanup = cli_cleanup_begin();
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_JOB_SYNC;
    for (gint64 until_ms = cli_interrupt_now_ms() + patience_ms;;) {
        g_autoptr(GError) why = NULL;
        g_autoptr(WireResult) result = cli_client_call(&call, "recording the job", CLI_CALL_TIMEOUT_MS, &why);
        if (result)
            return TRUE;
        if (cli_interrupt_now_ms() >= until_ms || !cli_interrupt_pause(cli_interrupt_now_ms() + RETRY_MS)) {
            g_propagate_error(error, g_steal_pointer(&why));
            return FALSE;
        }
    }
}

/* The clock also orders the records of a worker that systemd has restarted. */
static gboolean write_record(gboolean lasting, GError **error)
{
    own.job->version = MAX((guint64)g_get_monotonic_time(), own.job->version + 1);
    if (lasting)
        own.job->checkpoint = own.job->version;
    return io_job_write(ST_JOB_RUNS, own.job, error);
}

static void update(gboolean lasting)
{
    g_autoptr(GError) error = NULL;
    if (!write_record(lasting, &error))
        cli_error_warn("cannot update the job's record", error->message);
}

/* For the tests: HACTL_JOB_STOP=N stops the worker at the Nth change of its step or of what it would leave. */
static void pass_step(void)
{
    const char *stop = g_getenv("HACTL_JOB_STOP");
    if (stop && g_ascii_strtoull(stop, NULL, 10) == ++own.steps)
        (void)raise(SIGSTOP);
}

static gboolean publish(GError **error)
{
    own.settled = FALSE;
    if (!write_record(TRUE, error) || !tell_hosts(PATIENCE_MS, error))
        return FALSE;
    pass_step();
    return TRUE;
}

void job_step(const char *format, ...)
{
    va_list arguments;
    if (!own.job)
        return;
    va_start(arguments, format);
    g_free(own.job->step);
    own.job->step = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    own.job->progress_permille = 0;
    own.settled = FALSE;
    update(FALSE);
    pass_step();
}

void job_progress(guint32 permille)
{
    if (!own.job || own.job->progress_permille == permille)
        return;
    own.job->progress_permille = permille;
    update(FALSE);
}

gboolean job_unfinished(const char *text, GError **error)
{
    if (!own.job || g_strcmp0(own.job->unfinished, text) == 0)
        return TRUE;
    g_free(own.job->unfinished);
    own.job->unfinished = g_strdup(text);
    return publish(error);
}

gboolean job_file(const HaJobFile *file, GError **error)
{
    if (own.job)
        ha_sorted_put(own.job->files, ha_record_copy(&ha_job_file_record, file));
    return !own.job || publish(error);
}

gboolean job_path_is_reserved(const char *path)
{
    return own.reserved && g_strv_contains((const char *const *)own.reserved, path);
}

gboolean job_keep_files(GError **error)
{
    for (guint i = 0; own.job && i < own.job->files->len; i++)
        ((HaJobFile *)own.job->files->pdata[i])->disposable = FALSE;
    return !own.job || !own.job->files->len || publish(error);
}

gboolean job_host_away(gint64 for_s, GError **error)
{
    if (own.job)
        own.job->away_until_s = for_s ? now_s() + for_s : 0;
    return !own.job || publish(error);
}

void job_file_gone(const char *path)
{
    guint index = 0;
    if (!own.job || !ha_sorted_index(own.job->files, path, &index))
        return;
    g_ptr_array_remove_index(own.job->files, index);
    update(TRUE);
}

void job_settled(void)
{
    if (!own.job)
        return;
    own.settled = TRUE;
    g_clear_pointer(&own.job->unfinished, g_free);
    for (guint i = own.job->files->len; i-- > 0;)
        if (!((const HaJobFile *)own.job->files->pdata[i])->temporary)
            g_ptr_array_remove_index(own.job->files, i);
    update(TRUE);
    pass_step();
}

/* Whoever cancels it with hactl has left a name before. */
void job_canceled(void)
{
    g_autoptr(GError) error = NULL;
    if (own.job && !io_job_mark_canceled(ST_JOB_RUNS, own.job->id, HA_JOB_BY_SIGNAL, &error))
        cli_error_warn("cannot record the cancellation", error->message);
}

/* ---- the beginning ---- */

static void add_words(HaJob *job, const char *const *words)
{
    for (; words && *words; words++)
        g_ptr_array_add(job->words, g_uri_escape_string(*words, "/=:,", FALSE));
}

static HaJob *record_new(const JobSpec *spec, const char *node)
{
    HaJob *job = ha_record_new(&ha_job_record);
    g_auto(GStrv) verb = g_strsplit(own.verb->name, " ", -1);
    job->id = spec->id ? g_strndup(spec->id, HA_JOB_ID_CHARS) : g_strdup_printf("%08x", g_random_int());
    job->command = g_strdup(spec->command ? spec->command : own.verb->name);
    job->subject = g_strdup(spec->subject);
    job->node = g_strdup(node);
    job->user = spec->user ? g_strdup(spec->user) : cli_client_caller();
    job->started_s = now_s();
    job->pid = (guint32)getpid();
    job->lock = g_strdup(spec->lock);
    job->cancelable = !(spec->flags & JOB_UNCANCELABLE);
    if (spec->temporary)
        g_ptr_array_add(
            job->files, ha_record_copy(&ha_job_file_record, &(HaJobFile){(char *)spec->temporary, .temporary = TRUE}));
    add_words(job, spec->resume);
    if (spec->flags & JOB_REPEATABLE) {
        add_words(job, (const char *const *)verb);
        add_words(job, (const char *const *)own.argv);
    }
    job->resumable = job->words->len > 0;
    job->local = (spec->flags & JOB_LOCAL) != 0;
    job->directory = job->local ? g_get_current_dir() : NULL;
    job->topic = job->resumable && !spec->topic ? ha_job_title(job) : g_strdup(spec->topic);
    return job;
}

/* The lock needs a descriptor that the follower does not share. That stays open until the process ends. */
static gboolean lock_log(const char *id, GError **error)
{
    g_autofree char *unnamed = g_strdup_printf("/proc/self/fd/%d", own.log_fd),
                    *path = io_job_log_path(ST_JOB_RUNS, id);
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    int fd = open(unnamed, O_WRONLY | O_CLOEXEC);
    unlink(path); /* of the attempt before a restart */
    if (fd >= 0 && fcntl(fd, F_OFD_SETLK, &lock) == 0 &&
        linkat(AT_FDCWD, unnamed, AT_FDCWD, path, AT_SYMLINK_FOLLOW) == 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot create %s: %s; check that /run has free space", path,
        g_strerror(errno));
    return FALSE;
}

/* All hosts get the records in the same order, so of two jobs at least the later one sees the other. */
static gboolean check_lock(GError **error)
{
    g_autofree char *title = ha_job_title(own.job);
    g_autoptr(WireResult) result = cli_client_view_now(title, error);
    for (gsize i = 0; result && i < result->view->n_jobs; i++) {
        const Hactl__Job *other = result->view->jobs[i];
        if (other->state != HA_JOB_RUNNING || g_strcmp0(other->lock, own.job->lock) != 0 ||
            g_str_equal(other->id, own.job->id))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s is running '%s' on %s; wait for that job with 'hactl job follow %s'", title, other->user,
            other->command, other->node, other->id);
        return FALSE;
    }
    return result != NULL;
}

void job_print_started(const char *id, gboolean json)
{
    if (json)
        printf("{\"job\": \"%s\"}\n", id);
    else
        printf("job %s was started; 'hactl job follow %s' shows its progress\n", id, id);
}

static void leave_terminal(guint flags)
{
    if (own.forked && own.wait && isatty(STDERR_FILENO))
        fprintf(stderr, "job %s continues if this terminal is closed\n", own.job->id);
    if (own.forked)
        job_process_detach(own.job->id, (flags & JOB_PERSISTS) != 0);
    else
        cli_screen_log(own.log_fd);
}

static GStrv reserved_paths(const Hactl__View *view)
{
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();
    for (gsize i = 0; i < view->n_jobs; i++) {
        const Hactl__Job *job = view->jobs[i];
        gboolean open = job->state == HA_JOB_RUNNING || job->state == HA_JOB_INTERRUPTED;
        for (gsize j = 0; open && j < job->n_files; j++)
            if (job->files[j]->disposable)
                g_strv_builder_add(paths, job->files[j]->path);
    }
    return g_strv_builder_end(paths);
}

gboolean job_begin(const JobSpec *spec, GError **error)
{
    if (own.job)
        return TRUE;
    if (!own.forked && !(spec->flags & JOB_UNCANCELABLE))
        cli_interrupt_catch_all();
    if (!own.verb)
        return TRUE;
    g_autoptr(WireResult) result = cli_client_view_now(spec->command ? spec->command : own.verb->name, error);
    if (!result)
        return FALSE;
    own.clock_s += result->view->time_s - now_s();
    own.daemon_started = own.daemon_awaited = daemon_started();
    g_autoptr(HaJob) job = record_new(spec, result->view->self);
    g_autoptr(HaJob) unread = io_job_read(ST_JOB_RUNS, job->id, NULL), stored = io_job_read(ST_JOBS, job->id, NULL);
    own.resumed |= unread || stored; /* systemd has restarted the worker */
    if (!lock_log(job->id, error))
        return FALSE;
    own.job = g_steal_pointer(&job);
    own.reserved = reserved_paths(result->view);
    leave_terminal(spec->flags);
    cli_client_await_restarts(await_daemon);
    if (own.forked)
        (spec->flags & JOB_PERSISTS ? cli_interrupt_catch : cli_interrupt_catch_all)();
    if (!publish(error) || (spec->lock && !check_lock(error)))
        return FALSE;
    if (own.forked && !own.wait && !(spec->flags & JOB_OWN_WAIT)) {
        job_print_started(own.job->id, own.json);
        job_process_release();
    }
    return TRUE;
}

gboolean job_begin_setup(const char *subject, const char *topic, GError **error)
{
    return job_begin(&(JobSpec){subject, JOB_SETUP, topic, JOB_REPEATABLE}, error);
}

gboolean job_is_detached(void)
{
    return own.job && own.forked;
}

/* ---- the end ---- */

gboolean job_close(const char *id, HaJobState state, GError **error)
{
    g_autoptr(HaJob) job = io_job_read(ST_JOBS, id, error);
    g_autofree char *user = own.job ? g_strdup(own.job->user) : cli_client_caller();
    if (!job || ha_job_has_ended(job))
        return job != NULL;
    job->state = state;
    job->closed = TRUE;
    job->ended_s = now_s();
    job->exit_code = state == HA_JOB_DONE ? CLI_EXIT_DONE : CLI_EXIT_INTERRUPTED;
    g_free(job->canceled_by);
    job->canceled_by = state == HA_JOB_CANCELLED ? g_strdup(user) : NULL;
    g_free(job->result);
    job->result = g_strdup_printf("interrupted, then %s by %s", state == HA_JOB_DONE ? "resolved" : "canceled", user);
    return io_job_write(ST_JOB_RUNS, job, error) && tell_hosts(PATIENCE_MS, error);
}

/* One that has left files stays until the admin has been told of them. */
static void close_same_topic(void)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(WireResult) result = cli_client_view_now(own.job->command, &error);
    for (gsize i = 0; !error && i < result->view->n_jobs; i++) {
        const Hactl__Job *other = result->view->jobs[i];
        if (other->state == HA_JOB_INTERRUPTED && g_strcmp0(other->topic, own.job->topic) == 0 && !other->n_files &&
            (!other->local || g_strcmp0(other->node, own.job->node) == 0))
            job_close(other->id, HA_JOB_DONE, &error);
    }
    if (error)
        cli_error_warn("earlier attempts may still be listed as interrupted", error->message);
}

/* Returns: (transfer full), nullable. */
static char *last_error(void)
{
    g_autofree char *path = io_job_log_path(ST_JOB_RUNS, own.job->id), *log = st_file_read(path);
    const char *line = log ? g_strrstr(log, ERROR_LINE) : NULL, *text = line ? line + strlen(ERROR_LINE) : NULL;
    return text ? g_strndup(text, strcspn(text, "\n")) : NULL;
}

/* Returns: (transfer full); NULL if it was not canceled. */
static char *canceled_by(CliExit exit)
{
    char *by = io_job_canceled_by(ST_JOB_RUNS, own.job->id);
    return !by && (exit == CLI_EXIT_INTERRUPTED || cli_interrupt_pending()) ? g_strdup(HA_JOB_BY_SIGNAL) : by;
}

static HaJobEnd end_of(CliExit exit)
{
    if (exit == CLI_EXIT_DONE)
        return HA_JOB_END_SUCCESS;
    if (own.job->canceled_by)
        return HA_JOB_END_CANCEL;
    return !own.settled && (exit == CLI_EXIT_UNREACHABLE || daemon_has_restarted()) ? HA_JOB_END_NO_DAEMON
                                                                                    : HA_JOB_END_ERROR;
}

static void end(CliExit exit)
{
    if (exit == CLI_EXIT_DONE && !own.settled)
        job_settled();
    if (exit == CLI_EXIT_DONE && own.job->topic)
        close_same_topic();
    own.job->canceled_by = exit == CLI_EXIT_DONE ? NULL : canceled_by(exit);
    own.job->state = ha_job_state_after(own.job, end_of(exit));
    own.job->exit_code = exit;
    own.job->ended_s = now_s();
    own.job->result = exit == CLI_EXIT_DONE ? NULL : last_error();
    update(TRUE);
    cli_client_await_restarts(NULL);
    tell_hosts(0, NULL); /* a hactld that is stopped reads the record when it starts */
    g_clear_pointer(&own.job, ha_job_free);
}

/* ---- running a command ---- */

/* hactld creates the directory, and only root can write to it. Others are refused by the command itself. */
CliExit job_main(const CliVerb *const *all, const CliVerb *verb, char *const *argv)
{
    g_auto(CliOptions) options = {0};
    gboolean wanted =
        cli_verb_parse(verb, argv, &options, NULL) && !options.dry_run && !options.help && !g_getenv("HACTL_SOCKET");
    own.log_fd = wanted ? open(ST_JOB_RUNS, O_TMPFILE | O_RDWR | O_APPEND | O_CLOEXEC, 0600) : -1;
    if (own.log_fd >= 0) {
        own.verb = verb;
        own.argv = argv;
        own.wait = options.wait;
        own.json = options.json;
        own.forked = verb->job == CLI_JOB_DETACHED && job_process_fork(own.log_fd);
    }
    if (own.forked)
        g_setenv("NO_COLOR", "1", TRUE);
    CliExit exit = cli_verb_run(all, verb, argv);
    if (own.job)
        end(exit);
    return exit;
}

gboolean job_is_resumed(void)
{
    return own.resumed;
}

CliExit job_resume(const CliRun *run, const HaJob *old, GError **error)
{
    g_auto(GStrv) argv = g_new0(char *, old->words->len + 1);
    g_auto(CliOptions) options = {0};
    guint words = 0;
    for (guint i = 0; i < old->words->len; i++)
        argv[i] = g_uri_unescape_string(old->words->pdata[i], NULL);
    const CliVerb *verb = cli_verb_find(run->all, argv, &words, error);
    if (!verb || !cli_verb_parse(verb, argv + words, &options, error))
        return CLI_EXIT_FAILED;
    if (old->directory && chdir(old->directory) != 0)
        cli_error_warn(old->directory, g_strerror(errno));
    options.wait = TRUE;
    options.json = FALSE;
    options.yes = run->options.yes;
    own.verb = own.verb ? verb : NULL;
    own.argv = argv + words;
    own.resumed = TRUE;
    CliExit exit = verb->run(&(CliRun){verb, options, run->style, run->all}, error);
    if (g_error_matches(*error, CLI_ERROR, CLI_EXIT_UNKNOWN)) { /* its VM or host is gone */
        g_autofree char *why = (*error)->message;
        (*error)->message = g_strdup_printf("%s; to dismiss the job, run 'hactl job cancel %s'", why, old->id);
    }
    return exit != CLI_EXIT_DONE || *error || job_close(old->id, HA_JOB_DONE, error) ? exit : CLI_EXIT_FAILED;
}
