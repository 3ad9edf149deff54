/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm backup, vm backups, vm verify-backup. A backup runs on the VM's host, which a task asks to begin it. */
#include "agent/commands/cmd.h"

#include "agent/cli/call/cli_definition.h"
#include "agent/cli/call/cli_job_follow.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_screen.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/storage/ha_backup_due.h"
#include "agent/io/host/io_zone.h"
#include "agent/job/job.h"
#include "agent/ops/backup/cli_backup_domain.h"
#include "agent/ops/backup/cli_backup_make.h"
#include "agent/ops/backup/cli_backup_start.h"

#include <stdio.h>
#include <string.h>

#define BACKUP_DIR                                                                                                     \
    {                                                                                                                  \
        "dir", CLI_VALUE_PATH, CLI_AT(dir), "DIRECTORY", "Read this directory instead of the cluster's"                \
    }

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

/* ---- one VM ---- */

/* Prints the job's log. @ret_why: nullable; (transfer full) set after a failure. */
static CliExit follow(const CliRun *run, const char *vm, const char *id, char **ret_why, GError **error)
{
    g_autoptr(HaJob) end = cli_job_follow(id, 0, NULL, NULL, error);

    if (end && (end->state == HA_JOB_INTERRUPTED || end->closed)) {
        cli_job_set_interrupted(end, error);
        return CLI_EXIT_PARTIAL;
    }
    g_autoptr(HaJob) logged = end ? cli_job_fetch_log(end, error) : NULL;
    if (!logged)
        return CLI_EXIT_FAILED;
    for (guint i = 0; i < logged->log->len; i++) {
        const char *line = logged->log->pdata[i];
        if (g_str_has_prefix(line, HA_JOB_OUT))
            cli_definition_print(run, vm, line + strlen(HA_JOB_OUT));
        else
            cli_screen_replay(line);
    }
    if (ret_why)
        *ret_why = g_strdup(end->result);
    return end->state != HA_JOB_DONE && !end->exit_code ? CLI_EXIT_FAILED : (CliExit)end->exit_code;
}

/* A stopped VM is backed up by this host. */
static CliExit back_up(const CliRun *run, const Hactl__View *view, const char *title, GError **error)
{
    const Hactl__ViewVm *vm = cli_view_check_vm(view, run->options.args[0], error);

    if (vm && !vm->managed) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "the VM is not in the cluster; add it with 'hactl vm add'");
        return CLI_EXIT_REFUSED;
    }
    g_autofree char *id =
        vm ? cli_backup_start(vm->node ? vm->node : view->self, vm->name, run->options.full, title, error) : NULL;
    if (!id)
        return CLI_EXIT_FAILED;
    cli_interrupt_catch();
    if (run->options.wait)
        return follow(run, vm->name, id, NULL, error);
    job_print_started(id, run->options.json);
    return CLI_EXIT_DONE;
}

/* ---- the timer ---- */

/* @ret_limited: backups have a window. */
static gboolean may_begin(const Hactl__View *view, gboolean *ret_limited)
{
    g_autoptr(HaConfig) settings = cli_view_settings(view);
    HaWindow window = ha_option_backup_window(settings);
    HaZone zone = *window.zone_name ? io_zone_read(window.zone_name, now_s()) : (HaZone){0};
    const Hactl__ViewNode *self = cli_view_node(view, view->self);

    window.zone = zone.n ? &zone : NULL;
    *ret_limited = window.n > 0;
    return cli_view_sound(view) && self && !self->evacuating && self->drain != HA_DRAIN_MOVING && !view->shutdown &&
           (!window.n || ha_window_left_s(&window, now_s()) > 0);
}

/* Returns: borrowed: of this host's VMs that are due, the one with the oldest backup; NULL if there is none. */
static const Hactl__ViewVm *next_due(const Hactl__View *view, GPtrArray *standings, const GPtrArray *tried)
{
    const Hactl__ViewVm *next = NULL;
    gboolean in_window = FALSE;
    gint64 oldest_s = G_MAXINT64;

    for (gsize i = 0; i < view->n_vms && (i || may_begin(view, &in_window)); i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        const Hactl__Group *group = vm->managed && vm->uuid ? cli_backup_group(view, vm) : NULL;
        if (!group || g_strcmp0(vm->node ? vm->node : view->leader, view->self) != 0 || cli_view_moving(vm) ||
            vm->unsettled || (!vm->node && (vm->wanted_running || vm->parked || vm->restarting)) ||
            g_ptr_array_find_with_equal_func((GPtrArray *)tried, vm->uuid, g_str_equal, NULL))
            continue;
        const HaBackupStanding *standing = ha_backup_standing(standings, vm->uuid);
        if (ha_backup_is_due(standing, group->backup_every_h, in_window, now_s()) && standing->good_s < oldest_s) {
            next = vm;
            oldest_s = standing->good_s;
        }
    }
    return next;
}

