/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New disks and interfaces in a definition, the size of a disk that grows, and a definition under another name. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <libxml/xpath.h>
#include <string.h>

#include "agent/base/io_xml.h"
#include "agent/ops/change/cli_device.h"
#include "agent/ops/change/cli_grow.h"
#include "agent/ops/change/cli_rename.h"
#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_fill.h"

#define GIB ((guint64)1 << 30)
#define DOMAIN(machine, devices)                                                                                       \
    "<domain><name>web1</name><os><type machine='" machine "'>hvm</type></os><devices>" devices "</devices></domain>"
#define AT(bus, slot) "<address type='pci' domain='0x0000' bus='0x0" #bus "' slot='0x0" #slot "' function='0x0'/>"
#define DISK(name, bus, rest) "<disk type='file'><target dev='" name "' bus='" bus "'/>" rest "</disk>"
#define NIC(last, rest) "<interface type='bridge'><mac address='52:54:00:00:00:" last "'/>" rest "</interface>"
#define PORT(index, rest) "<controller type='pci' index='" #index "' model='pcie-root-port'>" rest "</controller>"

static const char pc[] = DOMAIN("pc-i440fx-7.2", DISK("vda", "virtio", "") NIC("0A", ""));
static const char pc_live[] = DOMAIN("pc-i440fx-7.2",
    DISK("vda", "virtio",
        AT(0, 4)) "<controller type='pci' index='0' model='pci-root'> <alias name='pci.0'/> </controller>" NIC("0a",
        AT(0, 3)) "<memballoon model='virtio'>" AT(0, 5) "</memballoon>");
static const char q35[] = DOMAIN("pc-q35-7.2", DISK("vda", "virtio", ""));
static const char q35_live[] = DOMAIN("pc-q35-7.2",
    DISK("vda", "virtio", AT(1, 0)) "<controller type='pci' index='0' model='pcie-root'/>" PORT(1, AT(0, 2))
        PORT(2, "<target hotplug='off'/>" AT(0, 3)) PORT(3, AT(0, 4)));

static char *text_of(GBytes *xml)
{
    return g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
}

static void assert_value(GBytes *xml, const char *path, const char *expected)
{
    g_autofree char *text = text_of(xml);
    g_autoptr(xmlDoc) doc = io_xml_parse(text, -1, NULL);
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST path, context);
    xmlChar *value = xmlXPathCastToString(found);
    if (!g_str_equal(value, expected))
        fail_msg("%s is \"%s\", not \"%s\", in %s", path, (char *)value, expected, text);
    xmlFree(value);
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
}

static void a_new_interface_shifts_no_other_device(void **state)
{
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&(CliDeviceVm){pc, pc, pc_live}, NIC("0b", ""));
    assert_value(plan->next, "//interface[1]/address/@slot", "0x03");
    assert_value(plan->next, "//disk/address/@slot", "0x04");
    assert_value(plan->next, "//memballoon/address/@slot", "0x05");
    assert_value(plan->next, "//interface[2]/address/@slot", "0x06");
    assert_value(plan->next, "count(//alias)", "0");
    assert_null(plan->waits);
    assert_int_equal(g_strv_length(plan->attach), 1);
    assert_non_null(strstr(plan->attach[0], "slot=\"0x06\""));
    g_autoptr(GBytes) stored = io_definition_fill(plan->next, NULL, NULL);
    assert_true(g_bytes_equal(stored, plan->started));
}

static void a_stopped_vm_gets_only_the_device(void **state)
{
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&(CliDeviceVm){.next = pc}, DISK("vdb", "virtio", ""));
    assert_value(plan->next, "concat(count(//disk), count(//address))", "20");
    assert_true(!plan->attach && !plan->waits && !plan->started);
}

static void a_pending_edit_stays_pending(void **state)
{
    const char *next = DOMAIN("pc-i440fx-7.2", DISK("vda", "virtio", "") DISK("vdb", "virtio", AT(0, 6)));
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&(CliDeviceVm){next, pc, pc_live}, DISK("vdc", "virtio", ""));
    assert_value(plan->next, "concat(count(//disk), count(//interface))", "30");
    assert_value(plan->started, "concat(count(//disk), count(//interface))", "21");
    assert_value(plan->started, "//disk[2]/address/@slot", "0x07");
}

