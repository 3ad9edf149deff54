/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/backup/cli_backup_dir.h"

#include "agent/base/io_tool.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/storage/ha_backup_due.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"

#include <glib-unix.h>
#include <string.h>
#include <unistd.h>

#define WATCH_MS 3000
#define SILENT_S 120 /* longer than an NFS server's grace period */

void cli_backup_dir_clear(CliBackupDir *dir)
{
    g_clear_pointer(&dir->path, g_free);
}

gboolean cli_backup_dir_find(const Hactl__View *view, const char *typed, CliBackupDir *ret_dir, GError **error)
{
    g_autoptr(HaConfig) settings = cli_view_settings(view);

    if (geteuid() != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION, "only root can use the backups; run the command with sudo");
        return FALSE;
    }
    *ret_dir = (CliBackupDir){typed ? g_canonicalize_filename(typed, NULL) : ha_option_backup_dir(settings)};
    if (!ret_dir->path)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the cluster has no backup directory; name one that all hosts reach with 'hactl config set backup-dir "
            "DIRECTORY'");
    return ret_dir->path != NULL;
}

/* ---- one step ---- */

typedef struct {
    const CliBackupDir *dir;
    GMainContext *context;
    IoTool *tool, *probe; /* NULL when they have ended */
    gint64 answered_ms;
    char *out;
    GError *error;
} Step;

static void on_done(const IoToolResult *result, gpointer data)
{
    Step *step = data;
    g_autofree char *said = g_strstrip(g_strdup(result->err));
    const char *last = strrchr(said, '\n');

    step->tool = NULL;
    if (!result->error)
        step->out = g_strdup(result->out);
    else if (!step->error)
        g_set_error_literal(&step->error, CLI_ERROR, CLI_EXIT_FAILED, last ? last + 1 : *said ? said : result->error);
}

/* An error is an answer too, and the step will report its own. */
static void on_probed(const IoToolResult *result, gpointer data)
{
    Step *step = data;

    step->probe = NULL;
    step->answered_ms = cli_interrupt_now_ms();
}

static gboolean is_evacuating(void)
{
    g_autoptr(WireResult) result = cli_client_view_now("vm backup", NULL);
    const Hactl__ViewNode *self = result && result->view->self ? cli_view_node(result->view, result->view->self) : NULL;

    return self && self->evacuating;
}

static gboolean on_watch(gpointer data)
{
    Step *step = data;
    const char *const probe[] = {"stat", "--file-system", step->dir->path, NULL};

    if (step->error)
        return G_SOURCE_REMOVE;
    if (step->dir->gives_way && is_evacuating())
        g_set_error(&step->error, CLI_ERROR, CLI_EXIT_FAILED,
            "the backup was ended, because its host is being evacuated; repeat it when the VM has left");
    else if (!step->probe)
        step->probe = io_tool_run_in(step->context, probe, NULL, G_MAXUINT, on_probed, step);
    else if (cli_interrupt_now_ms() - step->answered_ms > SILENT_S * (gint64)1000)
        g_set_error(&step->error, CLI_ERROR, CLI_EXIT_TIMEOUT,
            "the backup directory %s has not responded for %d s; check its server and the network to it",
            step->dir->path, SILENT_S);
    return G_SOURCE_CONTINUE;
}

static gboolean on_interrupt(gint fd, GIOCondition condition, gpointer data)
{
    Step *step = data;

    if (!step->error)
        g_set_error(&step->error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "interrupted");
    return G_SOURCE_REMOVE;
}

static void attach(Step *step, GSource *source, GSourceFunc callback)
{
    g_source_set_callback(source, callback, step, NULL);
    g_source_attach(source, step->context);
    g_source_unref(source);
}

