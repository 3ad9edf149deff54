/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_fill.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define DOMAIN(uuid, machine, devices)                                                                                 \
    "<domain type='kvm'><name>a</name><uuid>" uuid "</uuid><os><type arch='x86_64'" machine                            \
    ">hvm</type></os><devices>" devices "</devices></domain>"
#define ONE "6695eb01-f6a4-8304-79aa-97f2502e193f"
#define TWO "7695eb01-f6a4-8304-79aa-97f2502e193f"

static char *fill(const char *text, const char *machine)
{
    g_autoptr(GBytes) xml = g_bytes_new_static(text, strlen(text));
    g_autoptr(GBytes) filled = io_definition_fill(xml, machine, NULL);

    assert_non_null(filled);
    return g_strndup(g_bytes_get_data(filled, NULL), g_bytes_get_size(filled));
}

/* Without its own a guest would get another card at each start, and another address. */
static void interfaces_get_a_mac_that_stays(void **state)
{
    static const char *const text = DOMAIN(ONE, "", "<interface type='user'/><interface type='user'/>");
    g_autofree char *first = fill(text, NULL), *again = fill(text, NULL);
    g_autofree char *other = fill(DOMAIN(TWO, "", "<interface type='user'/><interface type='user'/>"), NULL);
    const char *mac = strstr(first, "<mac address=\"52:54:00:");

    assert_non_null(mac);
    const char *next = strstr(mac + 1, "<mac address=\"52:54:00:");
    assert_non_null(next);
    assert_true(strncmp(mac, next, 31) != 0);
    assert_string_equal(first, again);
    assert_true(strncmp(mac, strstr(other, "<mac "), 31) != 0);
}

/* With another one at each start Windows takes itself for a restored snapshot. */
static void an_empty_genid_gets_a_value_that_stays(void **state)
{
    static const char *const text = "<domain><uuid>" ONE "</uuid><genid/></domain>";
    g_autofree char *first = fill(text, NULL), *again = fill(text, NULL);
    g_autofree char *other = fill("<domain><uuid>" TWO "</uuid><genid> </genid></domain>", NULL);
    g_autofree char *given = fill("<domain><uuid>" ONE "</uuid><genid>" TWO "</genid></domain>", NULL);
    const char *id = strstr(first, "<genid>"), *others = strstr(other, "<genid>");

    assert_non_null(id);
    assert_non_null(others);
    g_autofree char *value = g_strndup(id + strlen("<genid>"), strlen(ONE));
    assert_true(g_uuid_string_is_valid(value));
    assert_string_not_equal(value, ONE);
    assert_string_equal(first, again);
    assert_true(strncmp(id, others, strlen("<genid>" ONE)) != 0);
    assert_non_null(strstr(given, "<genid>" TWO "</genid>"));
}

static void a_tpm_keeps_its_content(void **state)
{
    g_autofree char *filled = fill(DOMAIN(ONE, "", "<tpm><backend type='emulator' version='2.0'/></tpm>"), NULL);
    g_autofree char *told = fill(DOMAIN(ONE, "", "<tpm><backend type='emulator' persistent_state='no'/></tpm>"), NULL);

    assert_non_null(strstr(filled, "persistent_state=\"yes\""));
    assert_non_null(strstr(told, "persistent_state='no'"));
}

static void an_alias_gets_its_full_name(void **state)
{
    g_autofree char *alias = fill(DOMAIN(ONE, " machine='q35'", ""), "pc-q35-7.2");
    g_autofree char *none = fill(DOMAIN(ONE, "", ""), "pc-i440fx-7.2");
    g_autofree char *full = fill(DOMAIN(ONE, " machine='pc-q35-6.2'", ""), "pc-q35-7.2");

    assert_non_null(strstr(alias, "machine=\"pc-q35-7.2\""));
    assert_non_null(strstr(none, "machine=\"pc-i440fx-7.2\""));
    assert_non_null(strstr(full, "machine='pc-q35-6.2'"));
}

