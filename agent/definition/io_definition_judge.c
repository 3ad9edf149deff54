/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_judge.h"

#include "agent/core/model/ha_block_words.h"
#include "agent/definition/io_definition_blocker.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_definition_items.h"
#include "agent/definition/io_device.h"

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

static void finding_free(gpointer data)
{
    IoFinding *finding = data;

    g_free(finding->text);
    g_free(finding->remedy);
    g_free(finding);
}

void io_definition_verdict_free(IoDefinitionVerdict *verdict)
{
    g_free(verdict->name);
    g_ptr_array_unref(verdict->disks);
    g_ptr_array_unref(verdict->networks);
    g_ptr_array_unref(verdict->devices);
    g_ptr_array_unref(verdict->findings);
    g_free(verdict);
}

const char *io_finding_weight_word(IoFindingWeight weight)
{
    static const char *const words[] = {
        [IO_FINDING_NOTE] = "note", [IO_FINDING_WARNING] = "warning", [IO_FINDING_REFUSED] = "refused"};

    return words[weight];
}

/* @text: taken over. Returns: borrowed. */
static IoFinding *find(Judge *judge, const char *kind, IoFindingWeight weight, char *text, const char *remedy)
{
    IoFinding *finding = g_new0(IoFinding, 1);

    finding->kind = kind;
    finding->weight = weight;
    finding->text = text;
    finding->remedy = g_strdup(remedy);
    g_ptr_array_add(judge->verdict->findings, finding);
    return finding;
}

static void find_holding(Judge *judge, const char *kind, IoFindingWeight weight, char *text, const char *remedy)
{
    find(judge, kind, weight, text, remedy)->holds = TRUE;
}

static void judge_template(Judge *judge)
{
    g_autofree char *template = ha_needs_template(judge->needs);

    if (template)
        find_holding(judge, "template", IO_FINDING_REFUSED,
            g_strdup_printf("the definition contains the unexpanded template placeholder %s", template),
            "expand the template, and use the result");
}

/* ---- disks ---- */

static void judge_local_disk(Judge *judge)
{
    if (judge->needs->local_disk)
        find_holding(judge, "local-disk", judge->allow_local ? IO_FINDING_WARNING : IO_FINDING_REFUSED,
            g_strdup_printf("only one host can access the disk %s: the VM can migrate only with a storage migration, "
                            "and cannot be recovered on another host",
                judge->needs->local_disk),
            judge->allow_local ? "put the image on shared storage"
                               : "put the image on shared storage, or accept it with --allow-local-disk");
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
        find_holding(judge, "filesystem", IO_FINDING_WARNING,
            g_strdup_printf("libvirt does not recognize the filesystem of %s as shared and refuses to migrate the VM "
                            "live, but the VM can still be recovered on another host",
                dir),
            "add the directory to shared_filesystems in " QEMU_CONF
            " if your libvirt has that setting, or use NFS, CephFS, GFS2 or a network disk");
}

static void judge_media(Judge *judge, const xmlNode *disk)
{
    g_autofree char *device = io_xml_copy_attr(disk, "device");
    g_autofree char *file = io_xml_copy_attr(io_xml_child(disk, "source"), "file");
    g_autofree char *target = io_xml_copy_attr(io_xml_child(disk, "target"), "dev");
    g_autofree char *key = file ? g_strconcat(HA_NEEDS_FILE, file, NULL) : NULL;

    if (key == NULL || !g_ptr_array_find_with_equal_func(judge->needs->storage, key, g_str_equal, NULL))
        return;
    g_autofree char *remedy =
        g_strcmp0(device, "cdrom") == 0
            ? g_strdup_printf("copy the file to every host, or, if it is no longer needed, run 'virsh change-media %s "
                              "%s --eject --live' and remove it with 'hactl vm edit'",
                  judge->needs->name, target ? target : "sda")
            : g_strdup("copy the file to every host");
    find(judge, "media", IO_FINDING_NOTE,
        g_strdup_printf("%s uses %s: the VM can migrate to and start on only those hosts that have this file",
            g_strcmp0(device, "cdrom") == 0 ? "the CD drive" : "a read-only disk", file),
        remedy);
}

