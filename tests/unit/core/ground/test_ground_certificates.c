/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates that end or don't fit are told in time, and hosts renew theirs one after the other. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_certificates.h"
#include "tests/unit/support/core_fixture.h"

#define DAY_S 86400
#define SERVER "/etc/pki/libvirt/servercert.pem"
#define CLIENT "/etc/pki/libvirt/clientcert.pem"

static HaView *view_new(void)
{
    HaView *view = fixture_new(3);
    view->now_s = 1800000000;
    return view;
}

static void add_fact(HaView *view, const char *node, const char *subject, const char *text, gint64 value)
{
    GPtrArray *facts = fixture_report(view, node)->facts;
    g_ptr_array_add(facts, ha_fact_new(HA_CERTIFICATES, subject, text, value));
    ha_facts_sort(facts);
}

static const char *word(HaFindingSeverity severity)
{
    return severity == HA_FINDING_ERROR ? "error" : severity == HA_FINDING_WARNING ? "warning" : "note";
}

/* What is said of node2: "error text -> remedy"; "" nothing. */
static char *said(const HaView *view)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    g_autoptr(GString) all = g_string_new(NULL);
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        assert_string_equal(concern->id, "certificates");
        assert_string_equal(concern->subject, "node2");
        g_string_append_printf(all, "%s %s -> %s\n", word(concern->severity), concern->text, concern->remedy);
    }
    return g_string_free(g_steal_pointer(&all), FALSE);
}

static void somebodys_own(void **state G_GNUC_UNUSED)
{
    static const struct {
        gint64 days;
        const char *text, *begins, *has;
    } rows[] = {
        {400, NULL, "", ""},
        {179, NULL, "warning ", "expires in 179 days"},
        {59, NULL, "error ", "expires in 59 days"},
        {0, NULL, "error ", "expires in 0 days"},
        {-3, NULL, "error ", ": expired"},
        {400, "it does not name 10.0.0.7", "error ", "it does not name 10.0.0.7"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = view_new();
        add_fact(view, "node2", SERVER, rows[i].text, view->now_s + rows[i].days * DAY_S + 60);
        g_autofree char *text = said(view);
        if (!*rows[i].begins)
            assert_string_equal(text, "");
        assert_true(g_str_has_prefix(text, rows[i].begins));
        assert_non_null(strstr(text, rows[i].has));
        assert_true(!*text || strstr(text, "have the certificate authority renew the certificate, install it, then run "
                                           "'hactl pki keep' on node2"));
    }
}

static void hactls_own(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = view_new();
    add_fact(view, "node2", HA_CERTIFICATES_DUE, NULL, 0);
    add_fact(view, "node2", SERVER, NULL, view->now_s + 100 * DAY_S); /* renewed long before */
    g_autofree char *quiet = said(view);
    assert_string_equal(quiet, "");
    view->now_s += 90 * DAY_S;
    add_fact(view, "node2", CLIENT, NULL, view->now_s + 11 * DAY_S);
    g_autofree char *text = said(view);
    assert_non_null(strstr(text, "(and 1 more, see 'hactl pki show')"));
    assert_non_null(strstr(text, "to renew now, run 'hactl pki renew' on node2"));
}

static void what_keeps_them_from_renewing(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) full = view_new(), keyless = view_new(), closed = view_new();
    add_fact(full, "node2", HA_CERTIFICATES_DUE, "no space left on device", 0);
    add_fact(keyless, "node2", HA_CERTIFICATES_KEYLESS, NULL, 0);
    add_fact(closed, "node2", HA_CERTIFICATES_CLOSED, NULL, 0);
    g_autofree char *of_full = said(full), *of_keyless = said(keyless), *of_closed = said(closed);
    assert_true(
        g_str_has_prefix(of_full, "warning the host's certificates cannot be renewed: no space left on device"));
    assert_true(g_str_has_prefix(of_keyless, "warning "));
    assert_non_null(strstr(of_keyless, "run 'hactl join HOST' on node2"));
    assert_true(g_str_has_prefix(of_closed, "error libvirt is not listening"));
}

/* ---- turns ---- */

static void claim(HaView *view, const char *node)
{
    add_fact(view, node, HA_CERTIFICATES_TURN, NULL, 1);
}

static void one_host_after_the_other(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = view_new();
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_REST); /* nothing is due */
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        add_fact(view, node, HA_CERTIFICATES_DUE, NULL, 0);
    }
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_CLAIM);
    claim(view, "node1");
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_RENEW);
    claim(view, "node3"); /* it was heard first */
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_REST);
    view->quorate = FALSE;
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_REST);
}

static void not_while_a_vm_arrives_or_leaves(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = view_new();
    fixture_add(view, "vm1", "node2", 512);
    add_fact(view, "node1", HA_CERTIFICATES_CLOSED, NULL, 0);
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_CLAIM);
    fixture_vm(view, "vm1")->pin = g_strdup("node1");
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_REST);
    g_clear_pointer(&fixture_vm(view, "vm1")->pin, g_free);
    fixture_says(view, "node1", "by-hand", HA_VM_INCOMING, 512);
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_REST);
    fixture_says(view, "node1", "by-hand", HA_VM_RUNNING, 512);
    assert_int_equal(ha_certificates_next(view), HA_CERTIFICATES_CLAIM);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(somebodys_own), cmocka_unit_test(hactls_own),
        cmocka_unit_test(what_keeps_them_from_renewing), cmocka_unit_test(one_host_after_the_other),
        cmocka_unit_test(not_while_a_vm_arrives_or_leaves)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
