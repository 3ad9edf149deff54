/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm restore. Each disk is put together in a temporary directory, and imported from there into a new volume. */
#include "agent/commands/cmd.h"

#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/call/cli_snapshot_list.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_domain.h"
#include "agent/job/job.h"
#include "agent/ops/backup/cli_backup_dir.h"
#include "agent/ops/backup/cli_backup_domain.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/ops/vm/cli_vm_add.h"
#include "agent/ops/vm/cli_vm_hold.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#define TMPDIR_DEFAULT "/var/tmp"
#define HOLD_S 10
#define CARRIER "restore" /* the snapshot in which the firmware travels */

typedef struct {
    const CliOptions *options;
    char *title;
    const char *name; /* of the restored VM */
    CliBackupDir dir;
    HaBackups *catalog;
    const HaBackup *backup;
    xmlDoc *definition;
    HaFirmware *firmware;           /* nullable */
    GPtrArray *disks;               /* DkDisk*: those to restore, as they were */
    GPtrArray *pools;               /* HaPoolSpec*: one for each */
    GPtrArray *volumes;             /* CliVolume*: discarded unless the cluster may have them */
    CliVmHold *hold;                /* NULL: the VM is added, not changed */
    char *replaced, *replaced_hash; /* its definition */
    char *tmp;
    CliVmAdded added;
} Restore;

static void restore_clear(Restore *restore)
{
    g_autoptr(IoRun) removal =
        restore->tmp ? io_run((const char *const[]){"rm", "-r", restore->tmp, NULL}, NULL, IO_RUN_NO_TIMEOUT) : NULL;
    if (removal && removal->error)
        cli_error_warn(restore->title, removal->error);
    else if (removal)
        job_file_gone(restore->tmp);
    for (guint i = 0; restore->added.state == CLI_VM_ADD_NO && i < restore->volumes->len; i++)
        cli_volume_discard(restore->volumes->pdata[i], restore->title);
    g_clear_pointer(&restore->hold, cli_vm_hold_free);
    g_clear_pointer(&restore->definition, xmlFreeDoc);
    g_clear_pointer(&restore->firmware, ha_firmware_free);
    g_clear_pointer(&restore->disks, g_ptr_array_unref);
    g_ptr_array_unref(restore->pools);
    g_ptr_array_unref(restore->volumes);
    ha_backups_free(restore->catalog);
    cli_backup_dir_clear(&restore->dir);
    cli_vm_added_clear(&restore->added);
    g_free(restore->replaced);
    g_free(restore->replaced_hash);
    g_free(restore->tmp);
    g_free(restore->title);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Restore, restore_clear)

static char *text_of(GBytes *xml)
{
    return g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
}

/* ---- before anything is written ---- */

static gboolean find_backup(Restore *restore, const Hactl__View *view, GError **error)
{
    const char *vm = restore->options->args[0];

    return cli_backup_dir_find(view, restore->options->dir, &restore->dir, error) &&
           (restore->catalog = cli_backup_dir_read(&restore->dir, vm, error)) &&
           (restore->backup =
                   cli_backup_dir_choose(&restore->dir, restore->catalog, vm, restore->options->until_s, error)) &&
           (restore->definition = cli_backup_dir_definition(&restore->dir, restore->backup, &restore->firmware, error));
}

static gboolean hold_original(Restore *restore, const Hactl__ViewVm *vm, GError **error)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);

    if (!vm->node && !(restore->hold = cli_vm_hold_take(vm->name, restore->title, HOLD_S, error)))
        return FALSE;
    if (vm->node || restore->hold->node || restore->options->group) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s%s%s, or restore a copy with --as NAME",
            restore->options->group ? "the VM exists, and keeps its group; omit --group"
                                    : "the VM is running; stop it with 'hactl vm stop ",
            restore->options->group ? "" : typed, restore->options->group ? "" : "'");
        return FALSE;
    }
    g_autoptr(GBytes) xml =
        cli_snapshot_check_none(vm->name, restore->title, error)
            ? cli_definition_fetch(vm->name, CLI_DEFINITION_WANTED, restore->title, &restore->replaced_hash, error)
            : NULL;
    restore->replaced = xml ? text_of(xml) : NULL;
    return xml != NULL;
}

static gboolean find_vm(Restore *restore, const Hactl__View *view, GError **error)
{
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(restore->definition), "uuid"));

    for (gsize i = 0; !restore->options->name && i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        gboolean named = g_str_equal(vm->name, restore->name),
                 same = vm->uuid && g_ascii_strcasecmp(vm->uuid, uuid) == 0;
        if (named && same && vm->managed)
            return hold_original(restore, vm, error);
        if (!named && !same)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s %s; restore a copy with --as NAME", vm->name,
            !same   ? "is now the name of another VM"
            : named ? "is outside the cluster"
                    : "has the UUID of this VM");
        return FALSE;
    }
    return cli_vm_add_precheck(restore->name, restore->options->group, restore->title, error);
}

