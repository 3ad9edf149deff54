/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_judge.h"

#include "agent/core/util/ha_block_words.h"
#include "agent/definition/io_definition_blocker.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_definition_items.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/mount/io_device.h"

#include <string.h>

#define QEMU_CONF "/etc/libvirt/qemu.conf"

typedef struct {
    const xmlNode *root;
    const HaNeeds *needs;
    const IoDefinitionHost *host;
    gboolean allow_local;
    IoDefinitionVerdict *verdict;
} Judge;

/* ---- findings ---- */

#define FIND(judge, id, severity, ...)                                                                                 \
    ha_finding_add((judge)->verdict->findings, id, severity, (judge)->verdict->name, __VA_ARGS__)

void io_definition_verdict_free(IoDefinitionVerdict *verdict)
{
    g_free(verdict->name);
    g_ptr_array_unref(verdict->disks);
    g_ptr_array_unref(verdict->networks);
    g_ptr_array_unref(verdict->devices);
    g_ptr_array_unref(verdict->findings);
    g_free(verdict);
}

gboolean io_definition_blocks_live(const HaFinding *finding)
{
    static const char *const ids[] = {
        "definition", "template", "local-disk", "filesystem", "unmigratable", "host-device", NULL};

    return g_strv_contains(ids, finding->id);
}

static void judge_template(Judge *judge)
{
    g_autofree char *template = ha_needs_template(judge->needs);

    if (template)
        FIND(judge, "template", HA_FINDING_ERROR, ha_remedy("expand the template, and use the result"),
            "the definition contains the unexpanded template placeholder %s", template);
}

/* ---- disks ---- */

static void judge_local_disk(Judge *judge)
{
    if (judge->needs->local_disk)
        FIND(judge, "local-disk", judge->allow_local ? HA_FINDING_WARNING : HA_FINDING_ERROR,
            judge->allow_local ? ha_remedy("put the image on shared storage")
                               : ha_remedy("put the image on shared storage, or accept it with --allow-local-disk"),
            "only one host can access the disk %s: the VM can migrate only with a storage migration, and cannot be "
            "recovered on another host",
            judge->needs->local_disk);
}

const char *io_definition_untrusted(const HaNeeds *needs, const IoDefinitionHost *host)
{
    for (guint i = 0; host->is_trusted && i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        const char *dir = g_str_has_prefix(key, "file:") ? key + strlen("file:") : NULL;

        if (dir && host->is_shared(dir) && !host->is_trusted(dir))
            return dir;
    }
    return NULL;
}

static void judge_trust(Judge *judge)
{
    const char *dir = io_definition_untrusted(judge->needs, judge->host);

    if (dir)
        FIND(judge, "filesystem", HA_FINDING_WARNING,
            ha_remedy("add the directory to shared_filesystems in " QEMU_CONF
                      " if your libvirt has that setting, or use NFS, CephFS, GFS2 or a network disk"),
            "libvirt does not recognize the filesystem of %s as shared and refuses to migrate the VM live, but the VM "
            "can still be recovered on another host",
            dir);
}

static void judge_media(Judge *judge, const xmlNode *disk)
{
    g_autofree char *device = io_xml_copy_attr(disk, "device");
    g_autofree char *file = io_xml_copy_attr(io_xml_child(disk, "source"), "file");
    g_autofree char *target = io_xml_copy_attr(io_xml_child(disk, "target"), "dev");
    g_autofree char *key = file ? g_strconcat(HA_NEEDS_FILE, file, NULL) : NULL;

    if (key == NULL || !g_ptr_array_find_with_equal_func(judge->needs->storage, key, g_str_equal, NULL))
        return;
    HaRemedy remedy = g_strcmp0(device, "cdrom") == 0
                          ? ha_remedy("copy the file to every host, or, if it is no longer needed, run `virsh "
                                      "change-media {} %s --eject --live` and remove it with `hactl vm edit {}`",
                                target ? target : "sda")
                          : ha_remedy("copy the file to every host");
    FIND(judge, "media", HA_FINDING_NOTE, remedy,
        "%s uses %s: the VM can migrate to and start on only those hosts that have this file",
        g_strcmp0(device, "cdrom") == 0 ? "the CD drive" : "a read-only disk", file);
}

