/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_qemu.h"

#include "resource-agents/common/ra_proc.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define STEP_MS 50
#define FREEING_MS 300  /* between the two looks that show a thread freeing memory */
#define PF_EXITING 0x4u /* the kernel's include/linux/sched.h */

/* ---- /proc ---- */

/* Fields of /proc/PID/stat, counted from the one after the program's name (proc(5)). */
enum { STAT_STATE = 0, STAT_FLAGS = 6, STAT_THREADS = 17, STAT_START = 19 };

typedef struct {
    char state;
    guint64 flags, threads, start;
} Stat;

/* @dir: of a process or a thread. */
static gboolean read_stat(const char *dir, Stat *ret_stat)
{
    g_autofree char *path = g_build_filename(dir, "stat", NULL), *text = NULL;
    const char *name_end = g_file_get_contents(path, &text, NULL, NULL) ? strrchr(text, ')') : NULL;
    g_auto(GStrv) fields = name_end && name_end[1] ? g_strsplit(name_end + 2, " ", -1) : NULL;

    if (fields == NULL || g_strv_length(fields) <= STAT_START)
        return FALSE;
    *ret_stat = (Stat){
        .state = fields[STAT_STATE][0],
        .flags = g_ascii_strtoull(fields[STAT_FLAGS], NULL, 10),
        .threads = g_ascii_strtoull(fields[STAT_THREADS], NULL, 10),
        .start = g_ascii_strtoull(fields[STAT_START], NULL, 10),
    };
    return TRUE;
}

static gboolean is_dead(const Stat *stat)
{
    return stat->state == 'Z' || stat->state == 'X';
}

static char *process_dir(const RaQemu *qemu, pid_t pid)
{
    return g_strdup_printf("%s/%d", qemu->proc_dir, (int)pid);
}

/* ---- the record: "PID START" ---- */

static char *record_path(const RaQemu *qemu)
{
    g_autofree char *dir = st_file_below(qemu->run_dir, ST_QEMU);

    return st_file_of(dir, qemu->vm);
}

/* A zombie without other threads has exited: the same condition makes a pidfd readable. Returns: 0 for none. */
static pid_t recorded(const RaQemu *qemu)
{
    g_autofree char *path = qemu->run_dir ? record_path(qemu) : NULL, *text = NULL;
    char *rest = NULL;
    Stat stat;

    if (path == NULL || !g_file_get_contents(path, &text, NULL, NULL))
        return 0;
    pid_t pid = (pid_t)g_ascii_strtoll(text, &rest, 10);
    g_autofree char *dir = process_dir(qemu, pid);
    if (!read_stat(dir, &stat) || stat.start != g_ascii_strtoull(rest, NULL, 10))
        return 0;
    return is_dead(&stat) && stat.threads <= 1 ? 0 : pid;
}

void ra_qemu_remember(const RaQemu *qemu)
{
    g_autoptr(GError) error = NULL;
    pid_t pid = 0;
    Stat stat;

    if (!qemu->run_dir || recorded(qemu) || ra_proc_find(qemu->proc_dir, qemu->vm, qemu->uuid, &pid) != RA_PROC_FOUND)
        return;
    g_autofree char *dir = process_dir(qemu, pid);
    if (!read_stat(dir, &stat))
        return; /* it has exited meanwhile */
    g_autofree char *path = record_path(qemu), *parent = g_path_get_dirname(path);
    g_autofree char *text = g_strdup_printf("%d %" G_GUINT64_FORMAT "\n", (int)pid, stat.start);
    g_mkdir_with_parents(parent, 0700); /* if this fails, the next line says why */
    if (!g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error))
        g_printerr("%s: cannot record the QEMU process: %s\n", qemu->vm, error->message);
}

RaQemuState ra_qemu_find(const RaQemu *qemu, pid_t *ret_pid)
{
    RaProc seen = ra_proc_find(qemu->proc_dir, qemu->vm, qemu->uuid, ret_pid);

    if (seen == RA_PROC_FOUND)
        return RA_QEMU_ALIVE;
    pid_t pid = recorded(qemu);
    if (pid == 0)
        return seen == RA_PROC_NONE ? RA_QEMU_GONE : RA_QEMU_UNKNOWN;
    *ret_pid = pid;
    return RA_QEMU_EXITING;
}

/* ---- a slow exit ---- */

/* The kernel waits for asynchronous I/O first, then frees the memory, then closes the files. Returns: the directory of
 * the only thread that is left, if it is exiting and running rather than waiting; else NULL. */