static void note_failure(GPtrArray *standings, const char *uuid, const char *why)
{
    HaBackupStanding *standing = ha_backup_standing(standings, uuid);

    standing->failed_s = now_s();
    g_free(standing->failure);
    standing->failure = g_strdup(why);
    cli_backup_dir_report(standings);
}

static gboolean is_busy(const Hactl__View *view)
{
    g_autoptr(GPtrArray) jobs = cli_view_jobs_on(view, view->self);

    for (guint i = 0; i < jobs->len; i++)
        if (g_str_equal(((const HaJob *)jobs->pdata[i])->command, "vm backup"))
            return TRUE;
    return FALSE;
}

/* Each backup is a job of its own. Everything is read anew after one, because it may have taken hours. */
static CliExit back_up_due(const CliRun *run, const CliBackupDir *dir, const char *title, GError **error)
{
    g_autoptr(GPtrArray) tried = g_ptr_array_new_with_free_func(g_free);
    CliExit exit = CLI_EXIT_DONE;

    for (;;) {
        g_autoptr(GError) unread = NULL;
        g_autoptr(GPtrArray) standings = cli_backup_dir_standings(dir, &unread);
        g_autoptr(WireResult) result = cli_client_view(title, error);
        cli_backup_dir_report(standings);
        if (!result)
            return CLI_EXIT_FAILED;
        const Hactl__ViewVm *vm = NULL;
        while ((vm = next_due(result->view, standings, tried)) && unread)
            note_failure(standings, vm->uuid, unread->message);
        if (unread) {
            g_propagate_error(error, g_steal_pointer(&unread));
            return CLI_EXIT_FAILED;
        }
        if (!vm || (tried->len == 0 && is_busy(result->view)))
            return exit;
        g_ptr_array_add(tried, g_strdup(vm->uuid));
        g_autoptr(GError) lost = NULL;
        g_autofree char *id = cli_backup_start(result->view->self, vm->name, FALSE, title, &lost), *why = NULL;
        if (id && follow(run, vm->name, id, &why, &lost) == CLI_EXIT_DONE)
            continue;
        if (lost)
            cli_error_print(lost);
        note_failure(standings, vm->uuid, lost ? lost->message : why);
        exit = CLI_EXIT_FAILED;
    }
}

static gboolean is_scheduled(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (view->groups[i]->backup_every_h)
            return TRUE;
    return FALSE;
}

static CliExit cmd_vm_backup(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    g_autofree char *title = g_strjoin(" ", "vm backup", options->due ? "--due" : options->args[0], NULL);
    g_auto(CliBackupDir) dir = {0};

    if (options->due ? options->n_args || options->full || options->json || !options->wait : !options->n_args) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "vm backup: name one VM, or give --due and nothing else");
        return CLI_EXIT_USAGE;
    }
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (options->due && !is_scheduled(result->view))
        return CLI_EXIT_DONE;
    CliExit exit = !cli_backup_dir_find(result->view, NULL, &dir, error) ? CLI_EXIT_FAILED
                   : options->due                                        ? back_up_due(run, &dir, title, error)
                                                                         : back_up(run, result->view, title, error);
    cli_error_entitle(error, title);
    return exit;
}

/* ---- the list ---- */

static const char *kind_of(const HaBackup *backup)
{
    return backup->number ? "incremental" : "full";
}

