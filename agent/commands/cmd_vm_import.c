/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Everything that can be checked is checked first, because the conversion may take hours. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/ops/v2v/cli_v2v_domain.h"
#include "agent/ops/v2v/cli_v2v_run.h"
#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_vm_add.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/io/libvirt/io_libvirt.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TMPDIR_DEFAULT "/var/tmp"
#define VCPUS_MAX 8192 /* as in io_definition_parse */

typedef struct {
    const CliRun *run;
    char *title;
    CliV2vSource *source;
    const char *name;
    char *drivers; /* nullable */
    HaPoolSpec *pool;
    GPtrArray *networks; /* CliVmNetwork*, one for each network card */
    char *dir;           /* nullable: temporary */
    GPtrArray *volumes;  /* CliVolume*: discarded unless the cluster may have the VM */
    CliVmAdded added;
} Import;

static void remove_dir(Import *import)
{
    if (!import->dir)
        return;
    cli_v2v_dir_remove(import->dir, import->title);
    job_file_gone(import->dir);
    g_clear_pointer(&import->dir, g_free);
}

static void import_clear(Import *import)
{
    remove_dir(import);
    for (guint i = 0; import->added.state == CLI_VM_ADD_NO && i < import->volumes->len; i++)
        cli_volume_discard(import->volumes->pdata[i], import->title);
    g_ptr_array_unref(import->volumes);
    g_ptr_array_unref(import->networks);
    g_clear_pointer(&import->pool, ha_pool_spec_free);
    g_clear_pointer(&import->source, cli_v2v_source_free);
    cli_vm_added_clear(&import->added);
    g_free(import->drivers);
    g_free(import->title);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Import, import_clear)

/* For the errors that do not begin with the command yet. */
static gboolean fail(const Import *import, GError **error)
{
    g_prefix_error(error, "%s: ", import->title);
    return FALSE;
}

/* ---- before the conversion ---- */

static gboolean read_source(Import *import, GError **error)
{
    const CliOptions *options = &import->run->options;
    if (geteuid() != 0 && !g_getenv(IO_LIBVIRT_URI_ENV)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION, "only root can write to a pool; run the command with sudo");
        return fail(import, error);
    }
    if (!cli_v2v_check_tools(error) || !(import->source = cli_v2v_source_read(options->args[0], error)))
        return fail(import, error);
    import->name = options->name ? options->name : g_strstrip(import->source->guest->name);
    if (!options->name && !ha_vm_name_check(import->name)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "\"%.64s\" is not a valid VM name; choose one with --name", import->name);
        return fail(import, error);
    }
    if (options->drivers && access(options->drivers, R_OK) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot read %s: %s; give --drivers the virtio-win ISO image",
            options->drivers, g_strerror(errno));
        return fail(import, error);
    }
    import->drivers = options->drivers ? g_canonicalize_filename(options->drivers, NULL) : NULL;
    return TRUE;
}

static gboolean check_cluster(const Import *import, GError **error)
{
    g_autoptr(GError) why = NULL;
    if (!cli_vm_add_precheck(import->name, import->run->options.group, import->title, &why)) {
        g_set_error(error, CLI_ERROR, (int)cli_error_exit(why), "%s%s", why->message,
            why->code == CLI_EXIT_REFUSED && !import->run->options.name ? " with --name" : "");
        return FALSE;
    }
    g_autoptr(CliCpu) cpu = cli_cpu_common(import->title, error); /* it is needed after the conversion */
    return cpu != NULL;
}

static gboolean find_networks(Import *import, GError **error)
{
    g_auto(GStrv) targets = cli_v2v_guest_map(import->source->guest, import->run->options.networks, error);
    if (!targets)
        return fail(import, error);
    for (char **target = targets; *target; target++) {
        CliVmNetwork *network = cli_vm_network_find(*target, import->title, error);
        if (!network)
            return FALSE;
        g_ptr_array_add(import->networks, network);
    }
    return TRUE;
}

static gboolean share_filesystem(const char *a, const char *b)
{
    struct stat of_a, of_b;
    return stat(a, &of_a) == 0 && stat(b, &of_b) == 0 && of_a.st_dev == of_b.st_dev;
}

/* virt-v2v writes complete images into the temporary directory, and they are copied into the pool from there. */
static gboolean find_room(Import *import, GError **error)
{
    const CliV2vSource *source = import->source;
    const char *parent = import->run->options.output ? import->run->options.output : TMPDIR_DEFAULT;
    import->pool = cli_pool_find(import->run->options.pool, import->title, error);
    if (!import->pool)
        return FALSE;
    guint64 temporary = source->data_bytes + source->unpacked_bytes;
    guint64 lasting = cli_volume_is_thin(import->pool) ? source->data_bytes : source->size_bytes;
    if (!cli_volume_room(import->pool, lasting + (share_filesystem(parent, import->pool->path) ? temporary : 0),
            import->title, error))
        return FALSE;
    import->dir = cli_v2v_dir_new(parent, temporary, error);
    if (!import->dir)
        return fail(import, error);
    return job_begin(&(JobSpec){import->name, .temporary = import->dir}, error);
}

