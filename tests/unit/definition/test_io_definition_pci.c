/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record of a VM's PCI devices, and what a host with a given /sys makes of it. */
#include "agent/definition/io_definition_judge.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/definition/io_device_pci.h"
#include "agent/io/storage/io_host_probe.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/lvm_bench.h"

#include <unistd.h>

#define SLOT "0000:65:00.0"
#define IN_SLOT "sys/bus/pci/devices/" SLOT "/"
#define ADDRESS "<address type='pci' bus='0x65' slot='0' function='0'/>"
#define HOSTDEV "<hostdev type='pci'><source>" ADDRESS "</source></hostdev>"

static void plug(const char *vendor, const char *device)
{
    put(IN_SLOT "config", "");
    put(IN_SLOT "vendor", vendor);
    put(IN_SLOT "device", device);
}

static GBytes *domain(const char *metadata, const char *devices)
{
    char *text = g_strconcat("<domain><name>a</name><uuid>00000000-0000-0000-0000-000000000001</uuid>"
                             "<memory>1024</memory>",
        metadata, "<devices>", devices, "</devices></domain>", NULL);
    return g_bytes_new_take(text, strlen(text));
}

static gboolean all_shared(const char *path)
{
    return TRUE;
}

/* What hactld's probes and the resource agent say. @part: NULL: both accept this host. */
static void assert_host(GBytes *xml, const char *part)
{
    const char *text = g_bytes_get_data(xml, NULL);
    g_autoptr(HaNeeds) needs = io_definition_parse(text, strlen(text), all_shared, NULL);
    char *lack = NULL;
    for (guint i = 0; i < needs->storage->len && !lack; i++) {
        assert_true(ha_needs_is_hosts(needs->storage->pdata[i]));
        lack = io_host_probe(root, needs->storage->pdata[i]);
    }
    assert_says(lack, part);
    assert_says(io_definition_pci_refusal(text, root), part);
}

static void every_kind_of_device_is_compared(void **state)
{
    static const char *const kinds[] = {HOSTDEV, "<interface type='hostdev'><source>" ADDRESS "</source></interface>",
        "<disk type='nvme'><source type='pci' namespace='1'>" ADDRESS "</source><target dev='vdb'/></disk>"};
    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autoptr(GBytes) given = domain("", kinds[i]);
        plug("0x10de\n", "0x2204\n");
        g_autoptr(GBytes) xml = io_definition_pci_accept(given, root);
        assert_host(xml, NULL);
        plug("0x1000\n", "0x0097\n");
        assert_host(xml, "the PCI device at " SLOT " is 1000:0097, but the VM needs 10de:2204");
        plug("0x10de\n", "");
        assert_host(xml, "is unknown");
        assert_host(given, NULL); /* as an earlier release has stored it */
    }
}

static void a_second_model_is_added_once(void **state)
{
    g_autoptr(GBytes) given = domain("<metadata><o:own xmlns:o='urn:own'/></metadata>", HOSTDEV);
    g_autoptr(GBytes) nothing = io_definition_pci_accept(given, root);
    assert_true(g_bytes_equal(nothing, given));
    plug("0x10de\n", "0x2204\n");
    g_autoptr(GBytes) first = io_definition_pci_accept(given, root);
    plug("0x10de\n", "0x2206\n");
    g_autoptr(GBytes) both = io_definition_pci_accept(first, root), again = io_definition_pci_accept(both, root);
    assert_true(g_bytes_equal(both, again));
    assert_non_null(strstr(g_bytes_get_data(both, NULL), "<o:own"));
    assert_host(both, NULL);
    plug("0x10de\n", "0x2208\n");
    assert_host(both, "needs 10de:2204 or 10de:2206");
}

static void an_edited_record_is_understood(void **state)
{
    g_autoptr(GBytes) xml = domain("<metadata><x:devices xmlns:x='urn:hactl:pci:1'><device address='" SLOT
                                   "' id='10DE:2204, ../x 10de:2206'/></x:devices></metadata>",
        HOSTDEV "<hostdev type='usb'><source><address bus='1' device='2'/></source></hostdev>");
    g_autoptr(GPtrArray) devices = io_definition_pci_read(xml);
    assert_int_equal(devices->len, 1);
    assert_string_equal(io_definition_pci_find(devices, SLOT)->ids, "10de:2204,10de:2206");
}

static void a_missing_record_is_a_warning(void **state)
{
    static const IoDefinitionHost host = {.is_shared = all_shared};
    g_autoptr(GBytes) xml = domain("", HOSTDEV);
    g_autoptr(IoDefinitionVerdict) verdict =
        io_definition_judge(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml), &host, FALSE);
    guint n = 0;
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        n += finding->severity == HA_FINDING_WARNING && strstr(finding->remedy, "hactl vm set a --accept-pci");
    }
    assert_int_equal(n, 1);
}

static void bind_to(const char *driver)
{
    g_autofree char *link = in_root(IN_SLOT "driver");
    g_unlink(link);
    assert_int_equal(symlink(driver, link), 0);
}

static void a_hosts_own_controller_is_recognized(void **state)
{
    put(IN_SLOT "class", "0x010700\n");
    assert_false(io_device_pci_is_hosts(root, SLOT));
    bind_to("../drivers/vfio-pci");
    assert_false(io_device_pci_is_hosts(root, SLOT));
    bind_to("../drivers/mpt3sas");
    assert_true(io_device_pci_is_hosts(root, SLOT));
    put(IN_SLOT "class", "0x030000\n");
    assert_false(io_device_pci_is_hosts(root, SLOT));
    put(IN_SLOT "class", "0x020000\n");
    assert_true(io_device_pci_is_hosts(root, SLOT));
    put(IN_SLOT "physfn", "");
    assert_false(io_device_pci_is_hosts(root, SLOT));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        BENCH_TEST(every_kind_of_device_is_compared),
        BENCH_TEST(a_second_model_is_added_once),
        BENCH_TEST(an_edited_record_is_understood),
        BENCH_TEST(a_missing_record_is_a_warning),
        BENCH_TEST(a_hosts_own_controller_is_recognized),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