static char *freeing_thread(const RaQemu *qemu, pid_t pid)
{
    g_autofree char *tasks = g_strdup_printf("%s/%d/task", qemu->proc_dir, (int)pid), *found = NULL;
    g_autoptr(GDir) dir = g_dir_open(tasks, 0, NULL);
    const char *tid;

    while (dir && (tid = g_dir_read_name(dir))) {
        g_autofree char *thread = g_build_filename(tasks, tid, NULL);
        Stat stat;

        if (!read_stat(thread, &stat) || is_dead(&stat))
            continue;
        if (found || stat.state != 'R' || !(stat.flags & PF_EXITING))
            return NULL;
        found = g_steal_pointer(&thread);
    }
    return g_steal_pointer(&found);
}

/* May the host's page cache hold data that was written through this descriptor? */
static gboolean may_be_dirty(const char *thread, const char *fd)
{
    g_autofree char *info = g_build_filename(thread, "fdinfo", fd, NULL), *text = NULL;
    g_autofree char *link = g_build_filename(thread, "fd", fd, NULL);
    const char *line = g_file_get_contents(info, &text, NULL, NULL) ? strstr(text, "flags:") : NULL;
    guint64 flags = line ? g_ascii_strtoull(line + strlen("flags:"), NULL, 8) : O_RDONLY;
    struct stat file;

    if ((flags & O_ACCMODE) == O_RDONLY || (flags & O_DIRECT))
        return FALSE;
    return stat(link, &file) != 0 || S_ISREG(file.st_mode) || S_ISBLK(file.st_mode);
}

static gboolean flush(const char *thread, const char *name)
{
    g_autofree char *link = g_build_filename(thread, "fd", name, NULL);
    int fd = open(link, O_RDONLY | O_CLOEXEC);

    if (fd < 0)
        return errno == ENOENT;                               /* the thread has closed it */
    gboolean flushed = fdatasync(fd) == 0 || errno == EINVAL; /* a file that has nothing to flush */
    close(fd);
    return flushed;
}

/* On storage that hangs this does not return: the action times out, which Pacemaker takes for a failure. */
static gboolean flush_all(const char *thread)
{
    g_autofree char *fds = g_build_filename(thread, "fd", NULL);
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);
    const char *name;

    while (dir && (name = g_dir_read_name(dir)))
        if (may_be_dirty(thread, name) && !flush(thread, name))
            return FALSE;
    return dir != NULL;
}

static gboolean only_frees_memory(const RaQemu *qemu, pid_t pid)
{
    g_autofree char *first = freeing_thread(qemu, pid);

    if (first == NULL)
        return FALSE;
    g_usleep(FREEING_MS * (gulong)1000);
    g_autofree char *second = freeing_thread(qemu, pid);
    return g_strcmp0(first, second) == 0 && flush_all(second);
}

RaQemuState ra_qemu_await(const RaQemu *qemu, gint64 until_us, pid_t *ret_pid)
{
    while (recorded(qemu) && ra_qemu_find(qemu, ret_pid) == RA_QEMU_EXITING) {
        if (g_get_monotonic_time() + FREEING_MS * (gint64)1000 < until_us) {
            g_usleep(STEP_MS * (gulong)1000);
            continue;
        }
        g_autofree char *path = record_path(qemu);
        if (only_frees_memory(qemu, *ret_pid))
            g_unlink(path);
        break;
    }
    return ra_qemu_find(qemu, ret_pid);
}

/* ---- network disks ---- */

/* A descriptor that was closed meanwhile, or a process that has exited, is no failure. */
static gboolean reset_on_close(int pidfd, int number)
{
    static const struct linger at_once = {.l_onoff = 1, .l_linger = 0};
    int fd = pidfd_getfd(pidfd, number, 0);

    if (fd < 0)
        return errno == EBADF || errno == ESRCH;
    gboolean set = setsockopt(fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once) == 0 || errno == ENOTSOCK;
    close(fd);
    return set;
}

gboolean ra_qemu_drop_unsent(const RaQemu *qemu)
{
    pid_t pid = 0;

    if (ra_qemu_find(qemu, &pid) != RA_QEMU_ALIVE)
        return TRUE;
    g_autofree char *fds = g_strdup_printf("%s/%d/fd", qemu->proc_dir, (int)pid);
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);
    int pidfd = dir ? pidfd_open(pid, 0) : -1;
    gboolean all = TRUE;
    const char *name;

    if (pidfd < 0)
        return errno == ENOENT || errno == ESRCH;
    while ((name = g_dir_read_name(dir))) {
        g_autofree char *link = g_build_filename(fds, name, NULL), *target = g_file_read_link(link, NULL);

        /* Sockets only: closing a copy of an image's descriptor would wait for its storage. */
        if (target && g_str_has_prefix(target, "socket:"))
            all = reset_on_close(pidfd, (int)g_ascii_strtoll(name, NULL, 10)) && all;
    }
    close(pidfd);
    return all;
}
