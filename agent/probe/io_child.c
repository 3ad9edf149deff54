/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_child.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib-unix.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define IDLE_MAX 8u /* three storages can have a heartbeat at once, and pools are looked at besides */
#define RECHECK_MS 100

struct IoChild {
    GPid pid;
    int socket;
    guint socket_source;
    /* its work; all of it 0 while it has none */
    const IoChildHandler *handler; /* NULL once dropped */
    gpointer data;
    gsize result_bytes;
    gint64 deadline_ms;    /* monotonic, without the time that it needs or awaits a CPU */
    gint64 cpu_before_ms;  /* cpu_ms() when the work began */
    guint late_ms;         /* from the deadline until it is killed */
    guint deadline_source; /* 0 once it is killed */
    gboolean overdue, killed;
};

static IoChild *idle[IDLE_MAX];
static guint n_idle;

/* ---- a process ---- */

static void on_reaped(GPid pid, int status G_GNUC_UNUSED, gpointer data G_GNUC_UNUSED)
{
    g_spawn_close_pid(pid);
}

/* It ends by itself when it finds its socket closed. */
static void let_go(IoChild *self)
{
    g_clear_handle_id(&self->deadline_source, g_source_remove);
    g_source_remove(self->socket_source);
    close(self->socket);
    g_child_watch_add(self->pid, on_reaped, NULL);
    g_free(self);
}

/* The program is begun by the child, and not waited for: this host's own disk may hang, too. */
static void become(const char *path, int socket)
{
    if (dup2(socket, STDIN_FILENO) < 0 || fcntl(STDIN_FILENO, F_SETFD, 0) < 0 || chdir("/") < 0)
        _exit(1);
    close_range(STDIN_FILENO + 1, ~0u, 0);
    execl(path, path, NULL);
    _exit(1);
}

static gboolean on_socket(int socket, GIOCondition condition, gpointer data);

static const char *program(void)
{
    const char *named = g_getenv(IO_CHILD_PROGRAM_ENV);
    return named ? named : IO_CHILD_PROGRAM;
}

static IoChild *start(GError **error)
{
    const char *path = program(); /* the child asks for nothing that may be locked */
    int ends[2];
    pid_t pid = -1;
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) == 0) {
        pid = fork();
        if (pid == 0)
            become(path, ends[1]);
        int failure = errno;
        close(ends[1]);
        if (pid < 0)
            close(ends[0]);
        errno = failure;
    }
    if (pid < 0) {
        g_set_error(error, G_SPAWN_ERROR, G_SPAWN_ERROR_FORK, "cannot start a helper process: %s", g_strerror(errno));
        return NULL;
    }
    IoChild *self = g_new0(IoChild, 1);
    self->pid = pid;
    self->socket = ends[0];
    self->socket_source = g_unix_fd_add(ends[0], G_IO_IN | G_IO_HUP | G_IO_ERR, on_socket, self);
    return self;
}

/* ---- its answer ---- */

static void leave_idle(IoChild *self)
{
    for (guint i = 0; i < n_idle; i++)
        if (idle[i] == self)
            idle[i] = idle[--n_idle];
}

static void wait_for_work(IoChild *self)
{
    g_clear_handle_id(&self->deadline_source, g_source_remove);
    self->handler = NULL;
    self->result_bytes = self->late_ms = 0;
    self->overdue = FALSE;
    if (n_idle < IDLE_MAX)
        idle[n_idle++] = self;
    else
        let_go(self);
}

static gboolean on_socket(int socket, GIOCondition condition G_GNUC_UNUSED, gpointer data)
{
    static IoChildResult result;
    IoChild *self = data;
    const IoChildHandler *handler = self->handler;
    gpointer user_data = self->data;
    gboolean overdue = self->overdue;
    ssize_t n = recv(socket, &result, sizeof result, MSG_DONTWAIT);
    if (n < 0 && (errno == EINTR || errno == EAGAIN))
        return G_SOURCE_CONTINUE;
    if (self->killed && n > 0) /* it was killed right after this: its end is what counts */
        return G_SOURCE_CONTINUE;
    gboolean answered = n > 0 && (gsize)n == self->result_bytes;
    if (answered) {
        wait_for_work(self);
    } else {
        leave_idle(self);
        let_go(self);
    }
    if (handler && overdue && !answered)
        handler->returned(user_data);
    else if (handler)
        handler->done(answered ? &result : NULL, user_data);
    return G_SOURCE_CONTINUE;
}

/* ---- its deadline ---- */

static char *read_proc(GPid pid, const char *name)
{
    g_autofree char *path = g_strdup_printf("/proc/%d/%s", pid, name);
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : NULL;
}

/* On a CPU and in its run queue. The kernel adds a wait only when that has ended. Returns: 0 if it keeps no count. */
static gint64 cpu_ms(GPid pid)
{
    g_autofree char *text = read_proc(pid, "schedstat");
    char *rest = NULL;
    if (!text)
        return 0;
    gint64 ran_ns = g_ascii_strtoll(text, &rest, 10);
    return (ran_ns + g_ascii_strtoll(rest, NULL, 10)) / 1000000;
}