static void print_json(const CliBackupDir *dir, const GPtrArray *backups)
{
    g_autoptr(JsonBuilder) json = json_builder_new();

    json_builder_begin_object(json);
    cli_json_text(json, "directory", dir->path);
    json_builder_set_member_name(json, "backups");
    json_builder_begin_array(json);
    for (guint i = 0; i < backups->len; i++) {
        const HaBackup *backup = backups->pdata[i];
        g_autofree char *vm = g_utf8_make_valid(backup->vm, -1);
        json_builder_begin_object(json);
        cli_json_text(json, "vm", vm);
        cli_json_text(json, "uuid", backup->uuid);
        cli_json_int(json, "time_s", backup->time_s);
        cli_json_text(json, "kind", kind_of(backup));
        cli_json_text(json, "chain", backup->chain);
        cli_json_int(json, "size_bytes", (gint64)backup->bytes);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static void print_table(const CliRun *run, const CliBackupDir *dir, const GPtrArray *backups)
{
    static const char *const headings[] = {"VM", "TIME", "KIND", "CHAIN"};
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    g_autoptr(GString) out = g_string_new(NULL);

    for (gsize i = 0; i < G_N_ELEMENTS(headings); i++)
        cli_table_column(table, headings[i], CLI_COLUMN_LEFT);
    cli_table_column(table, "SIZE", CLI_COLUMN_RIGHT);
    for (guint i = 0; i < backups->len; i++) {
        const HaBackup *backup = backups->pdata[i];
        cli_table_row(table);
        cli_table_take(table, CLI_PLAIN, cli_format_clean(backup->vm));
        cli_table_take(table, CLI_PLAIN, cli_format_clock(backup->time_s, 0));
        cli_table_cell(table, CLI_PLAIN, kind_of(backup));
        cli_table_cell(table, CLI_PLAIN, backup->chain);
        cli_table_take(table, CLI_PLAIN, cli_format_mib((backup->bytes + (1 << 20) - 1) >> 20));
    }
    cli_table_append(table, out, 0);
    if (backups->len == 0 && !run->options.no_headings)
        g_string_append_printf(out, "%s has no backups%s\n", dir->path, run->options.n_args ? " of this VM" : "");
    fputs(out->str, stdout);
}

static HaBackups *read_catalog(const CliRun *run, CliBackupDir *dir, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);

    return result && cli_backup_dir_find(result->view, run->options.dir, dir, error)
               ? cli_backup_dir_read(dir, run->options.args[0], error)
               : NULL;
}

static CliExit cmd_vm_backups(CliRun *run, GError **error)
{
    g_auto(CliBackupDir) dir = {0};
    g_autoptr(HaBackups) catalog = read_catalog(run, &dir, "vm backups", error);

    cli_error_entitle(error, "vm backups");
    if (catalog && run->options.json)
        print_json(&dir, catalog->backups);
    else if (catalog)
        print_table(run, &dir, catalog->backups);
    return catalog ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

static CliExit cmd_vm_verify_backup(CliRun *run, GError **error)
{
    const char *vm = run->options.args[0];
    g_autofree char *title = g_strdup_printf("vm verify-backup %s", vm);
    g_auto(CliBackupDir) dir = {0};
    g_autoptr(HaBackups) catalog = read_catalog(run, &dir, title, error);
    const HaBackup *backup = catalog ? cli_backup_dir_choose(&dir, catalog, vm, run->options.until_s, error) : NULL;
    g_autoptr(HaFirmware) firmware = NULL;
    g_autoptr(xmlDoc) definition = backup ? cli_backup_dir_definition(&dir, backup, &firmware, error) : NULL;
    gboolean summed = FALSE;

    if (!definition || !cli_backup_dir_verify(&dir, backup, &summed, error)) {
        cli_error_entitle(error, title);
        return CLI_EXIT_FAILED;
    }
    g_autofree char *when = cli_format_clock(backup->time_s, 0);
    g_autofree char *text = g_strdup_printf("the backup of %s from %s %s", vm, when,
        summed ? "is intact" : "can be read, but backup-vm has stored no checksums with it; restore it to test it");
    cli_definition_print_exit(run, vm, text, summed ? CLI_EXIT_DONE : CLI_EXIT_PARTIAL);
    return summed ? CLI_EXIT_DONE : CLI_EXIT_PARTIAL;
}

const CliVerb cmd_verb_vm_backup = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm backup",
    .arguments = "[VM]",
    .args_max = 1,
    .summary = "Back up a VM's disks, definition, UEFI variables and TPM state",
    .about =
        "The backup goes to the cluster's backup-dir, and runs as a job on the VM's host. It is incremental if the VM "
        "is "
        "running and all its disks are qcow2 files. A stopped VM cannot be started until its backup has ended or "
        "was canceled.\n"
        "For a schedule, set backup_every_h and backup_keep in the VM's group. See " HACTL_DOC_DIR "/vm-backup.md.",
    .options =
        (const CliOption[]){
            {"full", CLI_VALUE_FLAG, CLI_AT(full), NULL, "Begin a new chain with a full backup"},
            {"due", CLI_VALUE_FLAG, CLI_AT(due), NULL,
                "Back up this host's VMs that are due, as hactl-backup.timer does"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl config set backup-dir /srv/backup\n"
                "hactl vm backup web1\n",
    .run = cmd_vm_backup,
};

const CliVerb cmd_verb_vm_backups = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm backups",
    .arguments = "[VM]",
    .args_max = 1,
    .summary = "List the backups of one VM, or of all",
    .about = "The list comes from the backup directory, so it includes VMs that the cluster does not have.",
    .options = (const CliOption[]){BACKUP_DIR, CLI_NO_HEADINGS, CLI_JSON, {0}},
    .examples = "hactl vm backups web1\n",
    .run = cmd_vm_backups,
};

const CliVerb cmd_verb_vm_verify_backup = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm verify-backup",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Compare a backup with its checksums, without restoring it",
    .about = "This reads the newest backup, and all earlier ones of its chain.",
    .options = (const CliOption[]){{"at", CLI_VALUE_UNTIL, CLI_AT(until_s), "TIME",
                                       "Take the last backup up to this time; a date includes the whole day"},
        BACKUP_DIR, CLI_JSON, {0}},
    .examples = "hactl vm verify-backup web1\n",
    .run = cmd_vm_verify_backup,
};