static void judge_name(Judge *judge, const xmlNode *disk)
{
    g_autofree char *path = io_xml_copy_attr(io_xml_child(disk, "source"), "dev");

    if (path == NULL || !io_device_is_fleeting(path))
        return;
    g_autofree char *lasting = judge->host->lasting ? judge->host->lasting(path) : NULL;
    if (lasting == NULL && g_str_has_prefix(path, "/dev/mapper/")) /* hosts may well call a map alike, by one list */
        return;
    HaRemedy remedy = lasting ? ha_remedy("use %s instead", lasting)
                              : ha_remedy("use the disk's name in /dev/disk/by-id if it has one, or the backing file "
                                          "in the case of a loop device");
    FIND(judge, "device-name", HA_FINDING_WARNING, remedy,
        "%s may be a different disk on another host or after a reboot, and the VM will then not be started there",
        path);
}

static void judge_secret(Judge *judge, const xmlNode *disk)
{
    const xmlNode *source = io_xml_child(disk, "source");
    const xmlNode *holders[] = {disk, source, io_xml_child(disk, "encryption"), io_xml_child(source, "encryption"),
        io_xml_child(disk, "auth"), io_xml_child(source, "auth")};

    for (gsize i = 0; i < G_N_ELEMENTS(holders); i++) {
        if (io_xml_child(holders[i], "secret")) {
            FIND(judge, "secret", HA_FINDING_NOTE,
                ha_remedy("define the secret with the same UUID on every host, using `virsh secret-define` and `virsh "
                          "secret-set-value`"),
                "a disk needs a secret, which libvirt stores separately on each host");
            return;
        }
    }
}

/* ---- what is kept beside the disks ---- */

#define CARRIED "hactl keeps the newest copy on every host, and starts the VM with it"

static void judge_nvram(Judge *judge)
{
    g_autofree char *path = io_definition_nvram_path(judge->root);

    if (judge->needs->nvram)
        FIND(judge, "nvram", HA_FINDING_NOTE, HA_NO_REMEDY,
            "the UEFI variables are stored locally on the VM's host (%s): " CARRIED, path);
}

static void judge_tpm(Judge *judge, const xmlNode *tpm)
{
    const xmlNode *backend = io_xml_child(tpm, "backend");
    g_autofree char *type = io_xml_copy_attr(backend, "type");
    g_autofree char *kept = io_xml_copy_attr(backend, "persistent_state");
    g_autofree char *path = io_xml_copy_attr(io_xml_child(backend, "source"), "path");

    if (judge->needs->tpm)
        FIND(judge, "tpm-state", HA_FINDING_NOTE, HA_NO_REMEDY,
            "the TPM state is stored locally on the VM's host (%s): " CARRIED, judge->needs->tpm);
    else if (g_strcmp0(type, "emulator") == 0 && g_strcmp0(kept, "no") == 0)
        FIND(judge, "tpm-state", HA_FINDING_WARNING, ha_remedy("set persistent_state='yes'"),
            "the TPM has persistent_state='no': its state is lost at every stop, and BitLocker or LUKS will ask for "
            "the recovery key");
    else if (path && !judge->host->is_shared(path))
        FIND(judge, "tpm-state", HA_FINDING_WARNING,
            ha_remedy(
                "remove <source> so that hactl replicates the state to every host, or put the state on shared storage"),
            "the TPM state is stored on only one host (%s): it is lost if that host fails, and BitLocker or LUKS will "
            "ask for the recovery key",
            path);
}

/* ---- what hactl writes into the definition ---- */

static void judge_mac(Judge *judge, const xmlNode *interface)
{
    g_autofree char *mac = io_xml_copy_attr(io_xml_child(interface, "mac"), "address");

    if (mac == NULL)
        FIND(judge, "mac", HA_FINDING_NOTE, HA_NO_REMEDY,
            "a network interface has no <mac>: hactl assigns a permanent address, derived from the VM's UUID");
}

static void judge_genid(Judge *judge)
{
    const xmlNode *genid = io_xml_child(judge->root, "genid");
    g_autofree char *id = io_xml_copy_content(genid);

    if (genid && *id == '\0')
        FIND(judge, "genid", HA_FINDING_NOTE, HA_NO_REMEDY,
            "<genid> is empty: hactl assigns a permanent ID, derived from the VM's UUID");
}

