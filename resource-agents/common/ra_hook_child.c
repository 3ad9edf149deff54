/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_hook_child.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

#define STEP_MS 50
#define MERCY_MS 2000 /* between SIGTERM and SIGKILL */
#define SAID_MAX 4096u
#define LINE_MAX_BYTES 300u

/* ---- all that it has begun ---- */

static pid_t parent_of(const char *pid)
{
    g_autofree char *path = g_strdup_printf("/proc/%s/stat", pid), *text = NULL;
    int parent = 0;

    if (!g_file_get_contents(path, &text, NULL, NULL))
        return 0;
    const char *after_name = strrchr(text, ')'); /* which may hold anything */
    return after_name && sscanf(after_name + 1, " %*c %d", &parent) == 1 ? parent : 0;
}

static gboolean has(const GArray *pids, pid_t pid)
{
    for (guint i = 0; i < pids->len; i++)
        if (g_array_index(pids, pid_t, i) == pid)
            return TRUE;
    return FALSE;
}

/* One look adds those whose parents are known: again, until none is new. */
static GArray *family_of(pid_t pid)
{
    GArray *family = g_array_new(FALSE, FALSE, sizeof(pid_t));
    guint before = 0;

    g_array_append_val(family, pid);
    while (before != family->len) {
        g_autoptr(GDir) proc = g_dir_open("/proc", 0, NULL);
        const char *entry;

        before = family->len;
        while (proc && (entry = g_dir_read_name(proc))) {
            pid_t one = (pid_t)g_ascii_strtoll(entry, NULL, 10);

            if (one > 0 && !has(family, one) && has(family, parent_of(entry)))
                g_array_append_val(family, one);
        }
    }
    return family;
}

/* Held by descriptors, so that a number used again is not hit. */
static GArray *hold(const GArray *family)
{
    GArray *fds = g_array_new(FALSE, FALSE, sizeof(int));

    for (guint i = 0; i < family->len; i++) {
        int fd = pidfd_open(g_array_index(family, pid_t, i), 0);

        if (fd >= 0)
            g_array_append_val(fds, fd);
    }
    return fds;
}

static void signal_all(pid_t group, const GArray *fds, int number)
{
    kill(-group, number); /* and whoever was begun since the look */
    for (guint i = 0; i < fds->len; i++)
        pidfd_send_signal(g_array_index(fds, int, i), number, NULL, 0);
}

static void end_family(pid_t pid, int *status)
{
    g_autoptr(GArray) family = family_of(pid), fds = hold(family);
    gint64 until_us = g_get_monotonic_time() + MERCY_MS * 1000;

    signal_all(pid, fds, SIGTERM);
    while (waitpid(pid, status, WNOHANG) == 0 && g_get_monotonic_time() < until_us)
        g_usleep(STEP_MS * 1000);
    signal_all(pid, fds, SIGKILL);
    waitpid(pid, status, 0); /* ends at once; an error when it was waited for above */
    for (guint i = 0; i < fds->len; i++)
        close(g_array_index(fds, int, i));
}

/* ---- what it says ---- */

/* Keeps the end alone. */
static void take(int fd, gint wait_ms, GString *said)
{
    struct pollfd ready = {.fd = fd, .events = POLLIN};
    char text[1024];

    while (poll(&ready, 1, wait_ms) > 0 && (ready.revents & POLLIN)) {
        gssize n = read(fd, text, sizeof text);

        if (n <= 0)
            return;
        g_string_append_len(said, text, n);
        if (said->len > SAID_MAX)
            g_string_erase(said, 0, (gssize)(said->len - SAID_MAX));
        wait_ms = 0;
    }
    if (ready.revents & ~POLLIN) /* closed: poll would not wait any more */
        g_usleep((gulong)MAX(wait_ms, 0) * 1000);
}

static char *last_line(const GString *said)
{
    g_autofree char *text = g_utf8_make_valid(said->str, (gssize)said->len);
    g_auto(GStrv) lines = g_strsplit_set(text, "\r\n", -1);

    for (guint i = g_strv_length(lines); i-- > 0;) {
        char *line = g_strstrip(lines[i]);

        if (!*line)
            continue;
        for (char *at = line; *at; at++)
            if (g_ascii_iscntrl(*at))
                *at = ' ';
        g_autofree char *fitted = g_utf8_substring(line, 0, MIN(g_utf8_strlen(line, -1), (glong)LINE_MAX_BYTES));
        return g_steal_pointer(&fitted);
    }
    return g_strdup("");
}

static char *how_it_ended(int status)
{
    return WIFSIGNALED(status) ? g_strdup_printf("killed by signal %d, with no error output", WTERMSIG(status))
                               : g_strdup_printf("exit status %d, with no error output", WEXITSTATUS(status));
}

/* ---- the whole ---- */

/* In the child: a group of its own, and what an agent ignores is its own business. */
static void begin_group(gpointer data G_GNUC_UNUSED)
{
    setsid();
    signal(SIGPIPE, SIG_DFL);
    signal(SIGTERM, SIG_DFL);
    signal(SIGINT, SIG_DFL);
}

static RaHookEnd watch(const RaHookChild *child, pid_t pid, int fd, GString *said, int *status)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)child->time_ms * 1000;

    for (;;) {
        pid_t ended = waitpid(pid, status, WNOHANG);

        if (ended == pid || (ended < 0 && errno != EINTR))
            return ended == pid && WIFEXITED(*status) && WEXITSTATUS(*status) == 0 ? RA_HOOK_AGREED : RA_HOOK_REFUSED;
        gboolean late = g_get_monotonic_time() >= until_us;
        if (late || (child->stopped && child->stopped(child->data))) {
            end_family(pid, status);
            return late ? RA_HOOK_HUNG : RA_HOOK_STOPPED;
        }
        take(fd, STEP_MS, said);
    }
}

RaHookEnd ra_hook_child_run(const RaHookChild *child, char **ret_said)
{
    const GSpawnFlags flags = G_SPAWN_DO_NOT_REAP_CHILD | G_SPAWN_STDOUT_TO_DEV_NULL;
    g_autoptr(GString) said = g_string_new(NULL);
    GPid pid = 0;
    int fd = -1, status = 0;

    if (!g_spawn_async_with_pipes(
            "/", (char **)child->argv, child->env, flags, begin_group, NULL, &pid, NULL, NULL, &fd, NULL)) {
        *ret_said = g_strdup("");
        return RA_HOOK_NOT_RUN;
    }
    RaHookEnd end = watch(child, pid, fd, said, &status);
    take(fd, 0, said); /* a child that it left behind may hold the other end: nobody waits for that */
    close(fd);
    *ret_said = last_line(said);
    if (end == RA_HOOK_REFUSED && !**ret_said) {
        g_free(*ret_said);
        *ret_said = how_it_ended(status);
    }
    return end;
}
