/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_snapshot_order.h"

#include "agent/base/io_run.h"
#include "agent/base/io_transient.h"
#include "agent/core/model/ha_job.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/disk/dk_copy.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <glib/gstdio.h>

#define GROUP "snapshot"
#define POLL_US 50000UL
#define WAIT_POLLS 30U /* together less than CLI_BUSY_MUTE_MS */

void cli_snapshot_order_clear(CliSnapshotOrder *order)
{
    char *texts[] = {
        order->id, order->act, order->vm, order->name, order->by, order->title, order->description, order->use};

    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++)
        g_free(texts[i]);
    *order = (CliSnapshotOrder){0};
}

void cli_snapshot_state_clear(CliSnapshotState *state)
{
    g_free(state->text);
    g_free(state->remarks);
    *state = (CliSnapshotState){0};
}

/* @text: nullable. */
static void put(GKeyFile *file, const char *key, const char *text)
{
    g_autofree char *valid = text ? g_utf8_make_valid(text, -1) : NULL;

    if (valid)
        g_key_file_set_string(file, GROUP, key, valid);
}

static gboolean fail_unreadable(GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "the record of the snapshot operation cannot be read; install the same version of hactl on all hosts");
    return FALSE;
}

char *cli_snapshot_order_format(const CliSnapshotOrder *order)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    put(file, "id", order->id);
    put(file, "act", order->act);
    put(file, "vm", order->vm);
    put(file, "name", order->name);
    put(file, "by", order->by);
    put(file, "title", order->title);
    put(file, "description", order->description);
    put(file, "use", order->use);
    g_key_file_set_boolean(file, GROUP, "freeze", order->freeze);
    g_key_file_set_boolean(file, GROUP, "start", order->start);
    g_key_file_set_uint64(file, GROUP, "later", order->later);
    return g_key_file_to_data(file, NULL, NULL);
}

gboolean cli_snapshot_order_parse(const char *text, CliSnapshotOrder *ret_order, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    if (!g_key_file_load_from_data(file, text, (gsize)-1, G_KEY_FILE_NONE, NULL))
        return fail_unreadable(error);
    *ret_order = (CliSnapshotOrder){
        .id = g_key_file_get_string(file, GROUP, "id", NULL),
        .act = g_key_file_get_string(file, GROUP, "act", NULL),
        .vm = g_key_file_get_string(file, GROUP, "vm", NULL),
        .name = g_key_file_get_string(file, GROUP, "name", NULL),
        .by = g_key_file_get_string(file, GROUP, "by", NULL),
        .title = g_key_file_get_string(file, GROUP, "title", NULL),
        .description = g_key_file_get_string(file, GROUP, "description", NULL),
        .use = g_key_file_get_string(file, GROUP, "use", NULL),
        .freeze = g_key_file_get_boolean(file, GROUP, "freeze", NULL),
        .start = g_key_file_get_boolean(file, GROUP, "start", NULL),
        .later = (guint)g_key_file_get_uint64(file, GROUP, "later", NULL),
    };
    return (ret_order->id && g_uuid_string_is_valid(ret_order->id) && ret_order->act && ret_order->vm &&
               ret_order->name && ret_order->by && ret_order->title) ||
           fail_unreadable(error);
}

char *cli_snapshot_state_format(const CliSnapshotState *state)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    g_key_file_set_boolean(file, GROUP, "alive", state->alive);
    g_key_file_set_boolean(file, GROUP, "over", state->over);
    g_key_file_set_integer(file, GROUP, "exit", (gint)state->exit);
    put(file, "text", state->text);
    put(file, "remarks", state->remarks);
    return g_key_file_to_data(file, NULL, NULL);
}

gboolean cli_snapshot_state_parse(const char *text, CliSnapshotState *ret_state, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    if (!g_key_file_load_from_data(file, text, (gsize)-1, G_KEY_FILE_NONE, NULL))
        return fail_unreadable(error);
    *ret_state = (CliSnapshotState){
        .alive = g_key_file_get_boolean(file, GROUP, "alive", NULL),
        .over = g_key_file_get_boolean(file, GROUP, "over", NULL),
        .exit = (CliExit)g_key_file_get_integer(file, GROUP, "exit", NULL),
        .text = g_key_file_get_string(file, GROUP, "text", NULL),
        .remarks = g_key_file_get_string(file, GROUP, "remarks", NULL),
    };
    return !ret_state->over || ret_state->text || fail_unreadable(error);
}