static void judge_machine(Judge *judge)
{
    g_autofree char *machine = io_xml_copy_attr(io_xml_path(judge->root, "os", "type", NULL), "machine");

    if (io_definition_is_alias(machine))
        FIND(judge, "machine", HA_FINDING_NOTE, ha_remedy("add the VM on the host with the oldest QEMU"),
            "the machine type %s is an alias whose meaning changes with each QEMU release: hactl replaces it with the "
            "versioned name that it has on the host where the VM is added",
            machine ? machine : "(default)");
}

/* ---- the rest ---- */

static void judge_device(Judge *judge)
{
    g_autofree char *blocker = io_definition_blocker(judge->root);
    g_autofree char *what = NULL;
    const char *remedy = ha_remedy_split(blocker, HA_SPLIT_FIRST, &what);

    if (*remedy)
        FIND(judge, "unmigratable", HA_FINDING_WARNING, ha_remedy_received(remedy), "%s", what);
    if (judge->needs->host_device && !g_str_has_prefix(judge->needs->host_device, HA_BLOCK_UNMIGRATABLE))
        FIND(judge, "host-device", HA_FINDING_WARNING,
            ha_remedy("detach the device, give a network card a <teaming> partner, or set evacuation=live-or-restart "
                      "in the VM's group so that a drain restarts the VM"),
            "the VM uses %s, which is tied to its host: the VM cannot migrate live", judge->needs->host_device);
}

static void judge_poweroff(Judge *judge)
{
    g_autofree char *action = io_xml_copy_content(io_xml_child(judge->root, "on_poweroff"));

    if (g_strcmp0(action, "restart") == 0)
        FIND(judge, "on-poweroff", HA_FINDING_WARNING, ha_remedy("set <on_poweroff>destroy</on_poweroff>"),
            "<on_poweroff> is restart: the VM starts again after every shutdown request, until it is forcibly powered "
            "off");
}

static void judge_reboot(Judge *judge)
{
    g_autofree char *action = io_xml_copy_content(io_xml_child(judge->root, "on_reboot"));

    if (action && strcmp(action, "restart") != 0)
        FIND(judge, "on-reboot", HA_FINDING_WARNING, ha_remedy("set <on_reboot>restart</on_reboot>"),
            "<on_reboot> is %s, as virt-install sets it for an installation: outside the cluster the VM stops when its "
            "guest reboots, but the cluster overrides the setting with restart",
            action);
}

/* The very host where the definition is judged may be one that can't run it. */
static void judge_host(Judge *judge)
{
    for (guint i = 0; judge->host->lack && i < judge->needs->storage->len; i++) {
        const char *key = judge->needs->storage->pdata[i];
        g_autofree char *lack = ha_needs_is_hosts(key) ? judge->host->lack(key) : NULL;
        g_autofree char *what = NULL;
        const char *remedy = ha_remedy_split(lack, HA_SPLIT_FIRST, &what);

        if (lack)
            FIND(judge, "host-lacks", HA_FINDING_WARNING, ha_remedy_received(remedy), "this host cannot run the VM: %s",
                what);
    }
}

static void judge_files(Judge *judge)
{
    g_autoptr(HaNeeds) named = ha_needs_new();

    io_definition_files(judge->root, named);
    for (guint i = 0; i < named->storage->len; i++)
        FIND(judge, "file", HA_FINDING_NOTE, ha_remedy("copy the file to every host"),
            "the VM needs the file %s: it can migrate to and start on only those hosts that have this file",
            (const char *)named->storage->pdata[i] + strlen(HA_NEEDS_FILE));
}

static void judge_processor(Judge *judge)
{
    g_autofree char *mode = io_xml_copy_attr(io_xml_child(judge->root, "cpu"), "mode");

    if (g_strcmp0(mode, "host-passthrough") == 0 || g_strcmp0(mode, "maximum") == 0)
        FIND(judge, "processor", HA_FINDING_NOTE,
            ha_remedy("if the hosts' CPUs differ, run `hactl vm set {} --cpu=cluster` to use a CPU model that all of "
                      "them support"),
            "the CPU mode is %s: the VM can migrate live only between hosts with identical CPUs", mode);
}