/* A disk goes back to its pool, if the cluster has that. */
static gboolean find_pools(Restore *restore, const Hactl__View *view, GError **error)
{
    g_autoptr(GBytes) bytes = cli_domain_text(io_xml_root(restore->definition));
    g_autofree char *xml = text_of(bytes);
    g_auto(GStrv) targets = cli_backup_domain_disks(xml, NULL, error);

    restore->disks = dk_domain_disks(xml);
    for (guint i = restore->disks->len; targets && i-- > 0;)
        if (!g_strv_contains((const char *const *)targets, ((const DkDisk *)restore->disks->pdata[i])->target))
            g_ptr_array_remove_index(restore->disks, i);
    for (guint i = 0; targets && i < restore->disks->len; i++) {
        HaPoolSpec *pool =
            restore->options->pool ? NULL : cli_pool_of_path_in(view, dk_disk_path(restore->disks->pdata[i]));
        if (!pool && !(pool = cli_pool_find_in(view, restore->options->pool, restore->title, error)))
            return FALSE;
        g_ptr_array_add(restore->pools, pool);
    }
    return targets != NULL;
}

static gboolean begin(Restore *restore, GError **error)
{
    g_autofree char *parent =
        g_canonicalize_filename(restore->options->output ? restore->options->output : TMPDIR_DEFAULT, NULL);
    g_autofree char *tmp = g_build_filename(parent, "hactl-restore-XXXXXX", NULL);

    if (!g_mkdtemp(tmp)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "cannot create a directory in %s: %s; choose another with --tmpdir", parent, g_strerror(errno));
        return FALSE;
    }
    restore->tmp = g_steal_pointer(&tmp);
    return job_begin(&(JobSpec){restore->name, .temporary = restore->tmp}, error);
}

/* ---- the disks ---- */

static gboolean restore_disk(Restore *restore, const DkDisk *disk, const HaPoolSpec *pool, GError **error)
{
    const HaBackup *backup = restore->backup;
    g_autofree char *number = g_strdup_printf("%u", backup->number),
                    *path = g_build_filename(restore->tmp, disk->target, NULL);

    job_step("reading disk %s from the backup", disk->target);
    g_autofree char *format = CLI_BACKUP_STEP(&restore->dir, NULL, error, "extract", backup->vm, backup->chain, number,
        disk->target, disk->format, restore->tmp);
    CliVolume *volume = format ? cli_volume_import(pool, restore->name, disk->target, path, g_strstrip(format), 0,
                                     restore->title, error)
                               : NULL;
    if (!volume)
        return FALSE;
    g_unlink(path); /* or else with its directory */
    g_ptr_array_add(restore->volumes, volume);
    g_autofree char *xml = cli_volume_disk_xml(volume, disk->target, "virtio");
    cli_backup_domain_put_disk(restore->definition, disk->target, xml);
    return TRUE;
}

static gboolean restore_disks(Restore *restore, GError **error)
{
    gboolean summed = FALSE;

    job_step("verifying the backup");
    if (!cli_backup_dir_verify(&restore->dir, restore->backup, &summed, error))
        return FALSE;
    for (guint i = 0; i < restore->disks->len; i++)
        if (!restore_disk(restore, restore->disks->pdata[i], restore->pools->pdata[i], error))
            return FALSE;
    return TRUE;
}

/* ---- the VM ---- */

static gboolean medium_exists(const char *path)
{
    struct stat file;

    return io_user_stat(path, &file) == 0 || errno != ENOENT;
}

static GBytes *make_definition(const Restore *restore)
{
    g_autofree char *uuid = restore->options->name ? g_uuid_string_random() : NULL, *genid = g_uuid_string_random();
    g_autoptr(GPtrArray) missing = cli_backup_domain_eject(restore->definition, medium_exists);

    for (guint i = 0; i < missing->len; i++) {
        g_autofree char *text = g_strconcat(missing->pdata[i], " does not exist, so its drive is empty", NULL);
        cli_error_warn(restore->title, text);
    }
    cli_backup_domain_renew(restore->definition, restore->name, uuid);
    g_autoptr(GBytes) renewed = cli_domain_text(io_xml_root(restore->definition));
    g_autofree char *plain = text_of(renewed), *text = io_snapshots_set_genid(plain, genid);
    GBytes *xml = g_bytes_new(text, strlen(text));
    for (guint i = 0; i < restore->volumes->len; i++) {
        g_autoptr(GBytes) before = xml;
        xml = cli_volume_record_add(before, ((const CliVolume *)restore->volumes->pdata[i])->path);
    }
    return xml;
}

static gboolean define(Restore *restore, GBytes *xml, GError **error)
{
    CliOptions options = *restore->options;

    options.stopped = options.wait = TRUE;
    if (!restore->hold)
        return cli_vm_add(&options, xml, restore->title, &restore->added, error);
    if (!cli_vm_hold_check(restore->hold, error) || !job_keep_files(error))
        return FALSE;
    gboolean changed = cli_definition_change(restore->name, restore->replaced_hash, xml, FALSE, restore->title, error);
    restore->added.state = changed ? CLI_VM_ADD_YES : cli_vm_add_state_after(*error);
    if (changed)
        job_settled();
    return changed;
}