/* ---- the process that does the work ---- */

static void remove_file(const char *id, const char *kind)
{
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, id, kind);

    g_unlink(path);
}

gboolean cli_snapshot_order_take(const char *id, CliSnapshotOrder *ret_order, GError **error)
{
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, id, "order"), *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, error) || !cli_snapshot_order_parse(text, ret_order, error))
        return FALSE;
    for (guint i = 0; i < WAIT_POLLS; i++) { /* a command that waits takes the lock for a moment, to test it */
        if (dk_copy_lock(ST_DISK_RUNS, id) >= 0)
            return TRUE;
        g_usleep(POLL_US);
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "another process is working on %s", path);
    return FALSE;
}

void cli_snapshot_state_tell(const char *id, const CliSnapshotState *state)
{
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, id, "progress"), *text = cli_snapshot_state_format(state);
    g_autoptr(GError) error = NULL;

    if (state->over)
        remove_file(id, "order");
    if (!g_file_set_contents(path, text, -1, &error))
        cli_error_warn("snapshot", error->message);
}

/* ---- the tasks ---- */

gboolean cli_task_snapshot_wait(const char *input, GString *output, GError **error)
{
    g_auto(CliSnapshotState) state = {0};

    if (!g_uuid_string_is_valid(input))
        return fail_unreadable(error);
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, input, "progress");
    for (guint i = 0; i < WAIT_POLLS && !state.over; i++) {
        g_autofree char *text = NULL;
        g_usleep(POLL_US);
        cli_snapshot_state_clear(&state);
        if (g_file_get_contents(path, &text, NULL, NULL) && !cli_snapshot_state_parse(text, &state, error))
            return FALSE;
    }
    state.alive = dk_copy_is_locked(ST_DISK_RUNS, input);
    if (state.over) {
        remove_file(input, "progress");
        remove_file(input, "lock");
    }
    g_autofree char *answer = cli_snapshot_state_format(&state);
    g_string_append(output, answer);
    return TRUE;
}

/* A deletion whose process is killed may have paused the guest. It can be repeated, so systemd does that. */
static gboolean spawn(const CliSnapshotOrder *order, GError **error)
{
    g_autofree char *name = g_strdup_printf("hactl-job-%.*s", (int)HA_JOB_ID_CHARS, order->id);
    const IoTransient unit = {.name = name,
        .options = {g_str_equal(order->act, "delete") ? "--property=Restart=on-abnormal" : "--property=Restart=no",
            "--property=RestartSec=2", "--property=StartLimitBurst=3", "--property=StartLimitIntervalSec=infinity",
            "--property=KillMode=mixed", "--property=After=libvirtd.service hactld.service"},
        .fallback = IO_TRANSIENT_SILENT};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){"hactl", "__snapshot", order->id, NULL});
    g_autofree char *out = io_run_output((const char *const *)argv, NULL, IO_RUN_QUICK_MS, error);

    return out != NULL;
}

gboolean cli_task_snapshot_start(const char *input, GString *output, GError **error)
{
    g_auto(CliSnapshotOrder) order = {0};

    if (!cli_snapshot_order_parse(input, &order, error))
        return FALSE;
    if (g_mkdir_with_parents(ST_DISK_RUNS, 0700) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot create %s: %s; check that /run has free space",
            ST_DISK_RUNS, g_strerror(errno));
        return FALSE;
    }
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, order.id, "order");
    if (g_file_test(ST_JOB_RUNS, G_FILE_TEST_IS_DIR)) /* else hactld is still that of an earlier version */
        g_string_append_len(output, order.id, HA_JOB_ID_CHARS);
    return g_file_set_contents(path, input, -1, error) && spawn(&order, error);
}
