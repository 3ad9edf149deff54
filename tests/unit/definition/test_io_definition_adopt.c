/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The real outputs of virt-install and virt-v2v (tests/unit/support/imports) become definitions that hactl accepts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_xml.h"
#include "agent/definition/io_definition_adopt.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_definition_judge.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"
#include "agent/io/libvirt/io_libvirt_volume.h"

#include <string.h>

#define IMPORTS HA_SOURCE_DIR "/tests/unit/support/imports"
#define URI "test://" IMPORTS "/libvirt.xml"
#define UUID "6695eb01-f6a4-8304-79aa-97f2502e193f"

static const char *const releases[] = {"debian12", "debian13"};
static virConnectPtr conn;

static GBytes *bytes_of(const char *text)
{
    return g_bytes_new(text, strlen(text));
}

static char *text_of(GBytes *bytes)
{
    assert_non_null(bytes);
    return g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes));
}

static GBytes *recorded(const char *release, const char *name)
{
    g_autofree char *path = g_strdup_printf(IMPORTS "/%s/%s.xml", release, name), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    return bytes_of(text);
}

static GBytes *adopt(GBytes *xml, GError **error)
{
    g_autoptr(GBytes) single = io_definition_single(xml, error);
    g_autoptr(GBytes) resolved = single ? io_libvirt_volumes_resolve(conn, single, error) : NULL;
    return resolved ? io_definition_put_uuid(resolved, UUID) : NULL;
}

static gboolean is_shared(const char *path)
{
    return TRUE;
}

static void real_outputs_are_accepted(void **state)
{
    static const struct {
        const char *name, *first_disk;
        gboolean unchanged;
    } rows[] = {{"virt-install-import", "/srv/images/web1.qcow2", TRUE},
        {"virt-install-uefi", "/srv/images/web1.qcow2", TRUE}, {"virt-install-iso", "/srv/images/web1.qcow2", FALSE},
        {"virt-install-volume", "/srv/images/web1.qcow2", FALSE},
        {"virt-v2v-local", "/var/tmp/hactl-import-*/guest-sda", FALSE},
        {"virt-v2v-libvirt", "/srv/images/erp1?-sda", FALSE}};
    static const IoDefinitionHost host = {.is_shared = is_shared};
    for (gsize i = 0; i < G_N_ELEMENTS(releases) * G_N_ELEMENTS(rows); i++) {
        gsize row = i % G_N_ELEMENTS(rows);
        g_autoptr(GBytes) given = recorded(releases[i / G_N_ELEMENTS(rows)], rows[row].name);
        g_autoptr(GBytes) adopted = adopt(given, NULL), again = adopt(adopted, NULL);
        g_autofree char *text = text_of(adopted);
        g_autoptr(IoDefinitionVerdict) verdict = io_definition_judge(text, strlen(text), &host, FALSE);
        if (verdict->severity != HA_FINDING_NOTE)
            fail_msg("%s: %s", rows[row].name, ((const HaFinding *)verdict->findings->pdata[0])->text);
        assert_true(verdict->live);
        assert_true(
            g_pattern_match_simple(rows[row].first_disk, ((const IoDefinitionItem *)verdict->disks->pdata[0])->source));
        assert_int_equal(g_bytes_equal(given, adopted), rows[row].unchanged);
        assert_true(g_bytes_equal(adopted, again));
    }
}

static void an_installation_boots_from_the_disk_and_then_from_its_iso(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(releases); i++) {
        g_autoptr(GBytes) given = recorded(releases[i], "virt-install-iso"), single = io_definition_single(given, NULL);
        g_autofree char *text = text_of(single);
        assert_non_null(strstr(text, "hvm</type>\n    <boot dev=\"hd\"/>\n    <boot dev=\"cdrom\"/>\n  </os>"));
        assert_non_null(strstr(text, "<source file=\"/srv/images/install.iso\"/>"));
        assert_null(strstr(text, "on_reboot"));
    }
}

static void assert_refused(GBytes *xml, const char *words)
{
    g_autoptr(GError) error = NULL;
    assert_null(adopt(xml, &error));
    if (!strstr(error->message, words) || !strstr(error->message, "; "))
        fail_msg("expected \"%s\" and a remedy in: %s", words, error->message);
}