/* Not from "stat": reading that blocks while the process is in exec(). */
static gboolean is_runnable(GPid pid)
{
    g_autofree char *text = read_proc(pid, "status");
    return text && strstr(text, "\nState:\tR");
}

static gint64 time_left_ms(const IoChild *self)
{
    gint64 late_ms = g_get_monotonic_time() / 1000 - self->deadline_ms;
    gint64 excused_ms = is_runnable(self->pid) ? late_ms + RECHECK_MS : cpu_ms(self->pid) - self->cpu_before_ms;
    return MIN(excused_ms, IO_CHILD_CPU_MAX_MS) - late_ms;
}

static void kill_child(IoChild *self)
{
    g_clear_handle_id(&self->deadline_source, g_source_remove);
    self->killed = TRUE;
    kill(self->pid, SIGKILL);
}

static gboolean on_too_late(gpointer data)
{
    kill_child(data);
    return G_SOURCE_REMOVE;
}

/* A main loop that was busy itself for so long blames nobody who has answered. */
static gboolean on_deadline(gpointer data)
{
    IoChild *self = data;
    GPollFD answer = {.fd = self->socket, .events = G_IO_IN};
    gint64 left_ms = time_left_ms(self);
    self->deadline_source = left_ms > 0 ? g_timeout_add((guint)left_ms, on_deadline, self) : 0;
    if (left_ms > 0 || g_poll(&answer, 1, 0) > 0)
        return G_SOURCE_REMOVE;
    self->overdue = TRUE;
    if (self->handler && self->late_ms)
        self->deadline_source = g_timeout_add(self->late_ms, on_too_late, self);
    else
        kill_child(self);
    if (self->handler)
        self->handler->overdue(self->data);
    return G_SOURCE_REMOVE;
}

/* ---- outside ---- */

static gboolean ask(const IoChild *self, IoChildWork work, gconstpointer input, gsize input_bytes)
{
    guint64 number = work;
    struct iovec parts[] = {{&number, sizeof number}, {(gpointer)input, input_bytes}};
    struct msghdr message = {.msg_iov = parts, .msg_iovlen = G_N_ELEMENTS(parts)};
    return sendmsg(self->socket, &message, MSG_DONTWAIT | MSG_NOSIGNAL) >= 0;
}

/* One that waited may have been killed meanwhile. */
static IoChild *ask_any(IoChildWork work, gconstpointer input, gsize input_bytes, GError **error)
{
    while (n_idle) {
        IoChild *self = idle[--n_idle];
        if (ask(self, work, input, input_bytes))
            return self;
        let_go(self);
    }
    IoChild *self = start(error);
    if (!self || ask(self, work, input, input_bytes))
        return self;
    g_set_error(error, G_IO_ERROR, g_io_error_from_errno(errno), "cannot send a request to %s: %s", program(),
        g_strerror(errno));
    let_go(self);
    return NULL;
}

IoChild *io_child_begin(IoChildWork work, gconstpointer input, gsize input_bytes, gsize result_bytes, guint timeout_ms,
    const IoChildHandler *handler, gpointer data, GError **error)
{
    IoChild *self = ask_any(work, input, input_bytes, error);
    if (!self)
        return NULL;
    self->handler = handler;
    self->data = data;
    self->result_bytes = result_bytes;
    self->deadline_ms = g_get_monotonic_time() / 1000 + timeout_ms;
    self->cpu_before_ms = cpu_ms(self->pid);
    self->deadline_source = g_timeout_add(timeout_ms, on_deadline, self);
    return self;
}

void io_child_allow_late(IoChild *child, guint late_ms)
{
    child->late_ms = late_ms;
}

void io_child_drop(IoChild *child)
{
    if (!child)
        return;
    child->handler = NULL;
    if (child->overdue) /* it keeps its mount busy */
        kill_child(child);
}

/* ---- for a caller that waits ---- */

typedef struct {
    IoChild *child;
    gpointer result;
    gsize result_bytes;
    gboolean over;
    int error;
} Answer;

static void on_answered(gconstpointer result, gpointer data)
{
    Answer *answer = data;

    if (result)
        memcpy(answer->result, result, answer->result_bytes);
    answer->error = result ? 0 : EIO;
    answer->over = TRUE;
}

static void on_unanswered(gpointer data)
{
    Answer *answer = data;

    io_child_drop(answer->child); /* so that its return is not reported */
    answer->error = ETIMEDOUT;
    answer->over = TRUE;
}

int io_child_await(
    IoChildWork work, gconstpointer input, gsize input_bytes, gpointer ret_result, gsize result_bytes, gint64 until_us)
{
    static const IoChildHandler handler = {on_answered, on_unanswered, NULL};
    gint64 left_ms = (until_us - g_get_monotonic_time()) / 1000;
    Answer answer = {.result = ret_result, .result_bytes = result_bytes};

    if (left_ms <= 0)
        return ETIMEDOUT;
    answer.child = io_child_begin(work, input, input_bytes, result_bytes, (guint)left_ms, &handler, &answer, NULL);
    if (!answer.child)
        return EAGAIN;
    while (!answer.over)
        g_main_context_iteration(NULL, TRUE);
    return answer.error;
}