/* The hosts take it from a snapshot in a stored definition, as after a revert. */
static gboolean restore_firmware(const Restore *restore, GError **error)
{
    if (!job_unfinished("the VM has its restored disks, but not their UEFI variables and TPM state", error))
        return FALSE;
    g_autoptr(GBytes) defined = cli_definition_fetch(restore->name, CLI_DEFINITION_WANTED, restore->title, NULL, error);
    if (!defined)
        return FALSE;
    g_autofree char *xml = text_of(defined);
    g_autoptr(IoSnapshots) record = io_snapshots_read(xml);
    IoSnapshot *carrier = io_snapshots_add(record, CARRIER);
    carrier->firmware_hash = g_strdup(restore->firmware->hash);
    carrier->firmware = g_bytes_ref(restore->firmware->content);
    g_autofree char *text = io_snapshots_write(xml, record);
    g_autoptr(GBytes) bytes = g_bytes_new(text, strlen(text));
    g_autofree char *hash = cli_definition_store(bytes, restore->title, error);
    if (!hash || !cli_disk_restore_firmware(hash, CARRIER, error))
        return FALSE;
    job_settled();
    return TRUE;
}

static void report(const CliRun *run, const Restore *restore)
{
    g_autofree char *when = cli_format_clock(restore->backup->time_s, 0);
    g_autoptr(GString) text = g_string_new(NULL);
    g_autoptr(GPtrArray) old = restore->replaced ? dk_domain_disks(restore->replaced) : NULL;
    const xmlNode *root = io_xml_root(restore->definition);

    if (!restore->backup->uuid && (io_xml_path(root, "os", "nvram", NULL) || io_xml_path(root, "devices", "tpm", NULL)))
        cli_error_warn(
            restore->title, "backup-vm has made this backup, so the UEFI variables and TPM state were not restored");
    g_string_printf(text, "the backup from %s was restored", when);
    if (restore->hold)
        cli_vm_hold_record(restore->hold, text->str);
    g_string_printf(text, "%s was restored from the backup of %s, and is stopped", restore->name, when);
    for (guint i = 0, n = 0; old && i < old->len; i++)
        if (((const DkDisk *)old->pdata[i])->own)
            g_string_append_printf(
                text, "%s%s", n++ ? ", " : "; its former disks were kept: ", dk_disk_path(old->pdata[i]));
    cli_definition_print(run, restore->name, text->str);
}

static CliExit cmd_vm_restore(CliRun *run, GError **error)
{
    g_auto(Restore) restore = {.options = &run->options,
        .title = g_strdup_printf("vm restore %s", run->options.args[0]),
        .name = run->options.name ? run->options.name : run->options.args[0],
        .pools = g_ptr_array_new_with_free_func((GDestroyNotify)ha_pool_spec_free),
        .volumes = g_ptr_array_new_with_free_func((GDestroyNotify)cli_volume_free)};
    g_autoptr(WireResult) result = cli_client_view(restore.title, error);
    gboolean copied = result && find_backup(&restore, result->view, error) && find_vm(&restore, result->view, error) &&
                      find_pools(&restore, result->view, error) && begin(&restore, error) &&
                      restore_disks(&restore, error);
    g_autoptr(GBytes) xml = copied ? make_definition(&restore) : NULL;

    if (!xml || !define(&restore, xml, error) || (restore.firmware && !restore_firmware(&restore, error))) {
        cli_error_entitle(error, restore.title);
        return CLI_EXIT_FAILED;
    }
    report(run, &restore);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_restore = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm restore",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Restore a VM from a backup, into new volumes",
    .about =
        "If the cluster has the VM, it must be stopped. It gets the backup's definition, UEFI variables and TPM state, "
        "and "
        "its former disks are kept. Otherwise the VM is added, also to a new cluster. It is left stopped.\n"
        "A copy that you restore with --as has its own UUID and MAC addresses. See " HACTL_DOC_DIR "/vm-backup.md.",
    .options =
        (const CliOption[]){
            {"at", CLI_VALUE_UNTIL, CLI_AT(until_s), "TIME",
                "Take the last backup up to this time; a date includes the whole day"},
            {"as", CLI_VALUE_DOMAIN, CLI_AT(name), "NAME", "Restore a copy with this name"},
            {"pool", CLI_VALUE_NAME, CLI_AT(pool), "POOL",
                "Put the disks into this pool (default: their former pool, or the only one)"},
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP",
                "Put a VM that is added into this group (default: default)"},
            {"dir", CLI_VALUE_PATH, CLI_AT(dir), "DIRECTORY", "Read this directory instead of the cluster's"},
            {"tmpdir", CLI_VALUE_PATH, CLI_AT(output), "DIR",
                "Keep each disk here until it is in the pool (default: " TMPDIR_DEFAULT ")"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm restore web1\n"
                "hactl vm restore web1 --at 2027-01-03 --as web1-old\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_restore,
};