static void other_pairs_are_refused(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(releases); i++) {
        g_autoptr(GBytes) seeded = recorded(releases[i], "virt-install-cloud-init");
        assert_refused(seeded, "temporary file of virt-install");
    }
    g_autoptr(GBytes) kernel =
        bytes_of("<domain><name>a</name><os><kernel>/k</kernel></os></domain><domain><name>a</name></domain>");
    assert_refused(kernel, "temporary file of virt-install");
    g_autoptr(GBytes) two = bytes_of("<domain><!-- </domain> --><name>a</name></domain>\r\n"
                                     "<?xml version='1.0'?><domain><name>b</name></domain>");
    assert_refused(two, "two VMs");
}

static void what_is_no_definition_is_left_to_the_parser(void **state)
{
    static const char *const texts[] = {"", "</domain>", "<domain><name>a</name></domain><domain>", "<domain/>",
        "<domain><name>a</name></domain><domain><name>a</name></domain><domain><name>a</name></domain>"};
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(GBytes) given = bytes_of(texts[i]), adopted = adopt(given, NULL);
        assert_true(g_bytes_equal(given, adopted));
    }
}

static void mac_addresses_wait_for_the_uuid(void **state)
{
    g_autoptr(GBytes) given = bytes_of("<domain><name>a</name><uuid/><devices><interface/></devices></domain>");
    g_autoptr(GBytes) early = io_definition_fill(given, NULL, NULL), identified = io_definition_put_uuid(given, UUID);
    g_autoptr(GBytes) filled = io_definition_fill(identified, NULL, NULL);
    g_autofree char *uuid = io_definition_uuid(filled), *text = text_of(filled);
    assert_true(g_bytes_equal(early, given));
    assert_string_equal(uuid, UUID);
    assert_non_null(strstr(text, "<mac address=\"52:54:00:"));
}

static GBytes *with_volume(const char *source)
{
    g_autofree char *text =
        g_strdup_printf("<domain><devices><disk type='volume'><source %s/></disk></devices></domain>", source);
    return bytes_of(text);
}

static void volumes_become_paths(void **state)
{
    g_autoptr(GBytes) logical = with_volume("pool='vg0' volume='web1' mode='host'"), resolved = adopt(logical, NULL);
    g_autofree char *text = text_of(resolved);
    assert_non_null(strstr(text, "<disk type=\"block\"><source dev=\"/dev/vg0/web1\"/></disk>"));

    static const char *const rows[][2] = {{"pool='nowhere' volume='web1'", "storage pool nowhere"},
        {"pool='images' volume='lost'", "'virsh vol-list images'"}, {"pool='ceph' volume='web1'", "type network"},
        {"pool='vg0' volume='web1' mode='direct'", "mode='direct'"}, {"pool='images'", "no volume"},
        {"pool='images' volume='web1.qcow2'", "does not state its format"}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GBytes) xml = with_volume(rows[i][0]);
        assert_refused(xml, rows[i][1]);
    }
}

static void on_xml(const char *xml, const GError *error, gpointer data)
{
    *(char **)data = g_strdup(xml ? xml : error->message);
}

static void ignore(gpointer data)
{
}

/* What hactld reads for `vm add --from-libvirt`. */
static void a_domain_is_taken_over_with_paths_unless_it_runs(void **state)
{
    static const char *const rows[][2] = {
        {"defined", "<source file=\"/srv/images/web1.qcow2\"/>"}, {"running", "run 'virsh shutdown running'"}};
    IoLibvirtOptions options;
    io_libvirt_options_init(&options);
    options.uri = URI;
    options.deadline_ms = 60000;
    IoLibvirt *io = io_libvirt_new(&options, &(IoLibvirtHandler){.changed = ignore}, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *answer = NULL;
        io_libvirt_domain_xml(io, rows[i][0], on_xml, &answer);
        while (!answer)
            g_main_context_iteration(NULL, TRUE);
        if (!strstr(answer, rows[i][1]))
            fail_msg("expected %s in: %s", rows[i][1], answer);
    }
    io_libvirt_free(io);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(real_outputs_are_accepted),
        cmocka_unit_test(an_installation_boots_from_the_disk_and_then_from_its_iso),
        cmocka_unit_test(other_pairs_are_refused),
        cmocka_unit_test(what_is_no_definition_is_left_to_the_parser),
        cmocka_unit_test(mac_addresses_wait_for_the_uuid),
        cmocka_unit_test(volumes_become_paths),
        cmocka_unit_test(a_domain_is_taken_over_with_paths_unless_it_runs),
    };
    g_autofree char *reason = NULL;
    conn = io_libvirt_open(URI, &reason);
    if (!conn)
        g_error("%s", reason);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    virConnectClose(conn);
    return failed;
}
