/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_run.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/v2v/cli_v2v_log.h"

#include <errno.h>
#include <fcntl.h>
#include <glib-unix.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#define OUTPUT_NAME "guest" /* virt-v2v makes file names of it; the VM's own name is put in later */
#define SPARE_BYTES (1ULL << 30)
#define POLL_MS 200
#define GRACE_MS 10000 /* for virt-v2v to remove its sockets after SIGTERM */
#define LINE_BYTES_MAX 65536U

gboolean cli_v2v_check_tools(GError **error)
{
    /* Debian 12's virt-v2v does not depend on the last two, and misses nbdcopy only after the conversion. */
    static const char *const tools[][2] = {
        {"virt-v2v", "virt-v2v"}, {"qemu-img", "qemu-utils"}, {"nbdkit", "nbdkit"}, {"nbdcopy", "libnbd-bin"}};
    g_autoptr(GString) programs = g_string_new(NULL), packages = g_string_new(NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(tools); i++) {
        g_autofree char *path = g_find_program_in_path(tools[i][0]);
        if (path)
            continue;
        g_string_append_printf(programs, "%s%s", programs->len ? ", " : "", tools[i][0]);
        g_string_append_printf(packages, " %s", tools[i][1]);
    }
    if (programs->len)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot find %s on this host; run 'apt install%s'",
            programs->str, packages->str);
    return programs->len == 0;
}

/* ---- the directory ---- */

char *cli_v2v_dir_new(const char *parent, guint64 bytes, GError **error)
{
    g_autofree char *absolute = g_canonicalize_filename(parent, NULL);
    g_autofree char *dir = g_build_filename(absolute, "hactl-import-XXXXXX", NULL);
    struct statvfs status;
    gboolean known = statvfs(absolute, &status) == 0;
    guint64 free_bytes = known ? (guint64)status.f_bavail * status.f_frsize : 0;
    if (known && free_bytes < bytes + SPARE_BYTES) {
        g_autofree char *needed = cli_format_mib(((bytes + SPARE_BYTES) >> 20) + 1),
                        *has = cli_format_mib(free_bytes >> 20);
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the conversion needs %s for temporary files, but %s has only %s free; choose another directory with "
            "--tmpdir",
            needed, parent, has);
        return NULL;
    }
    if (!known || !g_mkdtemp(dir)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "cannot create a temporary directory in %s: %s; choose another directory with --tmpdir", parent,
            g_strerror(errno));
        return NULL;
    }
    struct stat made;
    if (stat(dir, &made) == 0 && made.st_uid == geteuid())
        return g_steal_pointer(&dir);
    rmdir(dir); /* QEMU's user, who copies the images into the pool, could not read them */
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "root cannot own files in %s, as on an export with root_squash; choose another directory with --tmpdir",
        parent);
    return NULL;
}

/* On NFS a file stays for as long as a process that was just killed has it open. */
void cli_v2v_dir_remove(const char *dir, const char *title)
{
    const char *argv[] = {"rm", "-rf", "--one-file-system", "--", dir, NULL};
    gint64 until_ms = cli_interrupt_now_ms() + GRACE_MS;
    for (;; g_usleep((gulong)POLL_MS * 1000)) {
        g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_NO_TIMEOUT);
        if (!run->error)
            return;
        if (cli_interrupt_now_ms() < until_ms)
            continue;
        g_autofree char *text = g_strdup_printf("%s; remove the temporary directory %s", run->error, dir);
        cli_error_warn(title, text);
        return;
    }
}

/* ---- the process ---- */

typedef struct {
    const CliV2vRun *v2v;
    CliV2vLog *log;
    GPid pid;
    int output; /* its standard output and error; -1 after their end */
    GString *line;
} Child;

/* Its own process group lets hactl end its NBD servers and its QEMU too. */
static void prepare_child(gpointer data G_GNUC_UNUSED)
{
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    setpgid(0, 0);
    signal(SIGTTOU, SIG_IGN); /* nbdcopy draws its progress bar on the terminal */
    prctl(PR_SET_PDEATHSIG, SIGTERM);
}

static char **environment(const CliV2vRun *v2v)
{
    char **env = g_environ_setenv(g_get_environ(), "LC_ALL", "C", TRUE);
    env = g_environ_setenv(env, "VIRT_V2V_TMPDIR", v2v->dir, TRUE);
    env = g_environ_setenv(env, "LIBGUESTFS_BACKEND", "direct", TRUE); /* its appliance must not appear in libvirt */
    return v2v->drivers ? g_environ_setenv(env, "VIRTIO_WIN", v2v->drivers, TRUE) : env;
}

static gboolean spawn(Child *child, const char *const *output_options, GError **error)
{
    const CliV2vSource *source = child->v2v->source;
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_strv_builder_add_many(words, "virt-v2v", "--machine-readable", "--root", "first", "-i", source->mode, NULL);
    if (source->format)
        g_strv_builder_add_many(words, "-if", source->format, NULL);
    g_strv_builder_add(words, source->input);
    g_strv_builder_addv(words, (const char **)output_options);
    g_auto(GStrv) argv = g_strv_builder_end(words), env = environment(child->v2v);
    int ends[2];
    if (!g_unix_open_pipe(ends, FD_CLOEXEC, error))
        return FALSE;
    gboolean started = g_spawn_async_with_fds(NULL, argv, env, G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD,
        prepare_child, NULL, &child->pid, -1, ends[1], ends[1], error);
    close(ends[1]);
    child->output = ends[0];
    if (!started)
        close(ends[0]);
    return started && g_unix_set_fd_nonblocking(child->output, TRUE, error);
}

