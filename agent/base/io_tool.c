/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A tool is one GSource over three pipes and a pidfd. GSubprocess would add a thread to the resource agent, and cannot
 * tell whether a process that nobody waits for any more is still there. */
#include "agent/base/io_tool.h"

#include <errno.h>
#include <glib-unix.h>
#include <signal.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

#define CHUNK_BYTES (64 * 1024) /* a full pipe */
#define DYING_MS 1000           /* a process that survives SIGKILL for this long is stuck in the kernel */
#define NO_PIDFD_POLL_MS 10

enum { IN, OUT, ERR, EXIT, N_FDS };

struct IoTool {
    GSource source;
    GPid pid;            /* 0: not started, reaped or abandoned */
    int fds[N_FDS];      /* -1: closed */
    gpointer tags[N_FDS];
    GBytes *input;       /* nullable */
    gsize fed_bytes;
    GString *out, *err;
    char *name, *command;
    guint timeout_ms;
    gint64 deadline_us;  /* to kill it, and then to abandon it */
    gboolean may_abandon;
    int status;          /* from waitpid */
    IoToolOutcome outcome;
    char *error;         /* nullable */
    IoToolDone done;     /* NULL once canceled */
    gpointer data;
};

/* ---- abandoned processes ---- */

static GMutex stuck_lock;
static GHashTable *stuck; /* process ID -> command */

static void abandon(IoTool *tool)
{
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&stuck_lock);
    stuck = stuck ? stuck : g_hash_table_new_full(NULL, NULL, NULL, g_free);
    g_hash_table_insert(stuck, GINT_TO_POINTER(tool->pid), g_strdup(tool->command));
    tool->pid = 0;
}

static gboolean is_reaped(gpointer pid, gpointer command G_GNUC_UNUSED, gpointer data G_GNUC_UNUSED)
{
    return waitpid(GPOINTER_TO_INT(pid), NULL, WNOHANG) != 0;
}

static gboolean is_command(gpointer pid G_GNUC_UNUSED, gpointer command, gpointer wanted)
{
    return g_str_equal(command, wanted);
}

static gboolean is_stuck(char *command)
{
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&stuck_lock);
    if (stuck)
        g_hash_table_foreach_remove(stuck, is_reaped, NULL);
    return stuck && g_hash_table_find(stuck, is_command, command);
}

/* ---- a running process ---- */

static void close_fd(IoTool *tool, int which)
{
    if (tool->fds[which] < 0)
        return;
    g_source_remove_unix_fd(&tool->source, tool->tags[which]);
    close(tool->fds[which]);
    tool->fds[which] = -1;
}

/* The first reason counts. A grandchild may keep the pipes open, so their ends are not waited for. */
G_GNUC_PRINTF(3, 4) static void stop(IoTool *tool, IoToolOutcome outcome, const char *format, ...)
{
    if (tool->error)
        return;
    va_list args;
    va_start(args, format);
    g_autofree char *what = g_strdup_vprintf(format, args);
    va_end(args);
    tool->outcome = outcome;
    tool->error = g_strconcat(tool->name, " ", what, NULL);
    tool->deadline_us = tool->may_abandon ? g_get_monotonic_time() + (gint64)DYING_MS * 1000 : G_MAXINT64;
    for (int which = IN; which <= ERR; which++)
        close_fd(tool, which);
    if (tool->pid)
        kill(tool->pid, SIGKILL);
    g_source_set_ready_time(&tool->source, 0);
}

/* A tool that ends before it has read its input is judged by its exit code, not by the broken pipe. */
static void feed(IoTool *tool)
{
    if (tool->fds[IN] < 0)
        return;
    gsize size = 0;
    const char *bytes = g_bytes_get_data(tool->input, &size);
    gssize n = size ? write(tool->fds[IN], bytes + tool->fed_bytes, size - tool->fed_bytes) : 0;
    tool->fed_bytes += (gsize)MAX(n, 0);
    if (tool->fed_bytes == size || (n < 0 && errno != EAGAIN))
        close_fd(tool, IN);
}

