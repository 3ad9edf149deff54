/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/change/cli_device.h"

#include "agent/ops/change/cli_device_pci.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_fill.h"

#include <string.h>

#define LETTERS 26
#define SATA_UNITS 6 /* libvirt derives the unit of a SATA disk from its name */
#define SCSI_CONTROLLER "<controller type='scsi' index='0' model='virtio-scsi'/>"

void cli_device_plan_free(CliDevicePlan *plan)
{
    if (!plan)
        return;
    g_clear_pointer(&plan->next, g_bytes_unref);
    g_clear_pointer(&plan->started, g_bytes_unref);
    g_strfreev(plan->attach);
    g_free(plan->waits);
    g_free(plan);
}

static xmlNode *first(const xmlDoc *domain, const char *tag)
{
    return io_xml_path(io_xml_root(domain), "devices", tag, NULL);
}

/* ---- names ---- */

const char *cli_device_bus(const CliDeviceVm *vm)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(vm->next, -1, NULL);
    const xmlNode *disk = first(doc, "disk");
    while (disk && io_xml_attr(disk, "device") && !io_xml_attr_is(disk, "device", "disk"))
        disk = io_xml_next(disk, "disk");
    const xmlNode *target = io_xml_child(disk, "target");
    return io_xml_attr_is(target, "bus", "scsi") ? "scsi" : io_xml_attr_is(target, "bus", "sata") ? "sata" : "virtio";
}

/* Sets a bit for each letter that is not available, because of a disk's name or of the unit that it occupies. */
static guint32 used_letters(const char *xml, const char *prefix, const char *bus)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    guint32 used = 0;
    for (const xmlNode *disk = first(doc, "disk"); disk; disk = io_xml_next(disk, "disk")) {
        const xmlNode *target = io_xml_child(disk, "target"), *drive = io_xml_find(disk, "address", "type", "drive");
        const char *name = io_xml_attr(target, "dev");
        gint64 unit = io_xml_attr_int(drive, "unit", 0);
        if (g_str_equal(bus, "sata"))
            unit += SATA_UNITS * io_xml_attr_int(drive, "controller", 0);
        if (name && g_str_has_prefix(name, prefix) && g_ascii_islower(name[2]) && !g_ascii_islower(name[3]))
            used |= 1U << (name[2] - 'a');
        if (drive && io_xml_attr_is(target, "bus", bus) && unit >= 0 && unit < LETTERS)
            used |= 1U << unit;
    }
    return used;
}

char *cli_device_target(const CliDeviceVm *vm, const char *bus, GError **error)
{
    const char *prefix = g_str_equal(bus, "virtio") ? "vd" : "sd";
    guint32 used = used_letters(vm->next, prefix, bus) | used_letters(vm->live, prefix, bus);
    /* A gap is filled only as a last resort, because the guest would then number its disks differently. */
    gint letter = g_bit_nth_msf(used, -1) + 1;
    if (letter == LETTERS)
        letter = g_bit_nth_lsf(~used, -1);
    if (letter < LETTERS)
        return g_strdup_printf("%s%c", prefix, 'a' + letter);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the VM already has the disks %sa to %sz; use another --bus, or add the disk with 'hactl vm edit'", prefix,
        prefix);
    return NULL;
}

static gboolean has_mac(const char *xml, const char *mac)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    for (const xmlNode *nic = first(doc, "interface"); nic; nic = io_xml_next(nic, "interface")) {
        const char *address = io_xml_attr(io_xml_child(nic, "mac"), "address");
        if (address && g_ascii_strcasecmp(address, mac) == 0)
            return TRUE;
    }
    return FALSE;
}

char *cli_device_mac(const CliDeviceVm *vm, const char *wish, GError **error)
{
    guint32 drawn = g_random_int();
    g_autofree char *mac =
        wish ? g_strdelimit(g_ascii_strdown(wish, -1), "-", ':')
             : g_strdup_printf("52:54:00:%02x:%02x:%02x", drawn & 0xff, drawn >> 8 & 0xff, drawn >> 16 & 0xff);
    if (!g_regex_match_simple("\\A[0-9a-f][02468ace](:[0-9a-f]{2}){5}\\z", mac, G_REGEX_RAW, 0) ||
        g_str_equal(mac, "00:00:00:00:00:00")) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s is not a unicast MAC address; give one like 52:54:00:12:34:56, or omit --mac", wish);
        return NULL;
    }
    if (has_mac(vm->next, mac) || has_mac(vm->live, mac)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the VM already has an interface with the MAC address %s; give another one with --mac", mac);
        return NULL;
    }
    return g_steal_pointer(&mac);
}

/* ---- the plan ---- */