/* The script cleans up by itself when it is killed, also if this process is. */
char *cli_backup_dir_step(const CliBackupDir *dir, const char *const *words, const char *input, GError **error)
{
    g_autoptr(GMainContext) context = g_main_context_new();
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_autoptr(GBytes) bytes = input ? g_bytes_new(input, strlen(input)) : NULL;
    Step step = {.dir = dir, .context = context, .answered_ms = cli_interrupt_now_ms()};

    g_strv_builder_add_many(builder, "setpriv", "--pdeathsig", "KILL", CLI_BACKUP_TOOL, dir->path, NULL);
    g_strv_builder_addv(builder, (const char **)words);
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    step.tool = io_tool_run_in(context, (const char *const *)argv, bytes, G_MAXUINT, on_done, &step);
    attach(&step, g_timeout_source_new(WATCH_MS), on_watch);
    if (cli_interrupt_fd() >= 0)
        attach(&step, g_unix_fd_source_new(cli_interrupt_fd(), G_IO_IN), G_SOURCE_FUNC(on_interrupt));
    while (step.tool && !step.error)
        g_main_context_iteration(context, TRUE);
    g_clear_pointer(&step.tool, io_tool_cancel);
    g_clear_pointer(&step.probe, io_tool_cancel);
    if (step.out)
        g_clear_error(&step.error);
    else
        g_propagate_error(error, step.error);
    return step.out;
}

/* ---- the catalog ---- */

HaBackups *cli_backup_dir_read(const CliBackupDir *dir, const char *vm, GError **error)
{
    g_autofree char *listing = CLI_BACKUP_STEP(dir, NULL, error, "list", vm);

    return listing ? ha_backups_parse(listing) : NULL;
}

const HaBackup *cli_backup_dir_choose(
    const CliBackupDir *dir, const HaBackups *catalog, const char *vm, gint64 at_s, GError **error)
{
    const HaBackup *backup = ha_backups_at(catalog, vm, at_s);

    if (!backup)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s has no backup of %s%s; run 'hactl vm backups' to see its backups", dir->path, vm,
            ha_backups_at(catalog, vm, 0) ? " from that time or before" : "");
    return backup;
}

xmlDoc *cli_backup_dir_definition(
    const CliBackupDir *dir, const HaBackup *backup, HaFirmware **ret_firmware, GError **error)
{
    g_autofree char *record = CLI_BACKUP_STEP(dir, NULL, error, "read", backup->vm, backup->chain, backup->file);
    g_autoptr(xmlDoc) doc = record ? cli_backup_domain_read(record, ret_firmware, error) : NULL;
    g_autoptr(GVariant) files = doc && *ret_firmware ? io_firmware_files(*ret_firmware, error) : NULL;

    return doc && (files || !*ret_firmware) ? g_steal_pointer(&doc) : NULL;
}

gboolean cli_backup_dir_verify(const CliBackupDir *dir, const HaBackup *backup, gboolean *ret_summed, GError **error)
{
    g_autofree char *number = g_strdup_printf("%u", backup->number);
    g_autofree char *unsummed = CLI_BACKUP_STEP(dir, NULL, error, "verify", backup->vm, backup->chain, number);

    if (unsummed)
        *ret_summed = !*unsummed;
    return unsummed != NULL;
}

GPtrArray *cli_backup_dir_standings(const CliBackupDir *dir, GError **error)
{
    g_autofree char *listing = CLI_BACKUP_STEP(dir, NULL, error, "records"), *text = st_file_read(ST_BACKUPS);
    g_autoptr(HaBackups) catalog = listing ? ha_backups_parse(listing) : NULL;
    GPtrArray *standings = ha_backup_standings_parse(text);

    if (catalog)
        ha_backup_standings_learn(standings, catalog);
    return standings;
}

void cli_backup_dir_report(const GPtrArray *standings)
{
    g_autofree char *text = ha_backup_standings_format(standings), *cache = NULL;
    g_autoptr(GError) error = NULL;

    if (!st_file_update(ST_BACKUPS, &cache, text, &error))
        cli_error_warn("vm backup", error->message);
}
