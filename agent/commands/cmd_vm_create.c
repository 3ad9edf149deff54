/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm create: check everything that can be checked, then make the volumes, then add the VM. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/create/cli_new_domain.h"
#include "agent/ops/create/cli_seed.h"
#include "agent/ops/create/cli_source.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/call/cli_verdict.h"
#include "agent/ops/vm/cli_vm_add.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/io/libvirt/io_machine.h"

#include <stdio.h>

#define VCPUS_MAX 255U /* more need an IOMMU in the guest */
#define MIB_BITS 20U

typedef struct {
    gboolean cd, boots;
    const char *label; /* for the volume's name; NULL: the target */
    const char *bus, *target;
    guint64 size_bytes;
    CliSource *source; /* nullable: its content */
    gboolean in_place; /* the source lies in a named pool already, and is not copied */
    CliVolume *volume; /* nullable: made by this command */
} Drive;

typedef struct {
    const CliOptions *options;
    const char *name;
    char *title;
    HaPoolSpec *pool;
    GPtrArray *drives;   /* Drive*, the boot disk first */
    GPtrArray *networks; /* CliVmNetwork* */
    CliSeed *seed;       /* nullable */
    CliCpu *cpu;
    CliNewDomain *domain;
} Creation;

static void drive_free(Drive *drive)
{
    g_clear_pointer(&drive->source, cli_source_free);
    cli_volume_free(drive->volume);
    g_free(drive);
}

static void creation_clear(Creation *creation)
{
    g_free(creation->title);
    g_clear_pointer(&creation->pool, ha_pool_spec_free);
    g_ptr_array_unref(creation->drives);
    g_ptr_array_unref(creation->networks);
    g_clear_pointer(&creation->seed, cli_seed_free);
    g_clear_pointer(&creation->cpu, cli_cpu_free);
    g_clear_pointer(&creation->domain, cli_new_domain_free);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Creation, creation_clear)

static gboolean titled(const Creation *creation, gboolean ok, GError **error)
{
    if (!ok)
        g_prefix_error(error, "%s: ", creation->title);
    return ok;
}

/* ---- the command line and its files ---- */

static const char *usage_fault(const CliOptions *options)
{
    if (options->image && options->iso)
        return "--image and --iso cannot be combined; use --image for an installed system, or --iso to install one";
    if (!options->image && !options->disks)
        return "the VM would have no disk; give --image FILE, or --disk SIZE";
    if (options->iso && !options->os)
        return "--iso needs --os to choose hardware that the installer supports; run 'virt-install --osinfo list' to "
               "see "
               "the names, or use --os " CLI_NEW_DOMAIN_OS " for any current Linux";
    if (options->drivers && !options->iso)
        return "--drivers is for an installer; give --iso too, or omit --drivers";
    if (options->firmware && !g_str_equal(options->firmware, "bios") && !g_str_equal(options->firmware, "uefi"))
        return "invalid value for --firmware; use bios or uefi";
    if (options->user && options->cloud_init)
        return "--user cannot be combined with --cloud-init; define the user in the user data";
    if (options->user && !options->ssh_keys)
        return "the user given with --user could not log in; give --ssh-key FILE too";
    if (options->networks && options->networks[1] && g_strv_contains((const char *const *)options->networks, "none"))
        return "--network none cannot be combined with another network; omit one of them";
    return NULL;
}

static Drive *add_drive(Creation *creation, const char *cd_label)
{
    Drive *drive = g_new0(Drive, 1);
    drive->cd = cd_label != NULL;
    drive->label = cd_label;
    drive->boots = creation->drives->len == 0;
    g_ptr_array_add(creation->drives, drive);
    return drive;
}

