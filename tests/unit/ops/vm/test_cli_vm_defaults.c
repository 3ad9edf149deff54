/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What every new VM gets, what --network means, and what a failed request has left. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_xml.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/vm/cli_balloon.h"
#include "agent/ops/vm/cli_vm_add.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "tests/unit/support/cli_fixture.h"
#include "tests/unit/support/xpath_count.h"

#include <string.h>

static xmlDoc *completed(const char *xml)
{
    g_autoptr(GBytes) given = g_bytes_new(xml, strlen(xml));
    g_autoptr(GBytes) once = cli_vm_defaults_complete(given, NULL);
    assert_non_null(once);
    g_autoptr(GBytes) twice = cli_vm_defaults_complete(once, NULL);
    assert_true(g_bytes_equal(once, twice));
    return io_xml_parse(g_bytes_get_data(once, NULL), (gssize)g_bytes_get_size(once), NULL);
}

static void a_bare_definition_is_completed(void **state)
{
    g_autoptr(xmlDoc) doc =
        completed("<domain type='kvm'><name>B\xc3\xbcro &amp; co</name><vcpu>2</vcpu><on_reboot>destroy</on_reboot>"
                  "<os><type machine='q35'>hvm</type></os><devices><emulator>/usr/bin/kvm</emulator>"
                  "<disk device='disk'><driver cache='writeback'/></disk><disk/><disk device='cdrom'/>"
                  "</devices></domain>");
    assert_int_equal(count(doc, "/domain[name='B\xc3\xbcro & co']/vcpu[@current='2'][.='8']"), 1);
    assert_int_equal(count(doc, "//on_reboot | //emulator"), 0);
    assert_int_equal(count(doc, "//disk/driver[@cache='none']"), 2);
    assert_int_equal(count(doc, "//channel/target[@name='org.qemu.guest_agent.0']"), 1);
    assert_int_equal(count(doc, "//serial[@type='pty']"), 1);
    assert_int_equal(count(doc, "//controller[1][@model='pcie-root']"), 1);
    assert_int_equal(count(doc, "//controller[@model='pcie-root-port']"), CLI_VM_PCIE_PORTS);
}

static void what_is_there_stays(void **state)
{
    g_autoptr(xmlDoc) doc = completed("<domain><vcpu>2</vcpu><cpu><topology sockets='1' cores='2'/></cpu>"
                                      "<os><type machine='pc'>hvm</type></os><devices><console type='pty'/></devices>"
                                      "</domain>");
    assert_int_equal(count(doc, "//vcpu[.='2'][not(@current)]"), 1);
    assert_int_equal(count(doc, "//serial | //controller"), 0);
    g_autoptr(xmlDoc) large = completed("<domain><vcpu>12</vcpu></domain>");
    assert_int_equal(count(large, "//vcpu[.='12'][not(@current)]"), 1);
}