static void judge_pages(Judge *judge)
{
    if (judge->needs->huge_pages)
        FIND(judge, "huge-pages", HA_FINDING_NOTE,
            ha_remedy("reserve huge pages with vm.nr_hugepages on every host that may run the VM"),
            "the VM uses huge pages: it can migrate to and start on only those hosts that have reserved enough of "
            "them");
}

static void judge_pinning(Judge *judge)
{
    if (io_xml_path(judge->root, "cputune", "vcpupin", NULL) || io_xml_path(judge->root, "numatune", "memory", NULL))
        FIND(judge, "pinning", HA_FINDING_NOTE, ha_remedy("remove the pinning, or use hosts with the same topology"),
            "the VM is pinned to specific CPUs or NUMA nodes: every host needs CPUs and NUMA nodes with those numbers");
}

static void judge_interface(Judge *judge, const xmlNode *interface)
{
    g_autofree char *type = io_xml_copy_attr(interface, "type");
    g_autofree char *network = io_xml_copy_attr(io_xml_child(interface, "source"), "network");

    judge_mac(judge, interface);
    if (g_strcmp0(type, "network") != 0 || network == NULL)
        return;
    HaRemedy remedy =
        ha_remedy("run `virsh net-start %s` and `virsh net-autostart %s` on every host", network, network);
    FIND(judge, "network", HA_FINDING_NOTE, remedy,
        "the VM needs the libvirt network %s to be active on every host that may run it", network);
}

static void judge_graphics(Judge *judge, const xmlNode *graphics)
{
    const xmlNode *listen = io_xml_child(graphics, "listen");
    g_autofree char *attribute = io_xml_copy_attr(graphics, "listen");
    g_autofree char *address = io_xml_copy_attr(listen, "address");
    g_autofree char *port = io_definition_port(graphics, "port");
    const char *at = address ? address : attribute;

    if (io_definition_is_hosts_address(at))
        FIND(judge, "graphics-address", HA_FINDING_WARNING,
            ha_remedy("listen on 0.0.0.0 (with a password or a firewall) or on 127.0.0.1"),
            "the console listens on %s, an address that only one host has: the VM cannot run on any other host", at);
    if (port)
        FIND(judge, "graphics-port", HA_FINDING_WARNING,
            ha_remedy("set autoport='yes' and remove the port, or give each VM in the cluster its own port"),
            "the console has the fixed port %s: the VM cannot run on a host where another VM uses that port", port);
}

/* libvirt writes the first serial port once more, as a console. */
static void judge_chardev(Judge *judge, const xmlNode *device)
{
    g_autofree char *address = io_xml_copy_attr(io_definition_bound(device), "host");
    g_autofree char *port = io_definition_bound_port(device);
    const char *kind = (const char *)device->name;

    if (io_xml_is(device, "console") && io_xml_child(device->parent, "serial"))
        return;
    if (io_definition_is_hosts_address(address))
        FIND(judge, "listen-address", HA_FINDING_WARNING,
            ha_remedy("listen on 0.0.0.0 (behind a firewall) or on 127.0.0.1"),
            "the %s device listens on %s, an address that only one host has: the VM cannot run on any other host", kind,
            address);
    if (port)
        FIND(judge, "listen-port", HA_FINDING_WARNING,
            ha_remedy("give each VM in the cluster its own port, or set type='pty' and use `virsh console`"),
            "the %s device listens on the fixed port %s: the VM cannot run on a host where another VM uses that port",
            kind, port);
}

static void judge_hostdev(Judge *judge, const xmlNode *hostdev)
{
    g_autofree char *key = io_definition_usb_key(hostdev);

    if (key && !io_definition_stays(hostdev))
        FIND(judge, "usb", HA_FINDING_NOTE,
            ha_remedy(
                "plug such a device into every host, or set startupPolicy='optional' if the VM can run without it"),
            "the VM uses the USB device %s: it can migrate to and start on only those hosts that have such a device",
            key + strlen(HA_NEEDS_USB));
}