static void judge_name(Judge *judge, const xmlNode *disk)
{
    g_autofree char *path = io_xml_copy_attr(io_xml_child(disk, "source"), "dev");

    if (path == NULL || !io_device_is_fleeting(path))
        return;
    g_autofree char *lasting = judge->host->lasting ? judge->host->lasting(path) : NULL;
    if (lasting == NULL && g_str_has_prefix(path, "/dev/mapper/")) /* hosts may well call a map alike, by one list */
        return;
    g_autofree char *remedy = lasting ? g_strdup_printf("use %s instead", lasting)
                                      : g_strdup("use the disk's name in /dev/disk/by-id if it has one, or the backing "
                                                 "file in the case of a loop device");
    find(judge, "device-name", IO_FINDING_WARNING,
        g_strdup_printf(
            "%s may be a different disk on another host or after a reboot, and the VM will then not be started there",
            path),
        remedy);
}

static void judge_secret(Judge *judge, const xmlNode *disk)
{
    const xmlNode *source = io_xml_child(disk, "source");
    const xmlNode *holders[] = {disk, source, io_xml_child(disk, "encryption"), io_xml_child(source, "encryption"),
        io_xml_child(disk, "auth"), io_xml_child(source, "auth")};

    for (gsize i = 0; i < G_N_ELEMENTS(holders); i++) {
        if (io_xml_child(holders[i], "secret")) {
            find(judge, "secret", IO_FINDING_NOTE,
                g_strdup("a disk needs a secret, which libvirt stores separately on each host"),
                "define the secret with the same UUID on every host, using 'virsh secret-define' and 'virsh "
                "secret-set-value'");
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
        find(judge, "nvram", IO_FINDING_NOTE,
            g_strdup_printf("the UEFI variables are stored locally on the VM's host (%s): " CARRIED, path), "");
}

static void judge_tpm(Judge *judge, const xmlNode *tpm)
{
    const xmlNode *backend = io_xml_child(tpm, "backend");
    g_autofree char *type = io_xml_copy_attr(backend, "type");
    g_autofree char *kept = io_xml_copy_attr(backend, "persistent_state");
    g_autofree char *path = io_xml_copy_attr(io_xml_child(backend, "source"), "path");

    if (judge->needs->tpm)
        find(judge, "tpm-state", IO_FINDING_NOTE,
            g_strdup_printf("the TPM state is stored locally on the VM's host (%s): " CARRIED, judge->needs->tpm), "");
    else if (g_strcmp0(type, "emulator") == 0 && g_strcmp0(kept, "no") == 0)
        find(judge, "tpm-state", IO_FINDING_WARNING,
            g_strdup("the TPM has persistent_state='no': its state is lost at every stop, and BitLocker or LUKS will "
                     "ask for the recovery key"),
            "set persistent_state='yes'");
    else if (path && !judge->host->is_shared(path))
        find(judge, "tpm-state", IO_FINDING_WARNING,
            g_strdup_printf("the TPM state is stored on only one host (%s): it is lost if that host fails, and "
                            "BitLocker or LUKS will ask for the recovery key",
                path),
            "remove <source> so that hactl replicates the state to every host, or put the state on shared storage");
}

/* ---- what hactl writes into the definition ---- */

static void judge_mac(Judge *judge, const xmlNode *interface)
{
    g_autofree char *mac = io_xml_copy_attr(io_xml_child(interface, "mac"), "address");

    if (mac == NULL)
        find(judge, "mac", IO_FINDING_NOTE,
            g_strdup("a network interface has no <mac>: hactl assigns a permanent address, derived from the VM's UUID"),
            "");
}

static void judge_genid(Judge *judge)
{
    const xmlNode *genid = io_xml_child(judge->root, "genid");
    g_autofree char *id = io_xml_copy_content(genid);

    if (genid && *id == '\0')
        find(judge, "genid", IO_FINDING_NOTE,
            g_strdup("<genid> is empty: hactl assigns a permanent ID, derived from the VM's UUID"), "");
}

static void judge_machine(Judge *judge)
{
    g_autofree char *machine = io_xml_copy_attr(io_xml_path(judge->root, "os", "type", NULL), "machine");

    if (io_definition_is_alias(machine))
        find(judge, "machine", IO_FINDING_NOTE,
            g_strdup_printf("the machine type %s is an alias whose meaning changes with each QEMU release: hactl "
                            "replaces it with the versioned name that it has on the host where the VM is added",
                machine ? machine : "(default)"),
            "add the VM on the host with the oldest QEMU");
}

/* ---- the rest ---- */

static void judge_device(Judge *judge)
{
    g_autofree char *blocker = io_definition_blocker(judge->root);
    const char *cut = blocker ? strstr(blocker, "; ") : NULL;

    if (cut)
        find_holding(judge, "unmigratable", IO_FINDING_WARNING, g_strndup(blocker, (gsize)(cut - blocker)), cut + 2);
    if (judge->needs->host_device && !g_str_has_prefix(judge->needs->host_device, HA_BLOCK_UNMIGRATABLE))
        find_holding(judge, "host-device", IO_FINDING_WARNING,
            g_strdup_printf(
                "the VM uses %s, which is tied to its host: the VM cannot migrate live", judge->needs->host_device),
            "detach the device, give a network card a <teaming> partner, or set evacuation=live-or-restart in the VM's "
            "group so that a drain restarts the VM");
}

static void judge_poweroff(Judge *judge)
{
    g_autofree char *action = io_xml_copy_content(io_xml_child(judge->root, "on_poweroff"));

    if (g_strcmp0(action, "restart") == 0)
        find(judge, "on-poweroff", IO_FINDING_WARNING,
            g_strdup("<on_poweroff> is restart: the VM starts again after every shutdown request, until it is forcibly "
                     "powered off"),
            "set <on_poweroff>destroy</on_poweroff>");
}

static void judge_reboot(Judge *judge)
{
    g_autofree char *action = io_xml_copy_content(io_xml_child(judge->root, "on_reboot"));

    if (action && strcmp(action, "restart") != 0)
        find(judge, "on-reboot", IO_FINDING_WARNING,
            g_strdup_printf("<on_reboot> is %s, as virt-install sets it for an installation: outside the cluster the "
                            "VM stops when its guest reboots, but the cluster overrides the setting with restart",
                action),
            "set <on_reboot>restart</on_reboot>");
}

/* The very host where the definition is judged may be one that can't run it. */
static void judge_host(Judge *judge)
{
    for (guint i = 0; judge->host->lack && i < judge->needs->storage->len; i++) {
        const char *key = judge->needs->storage->pdata[i];
        g_autofree char *lack = ha_needs_is_hosts(key) ? judge->host->lack(key) : NULL;
        const char *cut = lack ? strstr(lack, "; ") : NULL;

        if (lack)
            find(judge, "host-lacks", IO_FINDING_WARNING,
                g_strdup_printf(
                    "this host cannot run the VM: %.*s", (int)(cut ? cut - lack : (gssize)strlen(lack)), lack),
                cut ? cut + 2 : "");
    }
}

static void judge_files(Judge *judge)
{
    g_autoptr(HaNeeds) named = ha_needs_new();

    io_definition_files(judge->root, named);
    for (guint i = 0; i < named->storage->len; i++)
        find(judge, "file", IO_FINDING_NOTE,
            g_strdup_printf(
                "the VM needs the file %s: it can migrate to and start on only those hosts that have this file",
                (const char *)named->storage->pdata[i] + strlen(HA_NEEDS_FILE)),
            "copy the file to every host");
}

static void judge_processor(Judge *judge)
{
    g_autofree char *mode = io_xml_copy_attr(io_xml_child(judge->root, "cpu"), "mode");

    if (g_strcmp0(mode, "host-passthrough") == 0 || g_strcmp0(mode, "maximum") == 0)
        find(judge, "processor", IO_FINDING_NOTE,
            g_strdup_printf("the CPU mode is %s: the VM can migrate live only between hosts with identical CPUs", mode),
            "if the hosts' CPUs differ, run 'hactl vm set VM --cpu=cluster' to use a CPU model that all of them "
            "support");
}

static void judge_pages(Judge *judge)
{
    if (judge->needs->huge_pages)
        find(judge, "huge-pages", IO_FINDING_NOTE,
            g_strdup("the VM uses huge pages: it can migrate to and start on only those hosts that have reserved "
                     "enough of them"),
            "reserve huge pages with vm.nr_hugepages on every host that may run the VM");
}

static void judge_pinning(Judge *judge)
{
    if (io_xml_path(judge->root, "cputune", "vcpupin", NULL) || io_xml_path(judge->root, "numatune", "memory", NULL))
        find(judge, "pinning", IO_FINDING_NOTE,
            g_strdup("the VM is pinned to specific CPUs or NUMA nodes: every host needs CPUs and NUMA nodes with those "
                     "numbers"),
            "remove the pinning, or use hosts with the same topology");
}

static void judge_interface(Judge *judge, const xmlNode *interface)
{
    g_autofree char *type = io_xml_copy_attr(interface, "type");
    g_autofree char *network = io_xml_copy_attr(io_xml_child(interface, "source"), "network");

    judge_mac(judge, interface);
    if (g_strcmp0(type, "network") != 0 || network == NULL)
        return;
    g_autofree char *remedy =
        g_strdup_printf("run 'virsh net-start %s' and 'virsh net-autostart %s' on every host", network, network);
    find(judge, "network", IO_FINDING_NOTE,
        g_strdup_printf("the VM needs the libvirt network %s to be active on every host that may run it", network),
        remedy);
}

static void judge_graphics(Judge *judge, const xmlNode *graphics)
{
    const xmlNode *listen = io_xml_child(graphics, "listen");
    g_autofree char *attribute = io_xml_copy_attr(graphics, "listen");
    g_autofree char *address = io_xml_copy_attr(listen, "address");
    g_autofree char *port = io_definition_port(graphics, "port");
    const char *at = address ? address : attribute;

    if (io_definition_is_hosts_address(at))
        find(judge, "graphics-address", IO_FINDING_WARNING,
            g_strdup_printf(
                "the console listens on %s, an address that only one host has: the VM cannot run on any other host",
                at),
            "listen on 0.0.0.0 (with a password or a firewall) or on 127.0.0.1");
    if (port)
        find(judge, "graphics-port", IO_FINDING_WARNING,
            g_strdup_printf(
                "the console has the fixed port %s: the VM cannot run on a host where another VM uses that port", port),
            "set autoport='yes' and remove the port, or give each VM in the cluster its own port");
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
        find(judge, "listen-address", IO_FINDING_WARNING,
            g_strdup_printf(
                "the %s device listens on %s, an address that only one host has: the VM cannot run on any other host",
                kind, address),
            "listen on 0.0.0.0 (behind a firewall) or on 127.0.0.1");
    if (port)
        find(judge, "listen-port", IO_FINDING_WARNING,
            g_strdup_printf("the %s device listens on the fixed port %s: the VM cannot run on a host where another VM "
                            "uses that port",
                kind, port),
            "give each VM in the cluster its own port, or set type='pty' and use 'virsh console'");
}

static void judge_hostdev(Judge *judge, const xmlNode *hostdev)
{
    g_autofree char *key = io_definition_usb_key(hostdev);

    if (key && !io_definition_stays(hostdev))
        find(judge, "usb", IO_FINDING_NOTE,
            g_strdup_printf("the VM uses the USB device %s: it can migrate to and start on only those hosts that have "
                            "such a device",
                key + strlen(HA_NEEDS_USB)),
            "plug such a device into every host, or set startupPolicy='optional' if the VM can run without it");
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
        judge_processor, judge_pages, judge_pinning, judge_devices};

    for (gsize i = 0; i < G_N_ELEMENTS(rules); i++)
        rules[i](judge);
}

/* "WHAT; REMEDY", as every refusal of io_definition_parse reads. */
static void refuse(Judge *judge, const GError *error)
{
    const char *cut = strstr(error->message, "; ");
    char *text = cut ? g_strndup(error->message, (gsize)(cut - error->message)) : g_strdup(error->message);

    find_holding(judge, "definition", IO_FINDING_REFUSED, text, cut ? cut + 2 : "");
}

static gint heaviest_first(gconstpointer a, gconstpointer b)
{
    const IoFinding *x = *(const IoFinding *const *)a, *y = *(const IoFinding *const *)b;

    return (gint)y->weight - (gint)x->weight;
}

static void sum_up(IoDefinitionVerdict *verdict)
{
    verdict->live = TRUE;
    g_ptr_array_sort(verdict->findings, heaviest_first); /* stable */
    for (guint i = 0; i < verdict->findings->len; i++) {
        const IoFinding *finding = verdict->findings->pdata[i];

        verdict->weight = MAX(verdict->weight, finding->weight);
        verdict->live = verdict->live && !finding->holds;
    }
}

IoDefinitionVerdict *io_definition_judge(const char *xml, gsize len, const IoDefinitionHost *host, gboolean allow_local)
{
    IoDefinitionVerdict *verdict = g_new0(IoDefinitionVerdict, 1);
    Judge judge = {.host = host, .allow_local = allow_local, .verdict = verdict};
    g_autoptr(GError) error = NULL;

    verdict->disks = io_definition_items_new();
    verdict->networks = io_definition_items_new();
    verdict->devices = io_definition_items_new();
    verdict->findings = g_ptr_array_new_with_free_func(finding_free);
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