static const xmlNode *scsi_controller(const xmlNode *domain)
{
    return io_xml_find(io_xml_child(domain, "devices"), "controller", "type", "scsi");
}

/* libvirt would add a second controller, of another model, for each seven disks. */
static void address_on_scsi(xmlNode *disk, const xmlNode *controller)
{
    const char *index = io_xml_attr(controller, "index");
    g_autofree char *unit = g_strdup_printf("%d", io_xml_attr(io_xml_child(disk, "target"), "dev")[2] - 'a');
    xmlNode *address = xmlNewChild(disk, NULL, BAD_CAST "address", NULL);
    xmlSetProp(address, BAD_CAST "type", BAD_CAST "drive");
    xmlSetProp(address, BAD_CAST "controller", BAD_CAST(index ? index : "0"));
    xmlSetProp(address, BAD_CAST "unit", BAD_CAST unit);
}

static gboolean has_scsi_disk(const xmlNode *domain)
{
    for (const xmlNode *disk = io_xml_path(domain, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        if (io_xml_attr_is(io_xml_child(disk, "target"), "bus", "scsi"))
            return TRUE;
    return FALSE;
}

/* @started: gets the addresses too. Returns: FALSE if they would not fit the VM as it has been edited. */
static gboolean pin(xmlNode *next, xmlNode *started, const xmlNode *live)
{
    g_autoptr(xmlDoc) original = xmlCopyDoc(started->doc, 1);
    cli_device_pci_pin(started, io_xml_root(original), live);
    if (!cli_device_pci_same(next, io_xml_root(original)) && !cli_device_pci_same(next, started))
        return FALSE;
    cli_device_pci_pin(next, io_xml_root(original), live);
    return TRUE;
}

/* @on_pci: nullable: the new device that needs a slot, and gets one. Returns: static, nullable. */
static const char *obstacle(const xmlNode *device, xmlNode *on_pci, const xmlNode *next, const xmlNode *live)
{
    if (io_xml_attr_is(io_xml_child(device, "target"), "bus", "sata"))
        return "a SATA disk cannot be attached to a running VM";
    if (!on_pci)
        return scsi_controller(live) ? NULL : "the running VM does not have its SCSI controller yet";
    return cli_device_pci_place(on_pci, next, live) ? NULL : "the running VM has no free PCI slot";
}

/* As hactld stores a definition. With any other text the running VM's hash would differ from the cluster's. */
static GBytes *stored_form(xmlNode *domain)
{
    g_autoptr(GBytes) text = cli_domain_text(domain);
    return io_definition_fill(text, NULL, NULL);
}

CliDevicePlan *cli_device_plan(const CliDeviceVm *vm, const char *device)
{
    g_autoptr(xmlDoc) next_doc = io_xml_parse(vm->next, -1, NULL), live_doc = io_xml_parse(vm->live, -1, NULL);
    g_autoptr(xmlDoc) started_doc = io_xml_parse(vm->started ? vm->started : vm->next, -1, NULL);
    g_autoptr(xmlDoc) device_doc = io_xml_parse(device, -1, NULL), scsi_doc = io_xml_parse(SCSI_CONTROLLER, -1, NULL);
    xmlNode *next = io_xml_root(next_doc), *started = io_xml_root(started_doc), *live = io_xml_root(live_doc);
    xmlNode *added = io_xml_root(device_doc), *controller = NULL;
    g_assert(next && started && added && !live == !vm->live);

    gboolean pinned = live && pin(next, started, live);
    gboolean scsi = io_xml_attr_is(io_xml_child(added, "target"), "bus", "scsi");
    if (scsi && !scsi_controller(next) && !has_scsi_disk(next)) /* such a disk implies one of libvirt's choice */
        controller = io_xml_root(scsi_doc);
    if (scsi)
        address_on_scsi(added, scsi_controller(next));
    const char *waits = pinned ? obstacle(added, scsi ? controller : added, next, live)
                        : live ? "a change of the VM's machine type or PCI controllers is pending"
                               : NULL;

    CliDevicePlan *plan = g_new0(CliDevicePlan, 1);
    g_autoptr(GStrvBuilder) attach = g_strv_builder_new();
    xmlNode *devices[] = {controller, added};
    for (gsize i = controller ? 0 : 1; i < G_N_ELEMENTS(devices); i++) {
        g_autofree char *text = io_xml_dump(devices[i]);
        g_strv_builder_add(attach, text);
        cli_device_pci_append(next, devices[i]);
        cli_device_pci_append(started, devices[i]);
    }
    plan->next = stored_form(next);
    plan->waits = g_strdup(waits);
    if (live && !waits) {
        plan->attach = g_strv_builder_end(attach);
        plan->started = vm->started ? stored_form(started) : NULL;
    }
    return plan;
}
