/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm disk add, vm disk grow: of a running or a stopped VM. */
#include "agent/commands/cmd.h"

#include "agent/ops/change/cli_grow.h"
#include "agent/job/job.h"
#include "agent/ops/vm/cli_hotplug.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_local.h"
#include "agent/disk/dk_snapshot_rule.h"

static CliExit titled(const char *title, GError **error)
{
    g_prefix_error(error, "%s: ", title);
    return cli_error_exit(*error);
}

/* ---- add ---- */

static const char *const buses[] = {"virtio", "scsi", "sata", NULL};

static void record_volume(GBytes **definition, const CliVolume *volume)
{
    g_autoptr(GBytes) before = *definition;
    *definition = before ? cli_volume_record_add(before, volume->path) : NULL;
}

static CliExit add_volume(
    const CliRun *run, const CliLiveVm *vm, const CliVolume *volume, const char *disk, const char *what, GError **error)
{
    const CliDeviceVm documents = cli_hotplug_documents(vm);
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&documents, disk);
    record_volume(&plan->next, volume);
    record_volume(&plan->started, volume);
    switch (cli_hotplug_define(vm, plan, error)) {
    case CLI_HOTPLUG_DEFINED:
        return cli_hotplug_finish(run, vm, plan, what);
    case CLI_HOTPLUG_UNCHANGED:
        cli_volume_discard(volume, vm->hold->title);
        break;
    case CLI_HOTPLUG_UNKNOWN: {
        g_autofree char *typed = ha_vm_name_typed(vm->hold->vm);
        g_autofree char *warning = g_strdup_printf(
            "%s was kept, because the definition may have it; delete it if 'hactl vm devices %s' does not list it",
            volume->path, typed);
        cli_error_warn(vm->hold->title, warning);
        break;
    }
    }
    return CLI_EXIT_FAILED;
}

static CliExit cmd_vm_disk_add(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    g_autofree char *title = g_strdup_printf("vm disk add %s", options->args[0]);
    guint64 mib = 0;
    if (options->bus && !g_strv_contains(buses, options->bus)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "unknown bus %s; use virtio, scsi or sata", options->bus);
        return titled(title, error);
    }
    if (!cli_parse_mib(options->args[1], &mib, error))
        return titled(title, error);
    g_autoptr(CliLiveVm) vm = cli_live_open(options->args[0], title, error);
    g_autoptr(HaPoolSpec) pool = vm ? cli_pool_find(options->pool, title, error) : NULL;
    if (!pool)
        return CLI_EXIT_FAILED;
    const CliDeviceVm documents = cli_hotplug_documents(vm);
    const char *bus = options->bus ? options->bus : cli_device_bus(&documents);
    g_autofree char *target = cli_device_target(&documents, bus, error);
    if (!target)
        return titled(title, error);
    if (!job_begin(&(JobSpec){vm->hold->vm}, error))
        return CLI_EXIT_FAILED;
    g_autoptr(CliVolume) volume = cli_volume_create(pool, vm->hold->vm, target, mib << 20, title, error);
    if (!volume)
        return CLI_EXIT_FAILED;
    g_autofree char *disk = cli_volume_disk_xml(volume, target, bus), *size = cli_format_mib(mib);
    g_autofree char *what = g_strdup_printf("disk %s (%s, %s)", target, size, volume->path);
    return add_volume(run, vm, volume, disk, what, error);
}

const CliVerb cmd_verb_vm_disk_add = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm disk add",
    .arguments = "VM SIZE",
    .args_min = 2,
    .args_max = 2,
    .summary = "Add an empty disk to a VM",
    .about = "The disk is created in a pool, added to the VM's definition and attached to the running VM. If it cannot "
             "be attached, it takes effect at the next start, and the exit code is 3.",
    .options =
        (const CliOption[]){
            {"pool", CLI_VALUE_TEXT, CLI_AT(pool), "POOL", "Where to create it (default: the only pool)"},
            {"bus", CLI_VALUE_TEXT, CLI_AT(bus), "BUS",
                "virtio, scsi or sata (default: that of the VM's first disk, or virtio)"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm disk add web1 20G\n"
                "hactl vm disk add db1 500G --pool san --bus scsi\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_disk_add,
};

/* ---- grow ---- */

static void set_no_such_disk(const GPtrArray *disks, const char *target, GError **error)
{
    g_autoptr(GString) names = g_string_new(NULL);
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (disk->own)
            g_string_append_printf(names, "%s%s", names->len ? ", " : "", disk->target);
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "the VM has no disk %s; %s%s", target,
        names->len ? "choose one of " : "add one with 'hactl vm disk add'", names->str);
}

/* This host may have an outdated file of the same name as a local disk. */
static gboolean read_stopped_size(const CliVmHold *hold, const DkDisk *disk, guint64 *ret_bytes, GError **error)
{
    g_auto(DkNext) next = {0};
    g_auto(IoImage) image = {0};
    if (!dk_cib_read(hold->vm, &next, error))
        return FALSE;
    g_autofree char *against = disk->path ? dk_local_against(hold->vm, next.disk_host, hold->self, disk->path) : NULL;
    if (against) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, against);
        return FALSE;
    }
    g_autoptr(GError) why = NULL;
    if (!dk_image_read(dk_disk_image(disk), &image, &why)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s; run the command on a host that can read %s", why->message,
            dk_disk_path(disk));
        return FALSE;
    }
    *ret_bytes = image.size_bytes;
    return TRUE;
}