static void a_pcie_port_takes_one_device(void **state)
{
    g_autoptr(CliDevicePlan) one = cli_device_plan(&(CliDeviceVm){q35, q35, q35_live}, NIC("0b", ""));
    assert_value(one->next, "concat(count(//controller), ' ', //interface/address/@bus)", "4 0x03");

    g_autofree char *next = text_of(one->next);
    g_autoptr(CliDevicePlan) two = cli_device_plan(&(CliDeviceVm){next, q35, q35_live}, NIC("0c", ""));
    assert_string_equal(two->waits, "the running VM has no free PCI slot");
    assert_true(!two->attach && !two->started);
    assert_value(two->next, "concat(count(//controller), count(//interface), count(//interface/address))", "421");
}

static void another_machine_type_gets_no_addresses(void **state)
{
    g_autoptr(CliDevicePlan) plan = cli_device_plan(&(CliDeviceVm){q35, pc, pc_live}, NIC("0b", ""));
    assert_non_null(strstr(plan->waits, "is pending"));
    assert_value(plan->next, "count(//address | //controller)", "0");
}

static void scsi_gets_a_controller_and_sata_waits(void **state)
{
    const CliDeviceVm vm = {pc, pc, pc_live};
    g_autoptr(CliDevicePlan) scsi = cli_device_plan(&vm, DISK("sdh", "scsi", ""));
    assert_int_equal(g_strv_length(scsi->attach), 2);
    assert_non_null(strstr(scsi->attach[0], "virtio-scsi"));
    assert_value(scsi->next, "concat(//disk[2]/address/@controller, //disk[2]/address/@unit)", "07");

    g_autofree char *next = text_of(scsi->next);
    g_autoptr(CliDevicePlan) second = cli_device_plan(&(CliDeviceVm){next, pc, pc_live}, DISK("sdi", "scsi", ""));
    assert_non_null(strstr(second->waits, "SCSI controller"));
    assert_value(second->next, "count(//controller[@type='scsi'])", "1");

    g_autoptr(CliDevicePlan) sata = cli_device_plan(&vm, DISK("sda", "sata", ""));
    assert_non_null(strstr(sata->waits, "SATA"));
}