static void print_plan(const Import *import)
{
    const CliV2vGuest *guest = import->source->guest;
    guint64 mem_mib = import->run->options.mem_mib ? import->run->options.mem_mib : guest->mem_mib;
    g_autoptr(GString) text = g_string_new(import->name);
    g_autofree char *memory = cli_format_mib(mem_mib);
    g_string_append_printf(text, ": %s of memory\n", mem_mib ? memory : "an unstated amount");
    for (guint i = 0; i < guest->disks->len; i++) {
        const CliV2vDisk *disk = guest->disks->pdata[i];
        g_autofree char *size = cli_format_mib(disk->size_bytes >> 20),
                        *data = cli_format_mib(MIN((disk->data_bytes >> 20) + 1, disk->size_bytes >> 20));
        g_string_append_printf(
            text, "  disk %s (%s, up to %s of data) -> pool %s\n", disk->file, size, data, import->pool->name);
    }
    for (guint i = 0; i < guest->nics->len; i++) {
        const CliV2vNic *nic = guest->nics->pdata[i];
        const CliVmNetwork *network = import->networks->pdata[i];
        g_string_append_printf(text, "  network %s (%s) -> %s %s\n", nic->network,
            nic->mac ? nic->mac : "new MAC address, because the source has none",
            network->bridge ? "bridge" : "libvirt network", network->name);
    }
    g_autofree char *clean = cli_format_lines(text->str);
    fputs(clean, stdout);
    fflush(stdout);
}

/* ---- after it ---- */

static gboolean copy_disk(Import *import, xmlNode *disk, GError **error)
{
    const xmlNode *target = io_xml_child(disk, "target");
    const char *dev = io_xml_attr(target, "dev");
    g_autofree char *base = g_path_get_basename(io_xml_attr(io_xml_child(disk, "source"), "file"));
    g_autofree char *path = g_build_filename(import->dir, base, NULL);
    if (cli_interrupt_pending()) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, CLI_V2V_INTERRUPTED);
        return fail(import, error);
    }
    if (!import->run->options.json) {
        printf("copying disk %s into pool %s\n", dev, import->pool->name);
        fflush(stdout);
    }
    CliVolume *volume = cli_volume_import(import->pool, import->name, dev, path, "qcow2", 0, import->title, error);
    if (!volume)
        return FALSE;
    g_ptr_array_add(import->volumes, volume);
    g_autofree char *xml = cli_volume_disk_xml(volume, dev, io_xml_attr(target, "bus"));
    cli_v2v_domain_put_disk(disk, xml);
    return TRUE;
}

static GBytes *make_definition(Import *import, GBytes *converted, GError **error)
{
    const CliOptions *options = &import->run->options;
    g_autofree char *uuid = g_uuid_string_random();
    g_autoptr(xmlDoc) doc =
        cli_v2v_domain_new(converted, import->source->guest, import->name, uuid, options->vcpus > 0, error);
    if (!doc) {
        fail(import, error);
        return NULL;
    }
    xmlNode *interface = io_xml_path(io_xml_root(doc), "devices", "interface", NULL);
    for (guint i = 0; i < import->networks->len; i++, interface = io_xml_next(interface, "interface"))
        cli_vm_network_connect(import->networks->pdata[i], interface);
    g_autoptr(GPtrArray) disks = cli_v2v_domain_disks(doc);
    for (guint i = 0; i < disks->len; i++)
        if (!copy_disk(import, disks->pdata[i], error))
            return NULL;
    g_autoptr(GBytes) text = cli_v2v_domain_text(doc);
    g_autoptr(GBytes) sized = cli_domain_resize(text, options->mem_mib, options->vcpus, error);
    if (!sized)
        fail(import, error);
    return sized ? cli_vm_defaults_apply(sized, import->title, error) : NULL;
}

static void warn_kept(const Import *import)
{
    g_autoptr(GString) text =
        g_string_new("it is not known whether the VM was added, so its disks were kept; if 'hactl "
                     "vm list' does not show the VM within a minute, delete");
    for (guint i = 0; i < import->volumes->len; i++)
        g_string_append_printf(text, " %s", ((const CliVolume *)import->volumes->pdata[i])->path);
    cli_error_warn(import->title, text->str);
}