static gboolean read_disks(Creation *creation, GError **error)
{
    const CliOptions *options = creation->options;
    for (char **size = options->disks; size && *size; size++) {
        guint64 mib = 0;
        g_autoptr(GError) why = NULL;
        if (!cli_parse_mib(*size, &mib, &why)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--disk: %s", why->message);
            return FALSE;
        }
        add_drive(creation, NULL)->size_bytes = mib << MIB_BITS;
    }
    if (!options->image)
        return TRUE;
    Drive *first = options->disks ? creation->drives->pdata[0] : add_drive(creation, NULL);
    first->source = cli_source_image(options->image, error);
    if (!first->source)
        return FALSE;
    if (options->disks && first->size_bytes < first->source->size_bytes) {
        guint64 mib = ((first->source->size_bytes - 1) >> MIB_BITS) + 1;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "--disk %s is smaller than the disk in %s; use at least --disk %" G_GUINT64_FORMAT "M", options->disks[0],
            options->image, mib);
        return FALSE;
    }
    first->size_bytes = MAX(first->size_bytes, first->source->size_bytes);
    return TRUE;
}

static gboolean read_iso(Creation *creation, const char *path, const char *label, gboolean boots, GError **error)
{
    if (!path)
        return TRUE;
    Drive *drive = add_drive(creation, label);
    drive->boots = boots;
    drive->source = cli_source_iso(path, error);
    drive->size_bytes = drive->source ? drive->source->size_bytes : 0;
    return drive->source != NULL;
}

static gboolean read_input(Creation *creation, GError **error)
{
    const CliOptions *options = creation->options;
    const char *fault = usage_fault(options);
    if (fault) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE, fault);
        return FALSE;
    }
    if (options->cloud_init || options->ssh_keys || options->file) {
        creation->seed = cli_seed_read(options, error);
        if (!creation->seed)
            return FALSE;
    }
    return read_disks(creation, error) && read_iso(creation, options->iso, "installer", TRUE, error) &&
           read_iso(creation, options->drivers, "drivers", FALSE, error);
}

/* ---- what the cluster has ---- */

static gboolean find_pool(Creation *creation, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(creation->title, error);
    creation->pool = result ? cli_pool_find_in(result->view, creation->options->pool, creation->title, error) : NULL;
    for (guint i = 0; creation->pool && i < creation->drives->len; i++) {
        Drive *drive = creation->drives->pdata[i];
        g_autoptr(HaPoolSpec) holder = drive->cd ? cli_pool_of_path_in(result->view, drive->source->path) : NULL;
        drive->in_place = holder != NULL;
    }
    return creation->pool != NULL;
}

static gboolean find_networks(Creation *creation, GError **error)
{
    char **wishes = creation->options->networks;
    if (wishes && g_str_equal(wishes[0], "none"))
        return TRUE;
    for (guint i = 0; i < (wishes ? g_strv_length(wishes) : 1); i++) {
        CliVmNetwork *network = cli_vm_network_find(wishes ? wishes[i] : NULL, creation->title, error);
        if (!network)
            return FALSE;
        g_ptr_array_add(creation->networks, network);
    }
    return TRUE;
}

static gboolean check_room(const Creation *creation, GError **error)
{
    gboolean thin = cli_volume_is_thin(creation->pool);
    guint64 bytes = 0;
    for (guint i = 0; i < creation->drives->len; i++) {
        const Drive *drive = creation->drives->pdata[i];
        guint64 held_bytes = drive->source ? drive->source->held_bytes : 0;
        if (!drive->in_place)
            bytes += thin ? held_bytes : drive->size_bytes;
    }
    return cli_volume_room(creation->pool, bytes, creation->title, error);
}

/* ---- the definition ---- */

static gboolean ask_virt_install(Creation *creation, GError **error)
{
    const CliOptions *options = creation->options;
    const CliNewDomainWish wish = {.name = creation->name,
        .uri = cli_vm_libvirt_uri(),
        .os = options->os,
        .firmware = options->firmware,
        .mem_mib = options->mem_mib,
        .vcpus = options->vcpus,
        .virtio = options->drivers != NULL};
    creation->cpu = cli_cpu_common(creation->title, error);
    if (!creation->cpu)
        return FALSE;
    creation->domain = cli_new_domain_ask(&wish, creation->cpu->virt, creation->title, error);
    return titled(creation, creation->domain != NULL, error);
}