static void a_new_disk_gets_a_free_name_and_unit(void **state)
{
    static const struct {
        const char *next, *live, *bus, *target;
    } rows[] = {
        {pc, NULL, "virtio", "vdb"},
        {pc, NULL, "scsi", "sda"},
        {pc, DOMAIN("pc", DISK("vdd", "virtio", "")), "virtio", "vde"},
        {pc, DOMAIN("pc", DISK("vdz", "virtio", "")), "virtio", "vdb"},
        {DOMAIN("pc", DISK("sda", "scsi", "<address type='drive' unit='2'/>")), NULL, "scsi", "sdd"},
        {DOMAIN("pc", DISK("sda", "scsi", "<address type='drive' unit='2'/>")), NULL, "sata", "sdb"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *target =
            cli_device_target(&(CliDeviceVm){.next = rows[i].next, .live = rows[i].live}, rows[i].bus, NULL);
        assert_string_equal(target, rows[i].target);
    }
    const char *imported = DOMAIN("pc", "<disk device='cdrom'><target bus='sata'/></disk>" DISK("sdb", "scsi", ""));
    assert_string_equal(cli_device_bus(&(CliDeviceVm){.next = imported}), "scsi");
    assert_string_equal(cli_device_bus(&(CliDeviceVm){.next = DOMAIN("pc", "")}), "virtio");
}

static void a_mac_address_is_unicast_and_new(void **state)
{
    static const char *const bad[] = {
        "", "52:54:00:00:00", "53:54:00:00:00:01", "00:00:00:00:00:00", "52:54:00:00:00:01\n", "52:54:00:00:00:0a"};
    const CliDeviceVm vm = {.next = pc};
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_null(cli_device_mac(&vm, bad[i], NULL));
    g_autofree char *typed = cli_device_mac(&vm, "00-50-56-AB-CD-EF", NULL), *drawn = cli_device_mac(&vm, NULL, NULL);
    assert_string_equal(typed, "00:50:56:ab:cd:ef");
    assert_true(g_str_has_prefix(drawn, "52:54:00:"));
}

static void a_disk_never_shrinks(void **state)
{
    static const struct {
        const char *typed;
        guint64 bytes; /* 0: refused */
    } rows[] = {{"20G", 20 * GIB}, {"+1G", 11 * GIB}, {"10G", 10 * GIB}, {"1G", 0}, {"-1G", 0}, {"+", 0}, {"++1G", 0},
        {"20", 0}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        CliGrowSize size = {0};
        guint64 bytes = 0;
        gboolean accepted = cli_grow_parse(rows[i].typed, &size, NULL) && cli_grow_target(size, 10 * GIB, &bytes, NULL);
        assert_int_equal(accepted, rows[i].bytes != 0);
        assert_int_equal(bytes, rows[i].bytes);
    }
}

#define STORAGE(type, rest) "<disk type='" type "'><target dev='vda'/>" rest "</disk>"

static void only_some_disks_can_grow(void **state)
{
    static const struct {
        const char *xml;
        gboolean in_pool, running, accepted;
    } rows[] = {
        {STORAGE("file", "<source file='/srv/a'/>"), FALSE, FALSE, TRUE},
        {STORAGE("file", "<source file='/srv/a'/><shareable/>"), TRUE, TRUE, FALSE},
        {STORAGE("file", "<source file='/srv/a'/><readonly/>"), TRUE, TRUE, FALSE},
        {STORAGE("block", "<source dev='/dev/vg/a'/>"), TRUE, FALSE, TRUE},
        {STORAGE("block", "<source dev='/dev/vg/a'/>"), FALSE, TRUE, FALSE},
        {STORAGE("block", "<driver type='qcow2'/><source dev='/dev/vg/a'/>"), TRUE, TRUE, FALSE},
        {STORAGE("network", "<source protocol='rbd' name='p/a'/>"), FALSE, TRUE, TRUE},
        {STORAGE("network", "<source protocol='rbd' name='p/a'/>"), FALSE, FALSE, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(DkDisk) disk = dk_disk_parse(rows[i].xml);
        assert_int_equal(cli_grow_check(disk, rows[i].in_pool, rows[i].running, NULL), rows[i].accepted);
    }
}

#define VARIABLES "/var/lib/libvirt/qemu/nvram/web1_VARS"

static void a_renamed_vm_keeps_its_uefi_variables(void **state)
{
    static const struct {
        const char *os;
        gboolean qcow2;
        const char *nvram;
    } rows[] = {
        {"<os/>", FALSE, ""},
        {"<os firmware='efi'/>", FALSE, VARIABLES ".fd"},
        {"<os firmware='efi'/>", TRUE, VARIABLES ".qcow2"},
        {"<os><loader type='pflash'/><nvram template='/t.fd'/></os>", FALSE, VARIABLES ".fd"},
        {"<os firmware='efi'><nvram>/srv/own.fd</nvram></os>", TRUE, "/srv/own.fd"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *old = g_strconcat("<domain><name>web1</name>", rows[i].os, "</domain>", NULL), *nvram = NULL;
        g_autoptr(GBytes) xml = cli_rename_definition(old, "R&D <1>", rows[i].qcow2, &nvram);
        assert_value(xml, "/domain/name", "R&D <1>");
        assert_value(xml, "//nvram", rows[i].nvram);
        assert_string_equal(nvram ? nvram : "", rows[i].nvram);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_interface_shifts_no_other_device),
        cmocka_unit_test(a_stopped_vm_gets_only_the_device),
        cmocka_unit_test(a_pending_edit_stays_pending),
        cmocka_unit_test(a_pcie_port_takes_one_device),
        cmocka_unit_test(another_machine_type_gets_no_addresses),
        cmocka_unit_test(scsi_gets_a_controller_and_sata_waits),
        cmocka_unit_test(a_new_disk_gets_a_free_name_and_unit),
        cmocka_unit_test(a_mac_address_is_unicast_and_new),
        cmocka_unit_test(a_disk_never_shrinks),
        cmocka_unit_test(only_some_disks_can_grow),
        cmocka_unit_test(a_renamed_vm_keeps_its_uefi_variables),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
