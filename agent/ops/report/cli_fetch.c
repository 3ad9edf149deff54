/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_fetch.h"

#include "agent/base/io_run.h"
#include "agent/base/io_transient.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/report/cli_collect.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/setup/su_service.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define TITLE "report"
#define ID_PREFIX "hactl-report-"
#define PIECE_BYTES ((gsize)96 * 1024)
#define PIECE_PAUSE_MS 50
#define POLL_MS 2000
#define TASK_S 30u
#define KEEP_S 3600

/* Splits "FIRST REST". Returns: borrowed REST; NULL if FIRST is not a number. */
static const char *take_number(const char *text, guint64 *ret_number)
{
    char *end = NULL;
    guint64 number = g_ascii_strtoull(text, &end, 10);
    if (!g_ascii_isdigit(*text) || *end != ' ' || number > G_MAXUINT32)
        return NULL;
    *ret_number = number;
    return end + 1;
}

static gboolean fail_mismatch(GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "the hosts exchanged an invalid message; run 'hactl version' to check that they have the same version");
    return FALSE;
}

/* ---- the host that is asked ---- */

/* Returns: (transfer full) the path of the part; NULL unless @id is a directory that report-start has created. */
static char *part_path(const char *id, GError **error)
{
    g_autofree char *dir = g_build_filename(g_get_tmp_dir(), id, NULL);
    GStatBuf status;
    if (g_str_has_prefix(id, ID_PREFIX) && !strchr(id, '/') && g_lstat(dir, &status) == 0 && S_ISDIR(status.st_mode) &&
        status.st_uid == geteuid())
        return g_build_filename(dir, "part", NULL);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "the collection has failed; run 'journalctl -u %s' on that host to see why", id);
    return NULL;
}

static void discard(const char *path)
{
    g_autofree char *dir = g_path_get_dirname(path);
    g_unlink(path);
    g_rmdir(dir);
}

static gboolean collect(const char *path, const char *order, GError **error)
{
    guint64 period_s = 0;
    const char *dir = take_number(order, &period_s);
    if (!dir)
        return fail_mismatch(error);
    g_autoptr(GBytes) part = cli_collect("", dir, g_get_real_time() / G_USEC_PER_SEC - (gint64)period_s);
    return g_file_set_contents_full(path, g_bytes_get_data(part, NULL), (gssize)g_bytes_get_size(part),
        G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

gboolean cli_fetch_serve(const char *id, const char *order, GError **error)
{
    g_autofree char *path = part_path(id, error);
    if (!path)
        return FALSE;
    gboolean ok = collect(path, order, error);
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)KEEP_S * 1000;
    while (ok && g_file_test(path, G_FILE_TEST_EXISTS) && cli_interrupt_now_ms() < until_ms)
        cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS);
    discard(path);
    return ok;
}

static gboolean start_service(const char *id, const char *order, GError **error)
{
    const IoTransient unit = {
        .name = id, .description = "hactl report", .options = {"--nice=10", "--property=RuntimeMaxSec=2h"}};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){"hactl", "__report", "--", id, order, NULL});
    g_autofree char *out = io_run_output((const char *const *)argv, NULL, TASK_S * 1000, error);
    return out != NULL;
}

gboolean cli_task_report_start(const char *input, GString *output, GError **error)
{
    if (!su_service_has_systemd()) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, "the host has no systemd");
        return FALSE;
    }
    g_autofree char *dir = g_dir_make_tmp(ID_PREFIX "XXXXXX", error), *id = dir ? g_path_get_basename(dir) : NULL;
    if (!dir)
        return FALSE;
    if (!start_service(id, input, error)) {
        g_rmdir(dir);
        return FALSE;
    }
    g_string_append(output, id);
    return TRUE;
}

/* The task's timeout ends the wait. */
gboolean cli_task_report_wait(const char *input, GString *output, GError **error)
{
    for (;; g_usleep(PIECE_PAUSE_MS * 1000UL)) {
        g_autofree char *path = part_path(input, error);
        if (!path || g_file_test(path, G_FILE_TEST_EXISTS))
            return path != NULL;
    }
}

static gboolean put_piece(const char *path, guint64 offset, GString *output, GError **error)
{
    g_autoptr(GMappedFile) file = g_mapped_file_new(path, FALSE, error);
    if (!file)
        return FALSE;
    gsize size = g_mapped_file_get_length(file);
    if (offset >= size)
        return fail_mismatch(error);
    gsize len = MIN(size - offset, PIECE_BYTES);
    g_autofree char *text = g_base64_encode((const guchar *)g_mapped_file_get_contents(file) + offset, len);
    g_string_append_printf(output, "%" G_GSIZE_FORMAT " %s", size, text);
    if (offset + len == size || size > CLI_FETCH_BYTES_MAX)
        discard(path);
    return TRUE;
}

gboolean cli_task_report_read(const char *input, GString *output, GError **error)
{
    guint64 offset = 0;
    const char *id = take_number(input, &offset);
    if (!id)
        return fail_mismatch(error);
    g_autofree char *path = part_path(id, error);
    return path && (!g_file_test(path, G_FILE_TEST_EXISTS) || put_piece(path, offset, output, error));
}

/* ---- the host that asks ---- */

char *cli_fetch_start(const char *node, const char *dir, gint64 period_s, GError **error)
{
    g_autofree char *order = g_strdup_printf("%" G_GINT64_FORMAT " %s", period_s, dir);
    char *id = NULL;
    return cli_remote_run(TITLE, node, "report-start", order, TASK_S, &id, error) ? id : NULL;
}

static gboolean take_piece(const char *answer, GByteArray *part, guint64 *ret_size, GError **error)
{
    guint64 size = 0;
    gsize len = 0;
    const char *text = take_number(answer, &size);
    g_autofree guchar *bytes = text ? g_base64_decode(text, &len) : NULL;
    if (size > CLI_FETCH_BYTES_MAX) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "its data exceeds the %" G_GSIZE_FORMAT " MiB that are sent over the cluster network",
            CLI_FETCH_BYTES_MAX >> 20);
        return FALSE;
    }
    if (len == 0 || part->len + len > size)
        return fail_mismatch(error);
    g_byte_array_append(part, bytes, (guint)len);
    *ret_size = size;
    return TRUE;
}

GBytes *cli_fetch_finish(const char *node, const char *id, gint64 until_ms, GError **error)
{
    g_autoptr(GByteArray) part = g_byte_array_new();
    /* A host of 0.10.0 lacks this task, and is polled. Any other failure shows again below. */
    cli_remote_run(
        TITLE, node, "report-wait", id, (guint)MAX((until_ms - cli_interrupt_now_ms()) / 1000, 1), NULL, NULL);
    for (guint64 size = G_MAXUINT64; part->len < size;) {
        g_autofree char *input = g_strdup_printf("%u %s", part->len, id), *answer = NULL;
        if (!cli_remote_run(TITLE, node, "report-read", input, TASK_S, &answer, error) ||
            (*answer && !take_piece(answer, part, &size, error)))
            return NULL;
        if (!*answer && cli_interrupt_now_ms() >= until_ms) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT, "the collection on that host has timed out");
            return NULL;
        }
        cli_interrupt_pause(cli_interrupt_now_ms() + (*answer ? PIECE_PAUSE_MS : POLL_MS));
    }
    return g_byte_array_free_to_bytes(g_steal_pointer(&part));
}
