/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pure parts of `vm import`: OVF and VMX files, --network, and virt-v2v's messages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/ops/v2v/cli_v2v_domain.h"
#include "agent/ops/v2v/cli_v2v_log.h"

#include <string.h>

#define IMPORTS HA_SOURCE_DIR "/tests/unit/support/imports"

/* The sample with every @old replaced. */
static GBytes *sample(const char *name, const char *old, const char *new)
{
    g_autofree char *path = g_build_filename(IMPORTS, name, NULL), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    GString *changed = g_string_new(text);
    if (old)
        assert_true(g_string_replace(changed, old, new, 0) > 0);
    return g_string_free_to_bytes(changed);
}

static char *told(const CliV2vGuest *guest)
{
    assert_non_null(guest);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s %" G_GUINT64_FORMAT, guest->name, guest->mem_mib);
    for (guint i = 0; i < guest->disks->len; i++) {
        const CliV2vDisk *disk = guest->disks->pdata[i];
        g_string_append_printf(text, "|%s %" G_GUINT64_FORMAT, disk->file, disk->size_bytes >> 20);
    }
    for (guint i = 0; i < guest->nics->len; i++) {
        const CliV2vNic *nic = guest->nics->pdata[i];
        g_string_append_printf(text, "|%s %s", nic->network, nic->mac ? nic->mac : "-");
    }
    return g_string_free(text, FALSE);
}

static void an_ovf_is_read(void **state)
{
    static const char *const variants[][2] = {
        {NULL, NULL}, {"\n", "\r\n"}, {"<?xml", "\xef\xbb\xbf<?xml"}, {"00:50:56:8A:11:22", "0050568A1122"}};
    for (gsize i = 0; i < G_N_ELEMENTS(variants); i++) {
        g_autoptr(GBytes) text = sample("erp.ovf", variants[i][0], variants[i][1]);
        g_autoptr(CliV2vGuest) guest = cli_v2v_guest_of_ovf(text, NULL);
        g_autofree char *got = told(guest);
        assert_string_equal(got, "erp 384|erp-disk1.vmdk 2048|erp-disk2.vmdk 16|VM Network 00:50:56:8a:11:22|DMZ -");
    }
}

static void an_ovf_is_refused(void **state)
{
    static const char *const rows[][3] = {{"</Envelope>", "", "damaged"}, {"envelope/1", "envelope/2", "OVF 1.0"},
        {"VirtualSystem", "VirtualSystemCollection", "vApp"}, {" ovf:fileRef=\"file2\"", "", "no file for disk 2"},
        {"<Envelope ", "<!DOCTYPE Envelope []><Envelope ", "document type"}, {"Envelope", "domain", "no <Envelope>"}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GBytes) text = sample("erp.ovf", rows[i][0], rows[i][1]);
        g_autoptr(GError) error = NULL;
        assert_null(cli_v2v_guest_of_ovf(text, &error));
        assert_int_equal(error->code, CLI_EXIT_REFUSED);
        assert_non_null(strstr(error->message, rows[i][2]));
    }
}

static void a_vmx_is_read(void **state)
{
    static const char *const variants[][3] = {{NULL, NULL, "erp"}, {"\n", "\r\n", "erp"},
        {".encoding", "\xef\xbb\xbf.encoding", "erp"}, {"\"erp\"", "\"the |22new|22 one\"", "the \"new\" one"},
        {"UTF-8\"\n", "windows-1252\"\ndisplayName = \"x\"\n", "erp"},
        {"\"erp\"", "\"B\xfcro\"\n.encoding = \"windows-1252\"", "B\xc3\xbcro"}};
    for (gsize i = 0; i < G_N_ELEMENTS(variants); i++) {
        g_autoptr(GBytes) text = sample("erp.vmx", variants[i][0], variants[i][1]);
        g_autoptr(CliV2vGuest) guest = cli_v2v_guest_of_vmx(text, NULL);
        g_autofree char *got = told(guest);
        g_autofree char *expected = g_strconcat(variants[i][2],
            " 384|erp-disk1.vmdk 0|erp-disk2.vmdk 0|VM Network 00:50:56:8a:11:22|DMZ 00:50:56:01:02:03", NULL);
        assert_string_equal(got, expected);
    }
    g_autoptr(GBytes) other = sample("erp.ovf", NULL, NULL);
    assert_null(cli_v2v_guest_of_vmx(other, NULL));
}

