/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/create/cli_new_domain.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"

#include <string.h>

#define VIRT_INSTALL_MS 300000U /* libvirt may have to probe QEMU first */
#define MEMORY_MIB 2048U
#define WINDOWS_MEMORY_MIB 4096U
#define VCPUS 2U
#define IDE_DRIVES 4U
#define LETTERS 26U

void cli_new_domain_free(CliNewDomain *domain)
{
    xmlFreeDoc(domain->doc);
    g_free(domain->uuid);
    g_free(domain->nic_model);
    g_ptr_array_unref(domain->targets);
    g_free(domain);
}

static const char *os_of(const CliNewDomainWish *wish)
{
    return wish->os ? wish->os : CLI_NEW_DOMAIN_OS;
}

/* Debian 12's osinfo-db does not know that it needs UEFI and a TPM. */
static gboolean is_windows_11(const CliNewDomainWish *wish)
{
    return g_str_equal(os_of(wish), "win11");
}

/* ---- virt-install's output ---- */

static void remove_children(xmlNode *parent, const char *tag)
{
    for (xmlNode *node; (node = io_xml_child(parent, tag));) {
        xmlUnlinkNode(node);
        xmlFreeNode(node);
    }
}

static xmlNode *add_child(xmlNode *parent, const char *tag, const char *attribute, const char *value)
{
    xmlNode *node = xmlNewChild(parent, NULL, BAD_CAST tag, NULL);
    xmlSetProp(node, BAD_CAST attribute, BAD_CAST value);
    return node;
}

static xmlNode *devices_of(const CliNewDomain *domain)
{
    return io_xml_child(io_xml_root(domain->doc), "devices");
}

/* An OS that has a driver for virtio's network card has those for its disks too. The seed is not on SATA then, for
 * which the kernel of Debian's cloud images has no driver. */
static void choose_buses(CliNewDomain *domain, const CliNewDomainWish *wish)
{
    const char *machine = io_xml_attr(io_xml_path(io_xml_root(domain->doc), "os", "type", NULL), "machine");
    const char *model = io_xml_attr(io_xml_path(devices_of(domain), "interface", "model", NULL), "type");
    gboolean own_drivers = g_strcmp0(model, "virtio") == 0;
    domain->nic_model = g_strdup(wish->virtio ? "virtio" : model);
    domain->cd_bus = machine && strstr(machine, "q35") ? "sata" : "ide";
    domain->disk_bus = own_drivers || wish->virtio ? "virtio" : domain->cd_bus;
    domain->seed_bus = own_drivers ? "scsi" : domain->cd_bus;
}

CliNewDomain *cli_new_domain_parse(const CliNewDomainWish *wish, const char *xml, GError **error)
{
    g_autoptr(CliNewDomain) domain = g_new0(CliNewDomain, 1);
    domain->targets = g_ptr_array_new_with_free_func(g_free);
    domain->doc = io_xml_parse(xml, -1, NULL);
    xmlNode *root = io_xml_root(domain->doc), *name = io_xml_child(root, "name"), *os = io_xml_child(root, "os");
    domain->uuid = io_xml_copy_content(io_xml_child(root, "uuid"));
    if (!name || !os || !domain->uuid || !devices_of(domain)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "virt-install did not print a domain definition; run 'virt-install --version' to check that it is 4.0 or "
            "later");
        return NULL;
    }
    if (g_strcmp0(wish->firmware, "bios") == 0 &&
        (io_xml_attr_is(os, "firmware", "efi") || io_xml_child(os, "loader"))) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s needs UEFI; omit --firmware", os_of(wish));
        return NULL;
    }
    choose_buses(domain, wish);
    xmlNodeSetContent(name, NULL);
    xmlNodeAddContent(name, BAD_CAST wish->name);
    remove_children(os, "boot");
    remove_children(devices_of(domain), "interface");
    /* virt-install 5 enables these if this host's CPU has them. Another host's may not. */
    remove_children(io_xml_path(root, "features", "hyperv", NULL), "evmcs");
    remove_children(io_xml_path(root, "features", "hyperv", NULL), "avic");
    return g_steal_pointer(&domain);
}

/* ---- running it ---- */

static void set_unknown_os(const char *os, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "unknown operating system \"%s\"; run 'virt-install --osinfo list' to see the names, or use " CLI_NEW_DOMAIN_OS
        " for any current Linux",
        os);
}

static void set_failure(const CliNewDomainWish *wish, const IoRun *run, GError **error)
{
    const char *line = strstr(run->err, "ERROR ");
    g_autofree char *why = g_strdup(line ? line + strlen("ERROR ") : run->error);
    g_strstrip(g_strdelimit(why, "\n;", ' '));
    if (strstr(why, "Unknown OS name"))
        set_unknown_os(os_of(wish), error);
    else if (strstr(why, "UEFI"))
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "virt-install found no UEFI firmware: %s; install the package ovmf on every host", why);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "virt-install failed: %s; see ~/.cache/virt-manager/virt-install.log", why);
}

static void print_warnings(const char *err, const char *title)
{
    g_auto(GStrv) lines = g_strsplit(err, "\n", -1);
    for (char **line = lines; *line; line++)
        if (g_str_has_prefix(*line, "WARNING "))
            cli_error_warn(title, g_strstrip(*line + strlen("WARNING ")));
}