static gboolean read_size(const CliLiveVm *vm, const DkDisk *disk, gboolean running, guint64 *ret_bytes, GError **error)
{
    if (running)
        return cli_live_disk_size(vm, disk->target, 0, ret_bytes, error);
    if (read_stopped_size(vm->hold, disk, ret_bytes, error))
        return TRUE;
    titled(vm->hold->title, error);
    return FALSE;
}

/* @running: the VM has @disk open. Every step can be repeated, so the same absolute size finishes an interrupted run.
 */
static CliExit grow(
    const CliRun *run, const CliLiveVm *vm, const DkDisk *disk, gboolean running, CliGrowSize size, GError **error)
{
    const CliVmHold *hold = vm->hold;
    g_autoptr(WireResult) result = cli_client_view(hold->title, error);
    if (!result)
        return CLI_EXIT_FAILED;
    g_autoptr(HaPoolSpec) pool = cli_pool_of_path_in(result->view, dk_disk_path(disk));
    guint64 before = 0, bytes = 0;
    if (!cli_grow_check(disk, pool != NULL, running, error))
        return titled(hold->title, error);
    if (!read_size(vm, disk, running, &before, error))
        return CLI_EXIT_FAILED;
    if (!cli_grow_target(size, before, &bytes, error))
        return titled(hold->title, error);
    g_autofree char *absolute = g_strdup_printf("%" G_GUINT64_FORMAT "M", ((bytes - 1) >> 20) + 1);
    g_autofree char *topic = g_strjoin(" ", "grow", hold->vm, disk->target, NULL);
    const char *const resume[] = {"vm", "disk", "grow", "--", hold->vm, disk->target, absolute, NULL};
    if (!job_begin(&(JobSpec){hold->vm, .topic = topic, .resume = resume}, error))
        return CLI_EXIT_FAILED;
    job_step("growing disk %s", disk->target);
    if (!cli_vm_hold_check(hold, error) ||
        ((pool || disk->path) &&
            !cli_volume_grow(pool, dk_disk_path(disk), disk->format, bytes, running, hold->title, error)) ||
        (running && !cli_live_disk_size(vm, disk->target, bytes, &bytes, error)))
        return CLI_EXIT_FAILED;

    g_autofree char *from = cli_format_mib(before >> 20), *to = cli_format_mib(bytes >> 20);
    g_autofree char *event = g_strdup_printf("disk %s was grown from %s to %s", disk->target, from, to);
    if (bytes > before)
        cli_vm_hold_record(hold, event);
    g_autofree char *text =
        bytes > before
            ? g_strdup_printf("%s: %s; now enlarge its partition and file system in the guest", hold->vm, event)
            : g_strdup_printf("%s: disk %s already has %s", hold->vm, disk->target, to);
    cli_definition_print(run, hold->vm, text);
    return CLI_EXIT_DONE;
}

/* QEMU cannot combine bitmaps of two sizes, which an incremental backup and a merge both have to do. */
static gboolean check_bitmaps(const char *vm, const IoSnapshots *snapshots, const char *target, GError **error)
{
    const GPtrArray *list = snapshots->list;
    const IoSnapshotDisk *newest =
        list->len && !io_snapshots_are_rbd(snapshots) ? io_snapshot_disk(list->pdata[list->len - 1], target) : NULL;
    g_autoptr(GPtrArray) chain = newest ? dk_chain_read(newest->image, error) : NULL;
    if (!chain || ((const DkLink *)chain->pdata[0])->bitmaps->len == 0)
        return chain || !newest;
    g_autofree char *typed = ha_vm_name_typed(vm);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "a snapshot of %s holds backup checkpoints, so incremental backups of a larger disk would fail; first delete "
        "the snapshots that 'hactl snapshot list %s' shows",
        target, typed);
    return FALSE;
}

static CliExit cmd_vm_disk_grow(CliRun *run, GError **error)
{
    const char *target = run->options.args[1];
    g_autofree char *title = g_strdup_printf("vm disk grow %s", run->options.args[0]);
    CliGrowSize size = {0};
    if (!cli_grow_parse(run->options.args[2], &size, error))
        return titled(title, error);
    g_autoptr(CliLiveVm) vm = cli_live_open(run->options.args[0], title, error);
    if (!vm)
        return CLI_EXIT_FAILED;
    /* The next start may use an overlay that the running VM does not, and that would keep its size. */
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(vm->next);
    g_autofree char *unfinished = dk_snapshot_check_unfinished(run->options.args[0], snapshots, NULL);
    if (unfinished) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, unfinished);
        return titled(title, error);
    }
    if (!check_bitmaps(run->options.args[0], snapshots, target, error))
        return titled(title, error);
    g_autoptr(GPtrArray) defined = dk_domain_disks(vm->next), open = vm->live ? dk_domain_disks(vm->live) : NULL;
    const DkDisk *running = open ? dk_domain_find(open, target) : NULL;
    const DkDisk *disk = running ? running : dk_domain_find(defined, target);
    if (disk)
        return grow(run, vm, disk, running != NULL, size, error);
    set_no_such_disk(defined, target, error);
    return titled(title, error);
}

const CliVerb cmd_verb_vm_disk_grow = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm disk grow",
    .arguments = "VM DISK SIZE",
    .args_min = 3,
    .args_max = 3,
    .summary = "Enlarge a disk of a running or stopped VM",
    .about =
        "DISK is the disk's target, such as vda ('hactl vm devices VM' lists them). SIZE is the new size, or +SIZE for "
        "an increase. A disk is never made smaller. Afterwards, enlarge the partition and the file system in the "
        "guest.",
    .options = (const CliOption[]){CLI_WAIT, CLI_JSON, {0}},
    .examples = "hactl vm disk grow web1 vda 60G\n"
                "hactl vm disk grow web1 vdb +10G\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_disk_grow,
};