static gboolean add_seed(Creation *creation, GError **error)
{
    if (!creation->seed)
        return TRUE;
    Drive *drive = add_drive(creation, "seed");
    drive->bus = creation->domain->seed_bus;
    if (cli_seed_build(creation->seed, creation->name, creation->domain->uuid, error))
        drive->source = cli_source_iso(creation->seed->image, error);
    drive->size_bytes = drive->source ? drive->source->size_bytes : 0;
    return drive->source != NULL;
}

static gboolean assign_targets(Creation *creation, GError **error)
{
    for (guint i = 0; i < creation->drives->len; i++) {
        Drive *drive = creation->drives->pdata[i];
        if (!drive->bus)
            drive->bus = drive->cd ? creation->domain->cd_bus : creation->domain->disk_bus;
        drive->target = cli_new_domain_target(creation->domain, drive->bus, error);
        if (!drive->target)
            return FALSE;
        drive->label = drive->label ? drive->label : drive->target;
    }
    return TRUE;
}

/* Returns: (transfer full) what stands in for a volume that this command has not made. */
static CliVolume *volume_for(const Creation *creation, const Drive *drive)
{
    if (!drive->in_place)
        return cli_volume_plan(creation->pool, creation->name, drive->label, drive->cd);
    CliVolume *volume = g_new0(CliVolume, 1);
    volume->format = "raw";
    volume->path = g_canonicalize_filename(drive->source->path, NULL);
    return volume;
}

static void add_devices(const Creation *creation)
{
    const CliOptions *options = creation->options;
    for (guint i = 0; i < creation->drives->len; i++) {
        const Drive *drive = creation->drives->pdata[i];
        g_autoptr(CliVolume) planned = drive->volume ? NULL : volume_for(creation, drive);
        const CliVolume *volume = drive->volume ? drive->volume : planned;
        g_autofree char *xml = drive->cd ? cli_volume_cdrom_xml(volume, drive->target, drive->bus)
                                         : cli_volume_disk_xml(volume, drive->target, drive->bus);
        cli_new_domain_add_disk(creation->domain, xml, drive->boots);
    }
    for (guint i = 0; i < creation->networks->len; i++) {
        gboolean boots = i == 0 && !options->image && !options->iso;
        cli_vm_network_connect(creation->networks->pdata[i], cli_new_domain_add_nic(creation->domain, boots));
    }
}

/* As hactld would, so that --dry-run shows the MAC addresses and the machine type. */
static GBytes *fill(GBytes *xml, GError **error)
{
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_autoptr(GError) why = NULL;
    g_autofree char *machine = io_machine_name(cli_vm_libvirt_uri(), text, &why);
    if (!why)
        return io_definition_fill(xml, machine, error);
    g_propagate_error(error, g_steal_pointer(&why));
    return NULL;
}

static GBytes *make_definition(const Creation *creation, GError **error)
{
    add_devices(creation);
    g_autoptr(GBytes) xml = cli_new_domain_text(creation->domain);
    for (guint i = 0; i < creation->drives->len; i++) {
        const Drive *drive = creation->drives->pdata[i];
        g_autoptr(GBytes) before = g_steal_pointer(&xml);
        xml = drive->volume ? cli_volume_record_add(before, drive->volume->path) : g_bytes_ref(before);
    }
    g_autoptr(GBytes) with_cpu = cli_domain_set_cpu(xml, creation->cpu->xml, creation->cpu->virt, error);
    g_autoptr(GBytes) filled = with_cpu ? fill(with_cpu, error) : NULL;
    GBytes *complete = filled ? cli_vm_defaults_complete(filled, error) : NULL;
    titled(creation, complete != NULL, error);
    return complete;
}