static void an_alias_keeps_the_machine_that_the_vm_is(void **state)
{
    static const struct {
        const char *old, *new, *kept;
    } rows[] = {
        {DOMAIN(ONE, " machine='pc-q35-7.2'", ""), DOMAIN(ONE, " machine='q35'", ""), "pc-q35-7.2"},
        {DOMAIN(ONE, " machine='pc-q35-7.2'", ""), DOMAIN(ONE, " machine='pc'", ""), NULL},
        {DOMAIN(ONE, " machine='pc-q35-7.2'", ""), DOMAIN(ONE, "", ""), NULL},
        {DOMAIN(ONE, " machine='pc-i440fx-6.2'", ""), DOMAIN(ONE, " machine='pc'", ""), "pc-i440fx-6.2"},
        {DOMAIN(ONE, " machine='pc-i440fx-6.2'", ""), DOMAIN(ONE, "", ""), "pc-i440fx-6.2"},
        {DOMAIN(ONE, " machine='virt-8.0'", ""), DOMAIN(ONE, " machine='virt'", ""), "virt-8.0"},
        {DOMAIN(ONE, " machine='pc-q35-7.2'", ""), DOMAIN(ONE, " machine='pc-q35-8.0'", ""), NULL},
        {DOMAIN(ONE, " machine='q35'", ""), DOMAIN(ONE, " machine='q35'", ""), NULL},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GBytes) old = g_bytes_new_static(rows[i].old, strlen(rows[i].old));
        g_autoptr(GBytes) new = g_bytes_new_static(rows[i].new, strlen(rows[i].new));
        g_autofree char *kept = io_definition_machine_kept(old, new);
        if (g_strcmp0(kept, rows[i].kept) != 0)
            fail_msg("row %zu: %s", i, kept ? kept : "none");
    }
}

/* Its hash is its identity. */
static void a_complete_definition_stays_as_it_is(void **state)
{
    static const char *const text = "<!-- mine -->\r\n" DOMAIN(
        ONE, " machine='pc-q35-6.2'", "<interface type='user'>\t<mac address='52:54:00:00:00:01'/></interface>") "\n";
    g_autofree char *filled = fill(text, NULL);

    assert_string_equal(filled, text);
}

static void libvirts_answer_is_read(void **state)
{
    g_autofree char *machine = io_definition_machine_read(
        "<domainCapabilities><path>/usr/bin/q</path><domain>kvm</domain><machine>pc-q35-7.2</machine>"
        "</domainCapabilities>");
    g_autofree char *arch = NULL, *virt = NULL, *alias = NULL;

    assert_string_equal(machine, "pc-q35-7.2");
    assert_null(io_definition_machine_read("nonsense"));
    assert_true(io_definition_machine(DOMAIN(ONE, " machine='q35'", ""), &arch, &virt, &alias, NULL));
    assert_string_equal(arch, "x86_64");
    assert_string_equal(virt, "kvm");
    assert_string_equal(alias, "q35");
}

/* hactl reads over them, and libvirt takes them for a part of the name, or for no number. */
static void blanks_around_names_and_numbers_go(void **state)
{
    g_autofree char *got =
        fill("<domain type=' kvm'><name>\n  web 1 </name><uuid> " ONE "</uuid><memory unit='MiB '> 64 </memory>"
             "<title> My VM </title><os><type machine='pc-q35-7.2'>hvm</type><cmdline> a  b </cmdline></os>"
             "<devices><disk><source file=' /srv/a b.img '/></disk><graphics passwd=' x '/></devices></domain>",
            NULL);

    assert_string_equal(got,
        "<domain type=\"kvm\"><name>web 1</name><uuid>" ONE "</uuid><memory unit=\"MiB\">64</memory>"
        "<title> My VM </title><os><type machine=\"pc-q35-7.2\">hvm</type><cmdline> a  b </cmdline></os>"
        "<devices><disk><source file=\"/srv/a b.img\"/></disk><graphics passwd=\" x \"/></devices></domain>");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(interfaces_get_a_mac_that_stays),
        cmocka_unit_test(an_empty_genid_gets_a_value_that_stays),
        cmocka_unit_test(a_tpm_keeps_its_content),
        cmocka_unit_test(blanks_around_names_and_numbers_go),
        cmocka_unit_test(an_alias_gets_its_full_name),
        cmocka_unit_test(an_alias_keeps_the_machine_that_the_vm_is),
        cmocka_unit_test(a_complete_definition_stays_as_it_is),
        cmocka_unit_test(libvirts_answer_is_read),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