/* Windows uses only a few sockets, and libvirt makes a socket of each vCPU. The name is replaced later, so that
 * virt-install has no say in it; the network interface is there to learn its model. */
static IoRun *run_virt_install(const CliNewDomainWish *wish, const char *virt)
{
    gboolean windows = g_str_has_prefix(os_of(wish), "win");
    gboolean uefi = g_strcmp0(wish->firmware, "uefi") == 0 || is_windows_11(wish);
    guint64 default_mib = windows ? WINDOWS_MEMORY_MIB : MEMORY_MIB;
    guint32 n = wish->vcpus ? wish->vcpus : VCPUS;
    g_autofree char *name = g_uuid_string_random();
    g_autofree char *memory = g_strdup_printf("%" G_GUINT64_FORMAT, wish->mem_mib ? wish->mem_mib : default_mib);
    g_autofree char *vcpus =
        windows ? g_strdup_printf("%u,sockets=1,cores=%u,threads=1", n, n) : g_strdup_printf("%u", n);
    const char *const argv[] = {"virt-install", "--connect", wish->uri, "--print-xml", "--import", "--name", name,
        "--virt-type", virt, "--osinfo", os_of(wish), "--memory", memory, "--vcpus", vcpus, "--disk", "none",
        "--network", "user", "--graphics", "vnc", uefi ? "--boot" : NULL, "uefi", NULL};
    return io_run(argv, NULL, VIRT_INSTALL_MS);
}

CliNewDomain *cli_new_domain_ask(const CliNewDomainWish *wish, const char *virt, const char *title, GError **error)
{
    g_autofree char *program = g_find_program_in_path("virt-install");
    if (!program) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "virt-install is not installed; install the package virtinst on this host");
        return NULL;
    }
    /* --osinfo also takes options, and words that are no operating system. */
    if (!g_regex_match_simple(
            "^(?!(list|auto)$)[A-Za-z0-9][A-Za-z0-9._+-]*\\z", os_of(wish), G_REGEX_DEFAULT, G_REGEX_MATCH_DEFAULT)) {
        set_unknown_os(os_of(wish), error);
        return NULL;
    }
    g_autoptr(IoRun) run = run_virt_install(wish, virt);
    if (run->error) {
        set_failure(wish, run, error);
        return NULL;
    }
    CliNewDomain *domain = cli_new_domain_parse(wish, run->out, error);
    if (domain)
        print_warnings(run->err, title);
    if (domain && is_windows_11(wish) && !io_xml_child(devices_of(domain), "tpm"))
        cli_error_warn(title,
            "the VM gets no TPM, which the Windows 11 installer requires; install swtpm-tools and ovmf "
            "on every host, then create the VM again");
    return domain;
}

/* ---- devices ---- */

const char *cli_new_domain_target(CliNewDomain *domain, const char *bus, GError **error)
{
    gboolean ide = g_str_equal(bus, "ide");
    const char *prefix = g_str_equal(bus, "virtio") ? "vd" : "sd";
    prefix = ide ? "hd" : prefix;
    guint taken = 0;
    for (guint i = 0; i < domain->targets->len; i++)
        taken += g_str_has_prefix(domain->targets->pdata[i], prefix);
    if (taken >= (ide ? IDE_DRIVES : LETTERS)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "the %s bus takes at most %u drives; use fewer disks", bus, taken);
        return NULL;
    }
    char *target = g_strdup_printf("%s%c", prefix, (char)('a' + taken));
    g_ptr_array_add(domain->targets, target);
    return target;
}

static void set_boot_order(CliNewDomain *domain, xmlNode *device, gboolean boots)
{
    if (!boots)
        return;
    g_autofree char *order = g_strdup_printf("%u", ++domain->n_boot);
    add_child(device, "boot", "order", order);
}

void cli_new_domain_add_disk(CliNewDomain *domain, const char *disk_xml, gboolean boots)
{
    g_autoptr(xmlDoc) given = io_xml_parse(disk_xml, -1, NULL);
    g_assert(given);
    xmlNode *devices = devices_of(domain);
    xmlNode *disk = xmlAddChild(devices, xmlDocCopyNode(io_xml_root(given), domain->doc, 1));
    set_boot_order(domain, disk, boots);
    if (io_xml_attr_is(io_xml_child(disk, "target"), "bus", "scsi") &&
        !io_xml_find(devices, "controller", "type", "scsi"))
        xmlSetProp(add_child(devices, "controller", "type", "scsi"), BAD_CAST "model", BAD_CAST "virtio-scsi");
}

xmlNode *cli_new_domain_add_nic(CliNewDomain *domain, gboolean boots)
{
    xmlNode *interface = xmlNewChild(devices_of(domain), NULL, BAD_CAST "interface", NULL);
    if (domain->nic_model)
        add_child(interface, "model", "type", domain->nic_model);
    set_boot_order(domain, interface, boots);
    return interface;
}

GBytes *cli_new_domain_text(const CliNewDomain *domain)
{
    char *text = io_xml_dump(io_xml_root(domain->doc));
    return g_bytes_new_take(text, strlen(text));
}
