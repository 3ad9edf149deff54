/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/backup/cli_backup_make.h"

#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_format.h"
#include "agent/definition/io_definition.h"
#include "agent/disk/dk_domain.h"
#include "agent/image/io_lineage.h"
#include "agent/io/storage/io_lvm.h"
#include "agent/job/job.h"
#include "agent/local/io_firmware.h"
#include "agent/mount/io_mount.h"
#include "agent/ops/backup/cli_backup_domain.h"
#include "agent/ops/vm/cli_vm_hold.h"
#include "agent/state/st_file.h"

#include <string.h>

#define HOLD_S 10

typedef struct {
    const char *vm, *title;
    CliBackupDir dir;
    CliVmHold *hold; /* of a stopped VM. A running one has none, so that nothing keeps it from an evacuation */
    char *xml;
    HaNeeds *needs;
    GStrv targets;
    gboolean streams;
    HaBackups *before;
    HaBackup made; /* borrows all but the chain */
} Work;

static void work_clear(Work *work)
{
    cli_backup_dir_clear(&work->dir);
    g_clear_pointer(&work->hold, cli_vm_hold_free);
    g_clear_pointer(&work->needs, ha_needs_free);
    ha_backups_free(work->before);
    g_strfreev(work->targets);
    g_free(work->made.chain);
    g_free(work->xml);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Work, work_clear)

const Hactl__Group *cli_backup_group(const Hactl__View *view, const Hactl__ViewVm *vm)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (g_str_equal(view->groups[i]->name, vm->group ? vm->group : "default"))
            return view->groups[i];
    return NULL;
}

/* @why: nullable; (transfer full). */
static gboolean accept(char *why, GError **error)
{
    g_autofree char *owned = why;

    if (why)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    return !why;
}

/* ---- before ---- */

static gboolean read_vm(Work *work, GError **error)
{
    g_autoptr(GBytes) xml = cli_definition_fetch(work->vm, CLI_DEFINITION_WANTED, work->title, NULL, error);

    if (!xml)
        return FALSE;
    work->xml = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    work->needs = io_definition_parse(work->xml, strlen(work->xml), io_mount_is_shared, error);
    work->targets = work->needs ? cli_backup_domain_disks(work->xml, &work->streams, error) : NULL;
    return work->targets != NULL;
}

/* The images must be those that the VM would start from. Another host may have an outdated file of the same name. */
static char *refuse_stopped(const Work *work)
{
    if (work->hold->node)
        return g_strdup("the VM has been started meanwhile; repeat the command");
    if (work->needs->local_disk)
        return g_strdup_printf("%s is on a local disk, so the VM can be backed up only while it is running; start it",
            work->needs->local_disk);
    if (work->needs->snapshot_unfinished)
        return g_strdup_printf(
            "snapshot %s is unfinished; run 'hactl status' to see how to finish it", work->needs->snapshot_unfinished);
    g_autoptr(IoLineage) lineage = io_lineage_read(work->xml);
    return ha_lineage_refusal(&lineage->model, work->vm);
}

static gboolean check_directory(const Work *work, GError **error)
{
    g_autofree char *table = st_file_read(IO_MOUNT_TABLE), *own = table ? io_mount_origin(table, work->dir.path) : NULL;
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->xml);

    if (!io_mount_is_shared(work->dir.path))
        return accept(
            g_strdup_printf(
                "the backup directory %s is on this host's own disk; mount the shared storage there", work->dir.path),
            error);
    for (guint i = 0; own && i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        g_autofree char *origin = disk->own && disk->is_file ? io_mount_origin(table, disk->path) : NULL;
        if (g_strcmp0(origin, own) != 0)
            continue;
        g_autofree char *text = g_strdup_printf(
            "the backup directory is on the same storage as disk %s, so one failure can destroy both", disk->target);
        cli_error_warn(work->title, text);
        break;
    }
    return TRUE;
}

/* ---- the disks ---- */

/* @out: nullable; (transfer full) "CHAIN NUMBER". */
static gboolean take_place(Work *work, char *out)
{
    g_autofree char *owned = out;

    if (!out)
        return FALSE;
    gsize len = strcspn(out, " \n");
    work->made.chain = g_strndup(out, len);
    work->made.number = (guint)g_ascii_strtoull(out + len, NULL, 10);
    return TRUE;
}

static gboolean copy_running(Work *work, gboolean full, GError **error)
{
    const char *uuid = work->needs->uuid;
    const char *how = !work->streams                                                   ? "images"
                      : full || !ha_backups_may_continue(work->before, work->vm, uuid) ? "full"
                                                                                       : "next";
    g_autofree char *targets = g_strjoinv(" ", work->targets);

    job_step("copying the disks");
    return take_place(work, CLI_BACKUP_STEP(&work->dir, NULL, error, "running", work->vm, uuid, how, targets));
}

/* qemu-nbd reads, as QEMU's user where root may not, and root writes. It takes the same login as qemu-img. */
static gboolean copy_image(const Work *work, const DkDisk *disk, GError **error)
{
    g_autoptr(IoLvmLoan) loan = disk->address ? io_lvm_borrow("", disk->path, error) : NULL;
    const char *const words[] = {"--read-only", "--format", disk->format, disk->address, NULL};
    g_auto(GStrv) server = loan ? dk_image_command(words, disk->secret, NULL, error) : NULL;
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();

    if (!disk->address)
        return accept(
            g_strdup_printf("disk %s can be read only while the VM is running; start it", disk->target), error);
    g_strv_builder_add_many(builder, "stopped", work->vm, work->made.chain, disk->target, NULL);
    for (char **word = server; word && *word; word++)
        g_strv_builder_add(builder, g_str_equal(*word, "qemu-img") ? "qemu-nbd" : *word);
    g_auto(GStrv) step = g_strv_builder_end(builder);
    job_step("copying disk %s", disk->target);
    g_autofree char *out = server ? cli_backup_dir_step(&work->dir, (const char *const *)step, NULL, error) : NULL;
    return out != NULL;
}