/* Two reads find the end of a process that has exited; more would let a fast writer hold up the main loop. */
static void drain(IoTool *tool, int which, GString *text)
{
    char chunk[CHUNK_BYTES];
    for (int i = 0; i < 2 && tool->fds[which] >= 0; i++) {
        gssize n = read(tool->fds[which], chunk, sizeof chunk);
        if (n > 0)
            g_string_append_len(text, chunk, n);
        else if (n == 0)
            close_fd(tool, which);
        else if (errno != EAGAIN)
            stop(tool, IO_TOOL_BROKEN, "wrote output that cannot be read: %s", g_strerror(errno));
    }
    if (text->len > IO_TOOL_OUTPUT_BYTES_MAX)
        stop(tool, IO_TOOL_BROKEN, "wrote more than %u MiB", IO_TOOL_OUTPUT_BYTES_MAX >> 20);
}

static void reap(IoTool *tool)
{
    GPid ended = tool->pid ? waitpid(tool->pid, &tool->status, WNOHANG) : 0;
    if (ended == 0)
        return;
    tool->pid = 0;
    if (ended < 0)
        stop(tool, IO_TOOL_BROKEN, "ended with an unknown exit code: %s", g_strerror(errno));
    close_fd(tool, EXIT);
}

static gboolean is_over(const IoTool *tool)
{
    return !tool->pid && tool->fds[IN] < 0 && tool->fds[OUT] < 0 && tool->fds[ERR] < 0;
}

/* The last line a tool wrote is where it says why. */
static char *last_words(const char *text)
{
    g_autofree char *copy = g_strchomp(g_strdup(text));
    const char *line = strrchr(copy, '\n'), *words = line ? line + 1 : copy;
    return g_utf8_make_valid(*words ? words : "no reason given", -1);
}

static void report(IoTool *tool)
{
    IoToolResult result = {.out = tool->out->str, .err = tool->err->str};
    if (WIFSIGNALED(tool->status))
        stop(tool, IO_TOOL_BROKEN, "was killed by signal %d", WTERMSIG(tool->status));
    if (!tool->error && (result.exit_code = WEXITSTATUS(tool->status)) != 0) {
        g_autofree char *words = last_words(*result.err ? result.err : result.out);
        stop(tool, IO_TOOL_EXITED, "failed with exit code %d: %s", result.exit_code, words);
    }
    result.outcome = tool->outcome;
    result.error = tool->error;
    if (tool->done)
        tool->done(&result, tool->data);
}

static gboolean dispatch(GSource *source, GSourceFunc callback G_GNUC_UNUSED, gpointer data G_GNUC_UNUSED)
{
    IoTool *tool = (IoTool *)source;
    gint64 now_us = g_get_monotonic_time();
    reap(tool);
    feed(tool);
    drain(tool, OUT, tool->out);
    drain(tool, ERR, tool->err);
    if (!is_over(tool) && now_us >= tool->deadline_us) {
        if (tool->error)
            abandon(tool);
        else
            stop(tool, IO_TOOL_TIMED_OUT, "timed out after %u ms", tool->timeout_ms);
    }
    if (is_over(tool)) {
        close_fd(tool, EXIT);
        report(tool);
        return G_SOURCE_REMOVE;
    }
    gboolean polls = tool->pid && tool->fds[EXIT] < 0;
    gint64 next_us = polls ? now_us + (gint64)NO_PIDFD_POLL_MS * 1000 : tool->deadline_us;
    g_source_set_ready_time(source, next_us == G_MAXINT64 ? -1 : next_us);
    return G_SOURCE_CONTINUE;
}

static void finalize(GSource *source)
{
    IoTool *tool = (IoTool *)source;
    g_clear_pointer(&tool->input, g_bytes_unref);
    g_string_free(tool->out, TRUE);
    g_string_free(tool->err, TRUE);
    g_free(tool->name);
    g_free(tool->command);
    g_free(tool->error);
}