static CliExit print_definition(const CliRun *run, const Creation *creation, GError **error)
{
    g_autoptr(GBytes) xml = make_definition(creation, error);
    if (!xml)
        return CLI_EXIT_FAILED;
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    g_autoptr(IoDefinitionVerdict) verdict = cli_verdict_of(xml, FALSE);
    cli_verdict_warn(creation->title, verdict);
    if (run->options.json)
        cli_definition_print(run, creation->name, text);
    else
        fputs(text, stdout);
    return CLI_EXIT_DONE;
}

/* ---- volumes ---- */

static CliVolume *make_volume(const Creation *creation, const Drive *drive, GError **error)
{
    const CliSource *source = drive->source;
    if (!source)
        return cli_volume_create(
            creation->pool, creation->name, drive->label, drive->size_bytes, creation->title, error);
    g_autoptr(CliBusy) busy = cli_busy_new(creation->title, 0);
    g_autofree char *what = g_strdup_printf("%s to be copied to pool %s", source->path, creation->pool->name);
    cli_busy_with(busy, what);
    if (drive->cd)
        return cli_volume_copy_raw(creation->pool, creation->name, drive->label, source->path, creation->title, error);
    return cli_volume_import(creation->pool, creation->name, drive->label, source->path, source->format,
        drive->size_bytes, creation->title, error);
}

static gboolean make_volumes(const Creation *creation, gboolean copies, GError **error)
{
    for (guint i = 0; i < creation->drives->len; i++) {
        Drive *drive = creation->drives->pdata[i];
        g_autoptr(GError) why = NULL;
        if (drive->in_place || copies != (drive->source != NULL))
            continue;
        drive->volume = cli_interrupt_pending() ? NULL : make_volume(creation, drive, &why);
        if (cli_interrupt_pending()) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "%s: interrupted, and the VM was not created; run the command again to create it", creation->title);
            return FALSE;
        }
        if (!drive->volume) {
            g_propagate_error(error, g_steal_pointer(&why));
            return FALSE;
        }
    }
    return TRUE;
}

static void clean_up(const Creation *creation, CliVmAddState state)
{
    for (guint i = 0; i < creation->drives->len; i++) {
        const CliVolume *volume = ((const Drive *)creation->drives->pdata[i])->volume;
        if (volume && state == CLI_VM_ADD_NO) {
            cli_volume_discard(volume, creation->title);
        } else if (volume && state == CLI_VM_ADD_UNKNOWN) {
            g_autofree char *text = g_strdup_printf("%s was kept, because the VM may have been added; delete it if "
                                                    "'hactl vm list' still does not show the VM in a few minutes",
                volume->path);
            cli_error_warn(creation->title, text);
        }
    }
}

/* Empty disks come first: one that is too large for the pool is then refused before anything is copied. */
static CliExit create(const CliRun *run, const Creation *creation, GError **error)
{
    g_auto(CliVmAdded) added = {.state = CLI_VM_ADD_NO};
    gboolean made = make_volumes(creation, FALSE, error) && make_volumes(creation, TRUE, error);
    g_autoptr(GBytes) xml = made ? make_definition(creation, error) : NULL;
    if (!xml || !cli_vm_add(creation->options, xml, creation->title, &added, error)) {
        clean_up(creation, added.state);
        return CLI_EXIT_FAILED;
    }
    cli_definition_print(run, creation->name, added.text);
    return CLI_EXIT_DONE;
}

static CliExit cmd_vm_create(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    g_auto(Creation) creation = {.options = options,
        .name = options->args[0],
        .title = g_strdup_printf("vm create %s", options->args[0]),
        .drives = g_ptr_array_new_with_free_func((GDestroyNotify)drive_free),
        .networks = g_ptr_array_new_with_free_func((GDestroyNotify)cli_vm_network_free)};
    if (!titled(&creation, read_input(&creation, error), error) ||
        !cli_vm_add_precheck(creation.name, options->group, creation.title, error) || !find_pool(&creation, error) ||
        !check_room(&creation, error) || !find_networks(&creation, error) || !ask_virt_install(&creation, error))
        return CLI_EXIT_FAILED;
    if (!job_begin(&(JobSpec){creation.name, .flags = JOB_OWN_WAIT}, error) ||
        !titled(&creation, add_seed(&creation, error) && assign_targets(&creation, error), error))
        return CLI_EXIT_FAILED;
    cli_cpu_warn(creation.cpu, creation.title);
    return options->dry_run ? print_definition(run, &creation, error) : create(run, &creation, error);
}