static void networks_are_mapped(void **state)
{
    static const struct {
        const char *networks, *options, *expected; /* each separated by commas; "!" begins a part of the error */
    } rows[] = {
        {"", "", ""},
        {"LAN,LAN", "br0", "br0,br0"},
        {"LAN", "network=default", "network=default"},
        {"LAN,DMZ,LAN", "DMZ=br1,LAN=bridge=br0", "bridge=br0,br1,bridge=br0"},
        {"LAN,DMZ", "br0,DMZ=br1", "br0,br1"},
        {"vlan,vlan=7", "vlan=7=br7,vlan=br0", "br0,br7"},
        {"VM Network,Bob's", "", "!add --network 'VM Network=BRIDGE' --network 'Bob'\\''s=BRIDGE'"},
        {"LAN,DMZ", "br0", "!does not say which"},
        {"LAN", "LAN=br0,br1", "!does not say which"},
        {"LAN", "lan=br0", "!names none of the VM's networks; use --network 'LAN=BRIDGE'"},
        {"LAN", "LAN=br0,LAN=br1", "!second time"},
        {"", "br0", "!no network card"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliV2vGuest) guest = cli_v2v_guest_new();
        g_auto(GStrv) networks = g_strsplit(rows[i].networks, ",", -1), options = g_strsplit(rows[i].options, ",", -1);
        g_autoptr(GError) error = NULL;
        for (char **network = networks; *network; network++)
            cli_v2v_guest_add_nic(guest, *network, NULL);
        g_auto(GStrv) targets = cli_v2v_guest_map(guest, options, &error);
        g_autofree char *got = targets ? g_strjoinv(",", targets) : g_strdup(error->message);
        if (*rows[i].expected == '!' ? !error || !strstr(got, rows[i].expected + 1)
                                     : !g_str_equal(got, rows[i].expected))
            fail_msg("expected %s, got %s", rows[i].expected, got);
    }
}

/* Most of these need Windows or a full disk, so they are not recorded: the words are those that both releases' programs
 * contain. */
static void failures_get_a_remedy(void **state)
{
    static const char *const rows[][3] = {
        {"", "unable to mount the disk image for writing. Windows Hibernation or Fast Restart.\\n\\nOriginal error",
            "Fast Restart; start the original VM, turn off Fast Startup"},
        {"", "One of rhsrvany.exe or pvvxsvc.exe is missing", "; install the package rhsrvany"},
        {"", "OVF references file x which was not found in the OVA archive", "; unpack the OVA"},
        {"nbdcopy: write: No space left on device", "nbdcopy command failed, see earlier error messages",
            "(nbdcopy: write: No space left on device); free some space"},
        {"", "something; new\\u001b[2J", "virt-v2v failed: something, new"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(CliV2vLog) log = {0};
        g_autofree char *line = g_strdup_printf("{ \"message\": \"%s\", \"type\": \"error\" }", rows[i][1]),
                        *text = NULL;
        assert_int_equal(cli_v2v_log_line(&log, rows[i][0], &text), CLI_V2V_LINE_OTHER);
        assert_int_equal(cli_v2v_log_line(&log, line, &text), CLI_V2V_LINE_OTHER);
        text = cli_v2v_log_failure(&log, "exit code 1");
        if (!strstr(text, rows[i][2]) || strpbrk(text, "\n\033"))
            fail_msg("expected %s in: %s", rows[i][2], text);
    }
    g_auto(CliV2vLog) log = {0};
    g_autofree char *warning = NULL, *none = NULL;
    assert_int_equal(
        cli_v2v_log_line(&log, "{ \"message\": \"there are no virtio drivers\", \"type\": \"warning\" }", &warning),
        CLI_V2V_LINE_WARNING);
    assert_non_null(strstr(warning, "--drivers"));
    assert_int_equal(cli_v2v_log_line(&log, "Out of memory", &none), CLI_V2V_LINE_OTHER);
    g_autofree char *killed = cli_v2v_log_failure(&log, "killed by signal 9");
    assert_true(g_str_has_prefix(killed, "virt-v2v failed: killed by signal 9 (Out of memory); "));
}

static void the_definition_must_have_all_of_the_guest(void **state)
{
    g_autoptr(GBytes) ovf = sample("erp.ovf", NULL, NULL), one_disk = sample("debian12/virt-v2v-disk.xml", NULL, NULL);
    g_autoptr(CliV2vGuest) guest = cli_v2v_guest_of_ovf(ovf, NULL);
    g_autoptr(GError) error = NULL;
    assert_null(cli_v2v_domain_new(one_disk, guest, "erp", "0", FALSE, &error));
    assert_non_null(strstr(error->message, "1 of the VM's 2 disks and 1 of its 2 network cards"));
}

static void windows_keeps_local_time(void **state)
{
    g_autoptr(GBytes) ovf = sample("erp.ovf", NULL, NULL);
    g_autoptr(GBytes) xml = sample("debian12/virt-v2v-local.xml", "debian.org/debian/12", "microsoft.com/win/10");
    g_autoptr(CliV2vGuest) guest = cli_v2v_guest_of_ovf(ovf, NULL);
    g_autoptr(xmlDoc) doc = cli_v2v_domain_new(xml, guest, "erp", "0", FALSE, NULL);
    assert_true(io_xml_attr_is(io_xml_child(io_xml_root(doc), "clock"), "offset", "localtime"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_ovf_is_read),
        cmocka_unit_test(an_ovf_is_refused),
        cmocka_unit_test(a_vmx_is_read),
        cmocka_unit_test(networks_are_mapped),
        cmocka_unit_test(failures_get_a_remedy),
        cmocka_unit_test(the_definition_must_have_all_of_the_guest),
        cmocka_unit_test(windows_keeps_local_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