static gboolean add(Import *import, GBytes *converted, GError **error)
{
    CliOptions options = import->run->options;
    options.stopped = !options.start; /* the original may still be running */
    g_autoptr(GBytes) xml = make_definition(import, converted, error);
    for (guint i = 0; xml && i < import->volumes->len; i++) {
        g_autoptr(GBytes) before = xml;
        xml = cli_volume_record_add(before, ((const CliVolume *)import->volumes->pdata[i])->path);
    }
    remove_dir(import);
    if (xml && cli_vm_add(&options, xml, import->title, &import->added, error))
        return TRUE;
    if (import->added.state == CLI_VM_ADD_UNKNOWN)
        warn_kept(import);
    return FALSE;
}

static CliExit cmd_vm_import(CliRun *run, GError **error)
{
    g_auto(Import) import = {.run = run,
        .title = g_strdup_printf("vm import %s", run->options.args[0]),
        .networks = g_ptr_array_new_with_free_func((GDestroyNotify)cli_vm_network_free),
        .volumes = g_ptr_array_new_with_free_func((GDestroyNotify)cli_volume_free)};
    if (!read_source(&import, error) || !check_cluster(&import, error) || !find_networks(&import, error) ||
        !find_room(&import, error))
        return CLI_EXIT_FAILED;
    if (!run->options.json)
        print_plan(&import);
    CliV2vRun v2v = {.source = import.source,
        .dir = import.dir,
        .drivers = import.drivers,
        .title = import.title,
        .quiet = run->options.json};
    /* In a VMX file virt-v2v silently skips the disks whose type it does not know. An OVA is not read twice. */
    gboolean verify = run->options.dry_run || g_str_equal(import.source->mode, "vmx");
    g_autoptr(GBytes) converted = NULL;
    job_step("converting the VM with virt-v2v");
    if ((verify && !cli_v2v_verify(&v2v, error)) ||
        (!run->options.dry_run && !(converted = cli_v2v_convert(&v2v, error)))) {
        fail(&import, error);
        return CLI_EXIT_FAILED;
    }
    if (converted && !add(&import, converted, error))
        return CLI_EXIT_FAILED;
    cli_definition_print(run, import.name, converted ? import.added.text : "the checks passed; nothing was imported");
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_import = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm import",
    .arguments = "FILE",
    .args_min = 1,
    .args_max = 1,
    .summary = "Convert a VMware or Hyper-V VM with virt-v2v, and add it",
    .about =
        "FILE is an .ova archive, an .ovf or .vmx file with its disks next to it, or a disk image such as a .vhdx "
        "or .vmdk file. It is not changed. The converted disks are put into a pool. The VM keeps its MAC addresses "
        "and stays stopped, because the original may still be running.\n"
        "The name, the networks, the free space and the file's integrity are checked before the conversion. A "
        "failure or Ctrl-C leaves no volume or temporary file behind. See " HACTL_DOC_DIR "/import.md.",
    .options =
        (const CliOption[]){
            {"name", CLI_VALUE_DOMAIN, CLI_AT(name), "NAME", "Name the VM (default: its original name)"},
            {"pool", CLI_VALUE_NAME, CLI_AT(pool), "POOL", "Put the disks into this pool (default: the only pool)"},
            {"network", CLI_VALUE_TEXTS, CLI_AT(networks), "[OLD=]NEW",
                "Connect the cards of the network OLD to the bridge or libvirt network NEW. Repeat it for each "
                "network; "
                "OLD is optional if there is only one"},
            {"group", CLI_VALUE_NAME, CLI_AT(group), "GROUP", "Put the VM into this group (default: default)"},
            {"memory", CLI_VALUE_SIZE, CLI_AT(mem_mib), "SIZE", "Memory (default: as before, or 2G for a disk image)"},
            {"vcpu", CLI_VALUE_COUNT, CLI_AT(vcpus), "N", "Number of vCPUs (default: as before, or 1 for a disk image)",
                .max = VCPUS_MAX},
            {"drivers", CLI_VALUE_PATH, CLI_AT(drivers), "ISO",
                "Install virtio drivers from this ISO image into Windows"},
            {"tmpdir", CLI_VALUE_PATH, CLI_AT(output), "DIR",
                "Keep the converted disks here until they are in the pool (default: " TMPDIR_DEFAULT ")"},
            {"start", CLI_VALUE_FLAG, CLI_AT(start), NULL, "Start the VM. Shut down the original first"},
            CLI_DRY_RUN("Only run the checks, including the checksums, and show what would be imported"),
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm import erp.ova --network br0 --dry-run\n"
                "hactl vm import erp.ova --pool nas --network 'VM Network=br0' --network DMZ=br1\n"
                "hactl vm import dc1.vhdx --memory 8G --vcpu 4 --network br0 --drivers virtio-win.iso\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_vm_import,
};
