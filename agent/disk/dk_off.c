/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The disk of a VM that does not run. It may be started at any moment, by whoever asks Pacemaker for it: then it runs
 * from its old disk, and the copy is worth nothing. So the definition changes only while the VM is not to run, and only
 * when both images are alike. */
#include "agent/disk/dk_run_private.h"

#include "agent/disk/dk_file.h"
#include "agent/disk/dk_local.h"
#include "agent/definition/io_definition_store.h"
#include "agent/mount/io_mount.h"
#include "agent/state/st_file.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define STEP_MS 500
#define CANCELLED (-1)

/* "    (12.50/100%)", again and again in one line. */
static void take_percent(DkRun *run, char *text, guint64 from, guint64 share)
{
    const char *open = strrchr(text, '(');
    double percent = open ? g_ascii_strtod(open + 1, NULL) : 0;

    run->state.total_bytes = run->copy->size_bytes;
    run->state.done_bytes = from + (guint64)(percent / 100 * (double)share);
    dk_run_wait(run, NULL);
}

static int reap(GPid pid)
{
    int status = 0;

    while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
        ;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128;
}

/* Returns: the exit status; CANCELLED. */
static int follow(DkRun *run, GPid pid, int out, guint64 from, guint64 share)
{
    struct pollfd wait = {.fd = out, .events = POLLIN};
    char text[512];

    for (;;) {
        if (dk_run_must_end(run)) {
            kill(pid, SIGTERM);
            reap(pid);
            return CANCELLED;
        }
        if (poll(&wait, 1, STEP_MS) <= 0)
            continue;
        ssize_t len = read(out, text, sizeof text - 1);
        if (len <= 0)
            return reap(pid);
        text[len] = '\0';
        take_percent(run, text, from, share);
    }
}

/* Returns: as follow; 128 with @error when it can't be begun. */
static int run_tool(DkRun *run, const char *const *words, guint64 from, guint64 share, GError **error)
{
    g_auto(GStrv) argv = dk_image_command(words, run->copy->from_secret, run->copy->to_secret, error);
    GPid pid = 0;
    int out = -1;

    if (argv == NULL || !g_spawn_async_with_pipes(NULL, argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD,
                            NULL, NULL, &pid, NULL, &out, NULL, error))
        return 128;
    int status = follow(run, pid, out, from, share);
    close(out);
    return status;
}

static gboolean fail(DkRun *run, const char *what, int status, GError *error)
{
    if (status != CANCELLED)
        run->why = g_strdup_printf("%s (%s)", what, error ? error->message : "see the journal for qemu-img's error");
    g_clear_error(&error);
    return FALSE;
}

static gboolean convert(DkRun *run)
{
    const DkCopy *copy = run->copy;
    g_autofree char *rate = g_strdup_printf("%" G_GUINT64_FORMAT, copy->bandwidth_mibps << 20);
    g_autoptr(GPtrArray) argv = g_ptr_array_new();
    GError *error = NULL;
    /* Left to itself qemu-img does not wait until the copy is on its disk. */
    const char *const first[] = {"convert", "-p", "-n", "-t", "writeback", "-f", copy->from_format, "-O", copy->format};

    for (gsize i = 0; i < G_N_ELEMENTS(first); i++)
        g_ptr_array_add(argv, (gpointer)first[i]);
    if (dk_file_is_shared(copy->from_address)) { /* this host's page cache may lack what the guest wrote elsewhere */
        g_ptr_array_add(argv, "-T");
        g_ptr_array_add(argv, "none");
    }
    if (copy->made) /* thin: its holes are read as zeros */
        g_ptr_array_add(argv, "--target-is-zero");
    if (copy->bitmaps) { /* one that a crash has left inconsistent is of no use to any backup */
        g_ptr_array_add(argv, "--bitmaps");
        g_ptr_array_add(argv, "--skip-broken-bitmaps");
    }
    if (copy->bandwidth_mibps) {
        g_ptr_array_add(argv, "-r");
        g_ptr_array_add(argv, rate);
    }
    g_ptr_array_add(argv, copy->from_address);
    g_ptr_array_add(argv, copy->to_address);
    g_ptr_array_add(argv, NULL);
    int status = run_tool(run, (const char *const *)argv->pdata, 0, copy->size_bytes / 2, &error);
    return status == 0 || fail(run, "cannot copy the disk image", status, error);
}

static gboolean compare(DkRun *run)
{
    const DkCopy *copy = run->copy;
    GError *error = NULL;
    const char *argv[] = {
        "compare", "-p", "-f", copy->from_format, "-F", copy->format, copy->from_address, copy->to_address, NULL};

    dk_file_drop_cache(copy->from_address);
    dk_file_drop_cache(copy->to_address);
    int status = run_tool(run, argv, copy->size_bytes / 2, copy->size_bytes / 2, &error);
    return status == 0 ||
           fail(run, "the copy differs from the original, possibly because the VM was started in the meantime", status,
               error);
}

/* The leader records it only for a VM that runs. */
static gboolean record_host(const DkCopy *copy, const char *hash, GError **error)
{
    g_autofree char *xml = io_definition_store_read(ST_DEFINITIONS, hash, NULL, error);
    g_autofree char *record =
        xml && copy->made && !io_mount_is_shared(copy->to_path) ? dk_local_record(copy->node, xml, NULL) : NULL;

    return xml && (record == NULL || dk_cib_set_disk_host(copy->vm, record, error));
}

/* Returns: FALSE with run->why when it can't be; TRUE also when Pacemaker has to be asked again. */
static gboolean define(DkRun *run, const DkNext *next)
{
    GError *error = NULL;
    g_autofree char *hash = dk_run_publish(run, next, &error);

    if (!hash || !dk_cib_define(run->copy->vm, next, hash, &error)) {
        dk_run_wait(run, error);
        g_usleep(STEP_MS * 1000);
    }
    return TRUE;
}

/* A target that held a copy before is no longer all zeros. */
static gboolean begin(DkRun *run)
{
    GError *error = NULL;

    if (run->copy->begun || run->copy->from_format == NULL) {
        run->why = g_strdup("the disk copy was interrupted; run the command again");
        return FALSE;
    }
    run->copy->begun = TRUE;
    if (dk_run_note(run, &error))
        return TRUE;
    run->why = g_strdup(error->message);
    g_error_free(error);
    return FALSE;
}

static gboolean end_moved(DkRun *run, const DkNext *next)
{
    GError *error = NULL;

    if (!next->stopped || record_host(run->copy, next->definition, &error))
        return dk_run_end(run, TRUE);
    dk_run_wait(run, error);
    g_usleep((gulong)STEP_MS * 1000);
    return FALSE;
}

gboolean dk_off_step(DkRun *run)
{
    g_auto(DkNext) next = {0};
    DkAt at = dk_run_next(run, &next);

    if (at == DK_AT_UNKNOWN) {
        g_usleep(STEP_MS * 1000);
        return FALSE;
    }
    if (at == DK_AT_TO)
        return end_moved(run, &next);
    if (!run->why && (at != DK_AT_FROM || !next.stopped))
        run->why = g_strdup("the VM was started or changed during the copy; run the command again");
    if (!run->why && !run->copied && !dk_run_cancelled(run) && begin(run) && convert(run) && compare(run))
        run->copied = TRUE;
    if (run->copied && !run->why && define(run, &next))
        return FALSE;
    return dk_run_end(run, FALSE);
}