static gboolean copy_stopped(Work *work, GError **error)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->xml);

    if (!take_place(work, CLI_BACKUP_STEP(&work->dir, NULL, error, "begin", work->vm, work->needs->uuid)))
        return FALSE;
    for (char **target = work->targets; *target; target++) {
        const DkDisk *disk = dk_domain_find(disks, *target);
        if (!(disk ? copy_image(work, disk, error) : accept(g_strdup_printf("disk %s has no image", *target), error)))
            return FALSE;
    }
    gboolean stayed = cli_vm_hold_check(work->hold, error);
    g_clear_pointer(&work->hold, cli_vm_hold_free);
    return stayed;
}

/* ---- after ---- */

static gboolean seal(const Work *work, const char *record, gboolean verify, GError **error)
{
    const HaBackup *made = &work->made;
    g_autofree char *number = g_strdup_printf("%u", made->number), *targets = g_strjoinv(" ", work->targets);
    g_autofree char *name =
        g_strdup_printf(HA_BACKUP_RECORD "%u.%s.%" G_GINT64_FORMAT, made->number, work->needs->uuid, made->time_s);
    g_autofree char *sums = CLI_BACKUP_STEP(&work->dir, NULL, error, "sum", work->vm, made->chain, number, targets);
    gboolean summed = FALSE;

    if (sums && verify)
        job_step("verifying the backup");
    if (!sums || (verify && !cli_backup_dir_verify(&work->dir, made, &summed, error)))
        return FALSE;
    g_autofree char *out = CLI_BACKUP_STEP(&work->dir, record, error, "seal", work->vm, made->chain, name);
    return out != NULL;
}

/* Returns: how many were deleted. The new backup is good either way. */
static guint delete_chains(const Work *work, const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++) {
        g_autoptr(GError) why = NULL;
        g_autofree char *out =
            CLI_BACKUP_STEP(&work->dir, NULL, &why, "delete", work->vm, names->pdata[i], work->needs->uuid);
        if (out)
            continue;
        g_prefix_error(&why, "cannot delete the old backups in %s: ", (const char *)names->pdata[i]);
        cli_error_warn(work->title, why->message);
        return i;
    }
    return names->len;
}

/* A failed full backup would otherwise fill the directory. */
static void delete_abandoned(const Work *work)
{
    g_autoptr(HaBackups) catalog = cli_backup_dir_read(&work->dir, work->vm, NULL);
    g_autoptr(GPtrArray) names = catalog ? ha_backups_abandoned(catalog, work->vm, work->needs->uuid) : NULL;

    if (names)
        delete_chains(work, names);
}

static char *save(Work *work, gboolean full, guint keep, GError **error)
{
    g_autoptr(GError) damaged = NULL;
    g_autoptr(HaFirmware) firmware =
        io_firmware_has(work->needs) ? io_firmware_read(ST_FIRMWARE, work->needs->uuid, &damaged) : NULL;
    g_autofree char *record = cli_backup_domain_record(work->xml, firmware);

    if (damaged) {
        g_propagate_error(error, g_steal_pointer(&damaged));
        return NULL;
    }
    work->made = (HaBackup){.vm = (char *)work->vm, .time_s = g_get_real_time() / G_USEC_PER_SEC};
    if (!(work->hold ? copy_stopped(work, error) : copy_running(work, full, error)))
        return NULL;
    g_autoptr(GPtrArray) outdated =
        ha_backups_outdated(work->before, work->vm, work->needs->uuid, work->made.number ? 0 : keep);
    if (!seal(work, record, outdated->len > 0, error))
        return NULL;
    guint deleted = delete_chains(work, outdated);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s backup of %s in %s/%s/%s", work->made.number ? "incremental" : "full", work->vm,
        work->dir.path, work->vm, work->made.chain);
    if (deleted)
        g_string_append_printf(
            text, "; it was verified, and %u older %s deleted", deleted, deleted == 1 ? "chain was" : "chains were");
    return g_string_free(text, FALSE);
}

static gboolean prepare(Work *work, const Hactl__View *view, gboolean stopped, GError **error)
{
    return cli_backup_dir_find(view, NULL, &work->dir, error) &&
           (work->before = cli_backup_dir_read(&work->dir, work->vm, error)) &&
           (!stopped || (work->hold = cli_vm_hold_take(work->vm, work->title, HOLD_S, error))) &&
           read_vm(work, error) && check_directory(work, error) && (!stopped || accept(refuse_stopped(work), error));
}

char *cli_backup_make(
    const Hactl__View *view, const Hactl__ViewVm *vm, gboolean full, const char *title, GError **error)
{
    const Hactl__Group *group = cli_backup_group(view, vm);
    g_auto(Work) work = {.vm = vm->name, .title = title};
    g_autoptr(GError) why = NULL;

    if (!prepare(&work, view, !vm->node, error))
        return NULL;
    work.dir.gives_way = !work.hold;
    char *text = save(&work, full, group ? group->backup_keep : 0, &why);
    work.dir.gives_way = FALSE;
    g_clear_pointer(&work.hold, cli_vm_hold_free);
    if (!g_error_matches(why, CLI_ERROR, CLI_EXIT_TIMEOUT))
        delete_abandoned(&work);
    if (!text) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    g_autoptr(GPtrArray) standings = cli_backup_dir_standings(&work.dir, NULL); /* or else at the timer's next run */
    cli_backup_dir_report(standings);
    return text;
}