static void uefi_variables_are_not_named_after_the_vm(void **state)
{
    static const char *const rows[][2] = {
        {"<os/>", "/domain[not(os/nvram)]"},
        {"<os firmware='efi'/>", "//nvram[.='/var/lib/libvirt/qemu/nvram/1234_VARS.fd']"},
        {"<os><loader type='pflash'/><nvram template='/t.fd'/></os>", "//nvram[@template][contains(., '/1234_VARS')]"},
        {"<os firmware='efi'><nvram>/srv/own.fd</nvram></os>", "//nvram[.='/srv/own.fd']"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *xml = g_strconcat("<domain><name>web1</name><uuid>1234</uuid>", rows[i][0], "</domain>", NULL);
        g_autoptr(xmlDoc) doc = completed(xml);
        assert_int_equal(count(doc, rows[i][1]), 1);
    }
}

static void networks_are_chosen(void **state)
{
    static const struct {
        const char *node1, *node2, *networks, *wish;
        const char *expected; /* "KIND NAME", then the beginning of a warning; or the beginning of an error */
    } rows[] = {
        {"br0 virbr0 docker0", "br0 virbr0 docker0", "default", NULL, "bridge br0."},
        {"br0 br1", "br0", "", NULL, "bridge br0."},
        {"br0 br1", "br0 br1", "default", NULL, "the hosts have several bridges (br0, br1)"},
        {"virbr0", "virbr0", "default", NULL, "network default.the hosts have no bridge in common"},
        {"br0", "br1", "", NULL, "the hosts have no bridge in common"},
        {"br0", "br1", "", "br1", "bridge br1.there is no bridge br1 on node1"},
        {"lan", "lan", "lan", "lan", "bridge lan."},
        {"lan", "lan", "lan", "network=lan", "network lan."},
        {"br0", "br0", "lan", "bridge=lan",
            "network bridge=lan not found (bridges: br0, active libvirt networks: lan)"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliFixture) fixture = cli_fixture_new();
        g_auto(GStrv) first = g_strsplit(rows[i].node1, " ", -1), second = g_strsplit(rows[i].node2, " ", -1);
        g_auto(GStrv) networks = g_strsplit(rows[i].networks, " ", -1);
        Hactl__Report *one = cli_fixture_node(fixture, "node1")->report;
        Hactl__Report *two = cli_fixture_node(fixture, "node2")->report;
        cli_fixture_node(fixture, "node3")->report = NULL;
        one->bridges = first;
        one->n_bridges = g_strv_length(first);
        two->bridges = second;
        two->n_bridges = g_strv_length(second);
        g_autoptr(GError) error = NULL;
        g_autoptr(CliVmNetwork) network =
            cli_vm_network_choose(&fixture->view, (const char *const *)networks, rows[i].wish, &error);
        g_autofree char *got = network ? g_strdup_printf("%s %s.%s", network->bridge ? "bridge" : "network",
                                             network->name, network->warning ? network->warning : "")
                                       : g_strdup(error->message);
        gboolean whole = g_str_has_suffix(rows[i].expected, ".");
        if (whole ? !g_str_equal(got, rows[i].expected) : !g_str_has_prefix(got, rows[i].expected))
            fail_msg("row %zu: %s", i, got);
    }
}

static void only_a_refusal_shows_that_nothing_was_added(void **state)
{
    static const struct {
        CliExit exit;
        CliVmAddState left;
    } rows[] = {{CLI_EXIT_REFUSED, CLI_VM_ADD_NO}, {CLI_EXIT_NOT_QUORATE, CLI_VM_ADD_NO},
        {CLI_EXIT_FAILED, CLI_VM_ADD_UNKNOWN}, {CLI_EXIT_TIMEOUT, CLI_VM_ADD_UNKNOWN},
        {CLI_EXIT_UNREACHABLE, CLI_VM_ADD_UNKNOWN}, {CLI_EXIT_INTERRUPTED, CLI_VM_ADD_UNKNOWN}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = g_error_new_literal(CLI_ERROR, (gint)rows[i].exit, "failed");
        assert_int_equal(cli_vm_add_state_after(error), rows[i].left);
    }
}

static void free_page_reporting_is_enabled_where_it_suits(void **state)
{
    static const struct {
        const char *xml;
        gboolean by_default, on_request;
    } rows[] = {
        {"", TRUE, TRUE},
        {"<devices><memballoon model='virtio'/><hostdev type='usb'/></devices>", TRUE, TRUE},
        {"<devices><memballoon model='none'/></devices>", FALSE, TRUE},
        {"<devices><memballoon model='virtio' freePageReporting='off'/></devices>", FALSE, TRUE},
        {"<memoryBacking><hugepages/></memoryBacking>"},
        {"<memoryBacking><locked/></memoryBacking>"},
        {"<memoryBacking><allocation mode='immediate'/></memoryBacking>"},
        {"<memoryBacking><access mode='shared'/></memoryBacking>"},
        {"<devices><hostdev type='pci'/></devices>"},
        {"<devices><interface type='hostdev'/></devices>"},
        {"<launchSecurity type='sev'/>"},
        {"<cputune><vcpusched vcpus='0' scheduler='fifo'/></cputune>"},
    };
    static const char enabled[] = "//memballoon[@model='virtio'][@freePageReporting='on']";
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *xml = g_strconcat("<domain>", rows[i].xml, "</domain>", NULL);
        g_autoptr(xmlDoc) doc = completed(xml);
        g_autoptr(GBytes) given = g_bytes_new(xml, strlen(xml));
        g_autoptr(GError) error = NULL;
        g_autoptr(GBytes) on = cli_balloon_set(given, TRUE, &error);
        assert_int_equal(count(doc, enabled), rows[i].by_default);
        assert_int_equal(g_error_matches(error, CLI_ERROR, CLI_EXIT_REFUSED), !rows[i].on_request);
        if (!on)
            continue;
        g_autoptr(GBytes) off = cli_balloon_set(on, FALSE, NULL);
        g_autoptr(xmlDoc) with = io_xml_parse(g_bytes_get_data(on, NULL), (gssize)g_bytes_get_size(on), NULL);
        g_autoptr(xmlDoc) without = io_xml_parse(g_bytes_get_data(off, NULL), (gssize)g_bytes_get_size(off), NULL);
        assert_int_equal(count(with, enabled), 1);
        assert_int_equal(count(without, "//memballoon[not(@freePageReporting)]"), 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(free_page_reporting_is_enabled_where_it_suits),
        cmocka_unit_test(a_bare_definition_is_completed),
        cmocka_unit_test(what_is_there_stays),
        cmocka_unit_test(uefi_variables_are_not_named_after_the_vm),
        cmocka_unit_test(networks_are_chosen),
        cmocka_unit_test(only_a_refusal_shows_that_nothing_was_added),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