const CliVerb cmd_verb_vm_create = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm create",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .summary = "Create a VM from a cloud image or an ISO, and start it",
    .about = "Creates the disks in a pool, writes a definition that can migrate live, and adds the VM to the cluster. "
             "With neither --image nor --iso, the VM has empty disks and boots from the network.\n"
             "This host needs the package virtinst, and for cloud-init also cloud-image-utils.",
    .options =
        (const CliOption[]){
            {"image", CLI_VALUE_PATH, CLI_AT(image), "FILE", "Copy this qcow2 or raw image to the first disk"},
            {"ssh-key", CLI_VALUE_TEXTS, CLI_AT(ssh_keys), "FILE",
                "Let the public keys in FILE log in, using cloud-init; can be repeated"},
            {"user", CLI_VALUE_TEXT, CLI_AT(user), "NAME", "With --ssh-key: the user's name (default: the image's)"},
            {"cloud-init", CLI_VALUE_PATH, CLI_AT(cloud_init), "FILE", "Give cloud-init this user data"},
            {"network-config", CLI_VALUE_PATH, CLI_AT(file), "FILE",
                "Give cloud-init this network configuration (default: DHCP)"},
            {"iso", CLI_VALUE_PATH, CLI_AT(iso), "FILE", "Boot this installer while the first disk is not bootable"},
            {"drivers", CLI_VALUE_PATH, CLI_AT(drivers), "ISO",
                "With --iso: attach this CD of virtio drivers, and use virtio disks and network cards"},
            {"os", CLI_VALUE_TEXT, CLI_AT(os), "NAME",
                "The guest's operating system, as virt-install names it (default: " CLI_NEW_DOMAIN_OS
                "; required with --iso)"},
            {"firmware", CLI_VALUE_TEXT, CLI_AT(firmware), "bios|uefi",
                "The firmware (default: bios, unless the operating system needs UEFI)"},
            {"pool", CLI_VALUE_TEXT, CLI_AT(pool), "POOL", "Create the disks in this pool (default: the only pool)"},
            {"disk", CLI_VALUE_TEXTS, CLI_AT(disks), "SIZE",
                "Add a disk of this size; can be repeated. With --image, the first one holds the image"},
            {"memory", CLI_VALUE_SIZE, CLI_AT(mem_mib), "SIZE", "The memory (default: 2G, for Windows 4G)"},
            {"vcpu", CLI_VALUE_COUNT, CLI_AT(vcpus), "N", "The number of vCPUs (default: 2)", VCPUS_MAX},
            {"network", CLI_VALUE_TEXTS, CLI_AT(networks), "NAME|none",
                "Connect the VM to this bridge or libvirt network; can be repeated (default: the only bridge that all "
                "hosts have)"},
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP", "Put the VM into this group (default: default)"},
            {"stopped", CLI_VALUE_FLAG, CLI_AT(stopped), NULL, "Create the VM without starting it"},
            CLI_DRY_RUN("Print the definition, and create nothing"),
            CLI_STRICT,
            CLI_WAIT,
            CLI_TIMEOUT(
                "Stop waiting for the VM to start after this time (default: 5m, or longer if a group raises start_s)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm create web1 --image debian.qcow2 --ssh-key ~/.ssh/id_ed25519.pub --disk 20G\n"
                "hactl vm create db1 --image debian.qcow2 --cloud-init db.yaml --disk 20G --disk 200G --memory 8G\n"
                "hactl vm create win1 --iso win.iso --os win2k22 --drivers virtio-win.iso --pool san --disk 80G\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_create,
};