static void end_line(Child *child)
{
    g_autofree char *text = NULL;
    CliV2vLine kind = cli_v2v_log_line(child->log, child->line->str, &text);
    g_string_truncate(child->line, 0);
    if (kind == CLI_V2V_LINE_WARNING) {
        cli_error_warn(child->v2v->title, text);
    } else if (kind == CLI_V2V_LINE_STEP && !child->v2v->quiet) {
        printf("virt-v2v: %s\n", text);
        fflush(stdout);
    }
}

/* Returns: FALSE if there was nothing to read. */
static gboolean read_output(Child *child)
{
    char chunk[4096];
    gssize len = child->output < 0 ? -1 : read(child->output, chunk, sizeof chunk);
    for (gssize i = 0; i < len; i++) {
        if (chunk[i] == '\n')
            end_line(child);
        else if (child->line->len < LINE_BYTES_MAX)
            g_string_append_c(child->line, chunk[i]);
    }
    if (len == 0) {
        close(child->output);
        child->output = -1;
    }
    return len > 0;
}

/* It is not reaped, so that no other process group can get its number. */
static gboolean has_exited(const Child *child)
{
    siginfo_t info = {0};
    return waitid(P_PID, (id_t)child->pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0;
}

/* Returns: its wait status. */
static int follow(Child *child)
{
    gint64 kill_ms = G_MAXINT64;
    int status = 0;
    while (!has_exited(child) && cli_interrupt_now_ms() < kill_ms) {
        struct pollfd readable = {.fd = child->output, .events = POLLIN};
        if (kill_ms == G_MAXINT64 && cli_interrupt_pending()) {
            kill(-child->pid, SIGTERM);
            kill_ms = cli_interrupt_now_ms() + GRACE_MS;
        }
        if (poll(&readable, 1, POLL_MS) > 0)
            read_output(child);
    }
    /* After a success its last NBD server may still be closing an image, and holds the pipe until it has done so. */
    for (kill_ms = MIN(kill_ms, cli_interrupt_now_ms() + GRACE_MS);
         child->output >= 0 && cli_interrupt_now_ms() < kill_ms;)
        if (poll(&(struct pollfd){.fd = child->output, .events = POLLIN}, 1, POLL_MS) > 0)
            read_output(child);
    kill(-child->pid, SIGKILL);
    while (waitpid(child->pid, &status, 0) < 0 && errno == EINTR)
        ;
    end_line(child);
    if (child->output >= 0)
        close(child->output);
    return status;
}

static gboolean run(const CliV2vRun *v2v, const char *const *output_options, CliV2vLog *log, GError **error)
{
    g_autoptr(GString) line = g_string_new(NULL);
    g_autoptr(GError) why = NULL;
    Child child = {.v2v = v2v, .log = log, .line = line};
    if (!spawn(&child, output_options, &why)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_FAILED, "cannot start virt-v2v: %s; reinstall its package", why->message);
        return FALSE;
    }
    int status = follow(&child);
    if (cli_interrupt_pending()) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, CLI_V2V_INTERRUPTED);
        return FALSE;
    }
    if (WIFEXITED(status) && WEXITSTATUS(status) == 0)
        return TRUE;
    g_autofree char *ending = WIFEXITED(status) ? g_strdup_printf("exit code %d", WEXITSTATUS(status))
                                                : g_strdup_printf("killed by signal %d", WTERMSIG(status));
    g_autofree char *text = cli_v2v_log_failure(log, ending);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, text);
    return FALSE;
}

gboolean cli_v2v_verify(const CliV2vRun *v2v, GError **error)
{
    const char *options[] = {"-o", "null", "--print-source", NULL};
    g_auto(CliV2vLog) log = {0};
    CliV2vRun quiet = *v2v;
    quiet.quiet = TRUE;
    if (!run(&quiet, options, &log, error))
        return FALSE;
    if (log.n_disks == v2v->source->guest->disks->len)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "virt-v2v recognizes %u of the VM's %u disks; export the VM as OVF or OVA, and import that", log.n_disks,
        v2v->source->guest->disks->len);
    return FALSE;
}

GBytes *cli_v2v_convert(const CliV2vRun *v2v, GError **error)
{
    const char *options[] = {"-o", "local", "-os", v2v->dir, "-of", "qcow2", "-on", OUTPUT_NAME, NULL};
    g_autofree char *path = g_build_filename(v2v->dir, OUTPUT_NAME ".xml", NULL);
    g_auto(CliV2vLog) log = {0};
    g_autoptr(GError) why = NULL;
    char *text = NULL;
    gsize len = 0;
    if (!run(v2v, options, &log, error))
        return NULL;
    if (g_file_get_contents(path, &text, &len, &why))
        return g_bytes_new_take(text, len);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "virt-v2v wrote no definition: %s; convert the VM by hand and add it with 'hactl vm add'", why->message);
    return NULL;
}