/* ---- starting ---- */

static const char *remedy_for(const char *name, const GError *error)
{
    if (!g_error_matches(error, G_SPAWN_ERROR, G_SPAWN_ERROR_NOENT) || strchr(name, '/'))
        return "";
    return g_str_has_prefix(name, "crm_") || g_str_equal(name, "cibadmin") || g_str_equal(name, "stonith_admin")
               ? "; install Pacemaker's command-line tools"
               : "; install the package that provides it";
}

/* A tool may end before it has read all of its input, and a command that changes the host must not die half-way when
 * its own output is closed. (GLib gives the child the default again.) */
static void ignore_broken_pipes(void)
{
    struct sigaction action;
    if (sigaction(SIGPIPE, NULL, &action) == 0 && action.sa_handler == SIG_DFL)
        signal(SIGPIPE, SIG_IGN);
}

static void spawn(IoTool *tool, const char *const *argv)
{
    const GSpawnFlags flags = G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD | G_SPAWN_CLOEXEC_PIPES;
    g_auto(GStrv) env = g_environ_setenv(g_get_environ(), "LC_ALL", "C", TRUE);
    g_autoptr(GError) error = NULL;
    int *fds = tool->fds;
    for (; argv[1] && **argv != '/' && strchr(*argv, '='); argv++) {
        g_auto(GStrv) pair = g_strsplit(*argv, "=", 2);
        env = g_environ_setenv(env, pair[0], pair[1], TRUE);
    }
    tool->name = g_strdup(*argv);
    ignore_broken_pipes();
    if (tool->may_abandon && is_stuck(tool->command))
        stop(tool, IO_TOOL_TIMED_OUT, "timed out earlier, and is still stuck in the kernel");
    else if (!g_spawn_async_with_pipes(NULL, (char **)argv, env, flags, NULL, NULL, &tool->pid,
                 tool->input ? &fds[IN] : NULL, &fds[OUT], &fds[ERR], &error))
        stop(tool, IO_TOOL_BROKEN, "cannot be started: %s%s", error->message, remedy_for(*argv, error));
    else
        fds[EXIT] = pidfd_open(tool->pid, 0);
    for (int which = 0; which < N_FDS; which++) {
        if (fds[which] < 0)
            continue;
        g_unix_set_fd_nonblocking(fds[which], TRUE, NULL);
        tool->tags[which] = g_source_add_unix_fd(&tool->source, fds[which], which == IN ? G_IO_OUT : G_IO_IN);
    }
}

IoTool *io_tool_run_in(
    GMainContext *context, const char *const *argv, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data)
{
    static GSourceFuncs funcs = {.dispatch = dispatch, .finalize = finalize};
    g_assert(argv && argv[0] && timeout_ms > 0 && done);
    g_autoptr(GSource) source = g_source_new(&funcs, sizeof(IoTool));
    IoTool *tool = (IoTool *)source;
    memset(tool->fds, -1, sizeof tool->fds);
    tool->input = input ? g_bytes_ref(input) : NULL;
    tool->out = g_string_new(NULL);
    tool->err = g_string_new(NULL);
    tool->command = g_strjoinv(" ", (char **)argv);
    tool->timeout_ms = timeout_ms;
    tool->deadline_us = g_get_monotonic_time() + (gint64)timeout_ms * 1000;
    tool->may_abandon = context != NULL;
    tool->done = done;
    tool->data = data;
    spawn(tool, argv);
    g_source_set_ready_time(source, 0);
    g_source_attach(source, context);
    return tool;
}

IoTool *io_tool_run(const char *const *argv, GBytes *input, guint timeout_ms, IoToolDone done, gpointer data)
{
    return io_tool_run_in(NULL, argv, input, timeout_ms, done, data);
}

void io_tool_cancel(IoTool *tool)
{
    tool->done = NULL;
    stop(tool, IO_TOOL_BROKEN, "was canceled");
}