static void judge_pci(Judge *judge)
{
    g_autoptr(GPtrArray) devices = io_definition_pci_list(judge->root);

    for (guint i = 0; i < devices->len; i++) {
        const IoDefinitionPci *device = devices->pdata[i];
        if (device->ids)
            FIND(judge, "pci", HA_FINDING_NOTE,
                ha_remedy("to accept another model, run `hactl vm set {} --accept-pci` on the host that has it"),
                "the VM uses the PCI device %s: it can run on only those hosts that have such a device at %s",
                device->ids, device->address);
        else
            FIND(judge, "pci", HA_FINDING_WARNING,
                ha_remedy("run `hactl vm set {} --accept-pci` on a host that has the right device there"),
                "the PCI device at %s is not recorded: another host would give the VM whatever it has at that "
                "address, even its disk controller",
                device->address);
    }
}

static void judge_disk(Judge *judge, const xmlNode *disk)
{
    judge_media(judge, disk);
    judge_name(judge, disk);
    judge_secret(judge, disk);
}

static void judge_devices(Judge *judge)
{
    static const struct {
        const char *element;
        void (*judge)(Judge *judge, const xmlNode *node);
    } table[] = {{"disk", judge_disk}, {"interface", judge_interface}, {"graphics", judge_graphics}, {"tpm", judge_tpm},
        {"hostdev", judge_hostdev}, {"serial", judge_chardev}, {"parallel", judge_chardev}, {"console", judge_chardev},
        {"channel", judge_chardev}, {"redirdev", judge_chardev}, {"smartcard", judge_chardev}};
    const xmlNode *devices = io_xml_child(judge->root, "devices");

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
            if (io_xml_is(node, table[i].element))
                table[i].judge(judge, node);
        }
    }
}

/* ---- the verdict ---- */

static void judge_all(Judge *judge)
{
    static void (*const rules[])(Judge * judge) = {judge_local_disk, judge_device, judge_trust, judge_nvram,
        judge_template, judge_poweroff, judge_reboot, judge_host, judge_files, judge_genid, judge_machine,
        judge_processor, judge_pages, judge_pinning, judge_devices, judge_pci};

    for (gsize i = 0; i < G_N_ELEMENTS(rules); i++)
        rules[i](judge);
}

/* "WHAT; REMEDY", as every refusal of io_definition_parse reads. */
static void refuse(Judge *judge, const GError *error)
{
    g_autofree char *what = NULL;
    const char *remedy = ha_remedy_split(error->message, HA_SPLIT_FIRST, &what);

    FIND(judge, "definition", HA_FINDING_ERROR, ha_remedy_received(remedy), "%s", what);
}

static void sum_up(IoDefinitionVerdict *verdict)
{
    verdict->live = TRUE;
    verdict->severity = HA_FINDING_NOTE;
    ha_findings_sort(verdict->findings);
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];

        verdict->severity = MIN(verdict->severity, finding->severity);
        verdict->live = verdict->live && !io_definition_blocks_live(finding);
    }
}

void io_definition_verdict_refuse(IoDefinitionVerdict *verdict, const GError *error)
{
    g_ptr_array_set_size(verdict->findings, 0);
    refuse(&(Judge){.verdict = verdict}, error);
    sum_up(verdict);
}

IoDefinitionVerdict *io_definition_judge(const char *xml, gsize len, const IoDefinitionHost *host, gboolean allow_local)
{
    IoDefinitionVerdict *verdict = g_new0(IoDefinitionVerdict, 1);
    Judge judge = {.host = host, .allow_local = allow_local, .verdict = verdict};
    g_autoptr(GError) error = NULL;

    verdict->disks = io_definition_items_new();
    verdict->networks = io_definition_items_new();
    verdict->devices = io_definition_items_new();
    verdict->findings = ha_findings_new();
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, len, host->is_shared, &error);
    g_autoptr(xmlDoc) doc = len > 0 && len <= HA_DEFINITION_BYTES_MAX ? io_definition_document(xml, len, NULL) : NULL;
    judge.root = doc ? xmlDocGetRootElement(doc) : NULL;
    judge.needs = needs;
    if (judge.root) {
        verdict->name = io_xml_copy_content(io_xml_child(judge.root, "name"));
        io_definition_items(judge.root, verdict);
    }
    if (needs)
        judge_all(&judge);
    else
        refuse(&judge, error);
    sum_up(verdict);
    return verdict;
}
