/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates, and where they lie, in a directory that stands for a host's root. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/setup/su_pki.h"

#include "tests/unit/support/cert_bench.h"
#include "tests/unit/support/root_bench.h"

#define THEN_S 1700000000
#define YEAR_S (365 * (gint64)86400)
#define SERVER "/etc/pki/libvirt/servercert.pem"
#define SERVER_KEY "/etc/pki/libvirt/private/serverkey.pem"
#define MEMORY "/etc/pki/qemu/hactl/client-cert.pem"
#define LIBVIRT_CA "/etc/pki/CA/cacert.pem"

static const char *const names[] = {"node1", "10.0.0.1", "fd00::1", NULL};
static const char *const moved[] = {"node1", "10.0.0.77", "fd00::1", NULL};

static SuPki *pki_new(void)
{
    SuPki *pki = su_pki_new("prod", NULL);
    assert_non_null(pki);
    return pki;
}

static gboolean install(const char *root, const SuPki *pki, SuPkiHow how)
{
    gboolean made = FALSE;
    assert_true(su_pki_install(root, pki, names, how, &made, NULL));
    return made;
}

static void a_host_has_its_own_keys(void **state)
{
    g_autoptr(SuPki) pki = pki_new();
    assert_int_equal(su_pki_state(*state, names), SU_PKI_NONE);
    assert_true(install(*state, pki, SU_PKI_IF_DUE));
    g_autofree char *libvirt = root_text(*state, "/etc/pki/libvirt/clientcert.pem");
    g_autofree char *memory = root_text(*state, MEMORY);
    assert_true(su_cert_is_by(libvirt, pki->libvirt->cert));
    assert_true(su_cert_is_by(memory, pki->memory->cert));
    /* Whoever has QEMU's key must not be let in by libvirt. */
    assert_false(su_cert_is_by(memory, pki->libvirt->cert));
    assert_int_equal(root_mode(*state, SU_PKI_PATH), 0600);
    assert_int_equal(root_mode(*state, SERVER_KEY), 0600);
    assert_int_equal(root_mode(*state, "/etc/pki/qemu/hactl/server-key.pem"), 0640);
    assert_int_equal(root_mode(*state, SERVER), 0644);
    assert_false(su_pki_foreign(*state, pki));
}

/* A clock that is years off, and a cluster that is switched off for years, stop no VM. */
static void nothing_ends_or_begins(void **state)
{
    g_autoptr(SuPki) pki = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    static const char *const files[] = {SERVER, MEMORY, LIBVIRT_CA, "/etc/pki/qemu/hactl/ca-cert.pem"};
    for (guint i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *cert = root_text(*state, files[i]);
        assert_true(su_cert_lasts(cert));
    }
    assert_int_equal(su_pki_end_s(*state), SU_CERT_LATEST_S);
}

static void made_again_only_when_due(void **state)
{
    g_autoptr(SuPki) pki = pki_new(), other = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    g_autofree char *key = root_text(*state, SERVER_KEY);
    assert_int_equal(su_pki_state(*state, names), SU_PKI_WELL);
    assert_false(install(*state, pki, SU_PKI_IF_DUE));
    assert_true(install(*state, pki, SU_PKI_NEW_KEYS));
    g_autofree char *other_key = root_text(*state, SERVER_KEY);
    assert_string_not_equal(key, other_key);
    assert_true(su_pki_foreign(*state, other));
}

static void spoil_dates(const char *root, SuPki *pki, const char *path, const SuCert *by)
{
    g_autofree char *cert = root_text(root, path);
    g_autofree char *dated = cert_dated(cert, by, THEN_S, THEN_S + 3 * YEAR_S);
    root_put(root, path, dated);
}

/* As hactl 0.2.0 made them: authorities for 30 years, certificates for three, all from the day before. */
static void make_old(const char *root, SuPki *pki)
{
    install(root, pki, SU_PKI_IF_DUE);
    cert_date_authority(pki->libvirt, THEN_S, THEN_S + 30 * YEAR_S);
    cert_date_authority(pki->memory, THEN_S, THEN_S + 30 * YEAR_S);
    g_autofree char *text = su_pki_format(pki);
    root_put(root, SU_PKI_PATH, text);
    root_put(root, LIBVIRT_CA, pki->libvirt->cert);
    root_put(root, "/etc/pki/qemu/hactl/ca-cert.pem", pki->memory->cert);
    spoil_dates(root, pki, SERVER, pki->libvirt);
    spoil_dates(root, pki, MEMORY, pki->memory);
}

/* The hosts renew one after the other, and migrate meanwhile. */
static void old_and_new_trust_each_other(void **state)
{
    g_autoptr(SuPki) old = pki_new();
    make_old(*state, old);
    g_autofree char *old_cert = root_text(*state, SERVER), *old_key = root_text(*state, SERVER_KEY);
    assert_int_equal(su_pki_state(*state, names), SU_PKI_DUE);
    assert_false(su_pki_foreign(*state, old));
    assert_true(install(*state, old, SU_PKI_IF_DUE));
    assert_int_equal(su_pki_state(*state, names), SU_PKI_WELL);
    g_autofree char *authority = root_text(*state, LIBVIRT_CA), *cert = root_text(*state, SERVER);
    g_autofree char *key = root_text(*state, SERVER_KEY);
    assert_true(su_cert_is_by(old_cert, authority));
    assert_true(su_cert_is_by(cert, old->libvirt->cert));
    assert_string_equal(key, old_key);                 /* so that each file fits the others at any moment */
    assert_false(install(*state, old, SU_PKI_IF_DUE)); /* who joins again is sent the old authority */
}

static void qemu_gets_dh_params(void **state)
{
    static const char path[] = "/etc/pki/qemu/hactl/dh-params.pem";
    g_autoptr(SuPki) pki = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    g_autofree char *params = root_text(*state, path);
    assert_true(g_str_has_prefix(params, "-----BEGIN DH PARAMETERS-----"));
    assert_int_equal(root_mode(*state, path), 0644);
    root_put(*state, path, "the administrator's");
    install(*state, pki, SU_PKI_NEW_KEYS);
    g_autofree char *kept = root_text(*state, path);
    assert_string_equal(kept, "the administrator's");
}

static void a_spoilt_file_is_due(void **state)
{
    static const char *const files[] = {SERVER, SERVER_KEY, MEMORY, "/etc/pki/libvirt/clientcert.pem",
        "/etc/pki/qemu/hactl/server-key.pem", "/etc/pki/qemu/hactl/ca-cert.pem", LIBVIRT_CA};
    g_autoptr(SuPki) pki = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    for (guint i = 0; i < G_N_ELEMENTS(files); i++) {
        root_remove(*state, files[i]);
        assert_int_equal(su_pki_state(*state, names), SU_PKI_DUE);
        assert_true(install(*state, pki, SU_PKI_IF_DUE));
        assert_int_equal(su_pki_state(*state, names), SU_PKI_WELL);
    }
    root_put(*state, SERVER_KEY, "half a k");
    assert_true(install(*state, pki, SU_PKI_IF_DUE));
    assert_int_equal(su_pki_state(*state, names), SU_PKI_WELL);
}

static void another_address_is_due(void **state)
{
    g_autoptr(SuPki) pki = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    assert_int_equal(su_pki_state(*state, moved), SU_PKI_DUE);
    gboolean made = FALSE;
    assert_true(su_pki_install(*state, pki, moved, SU_PKI_IF_DUE, &made, NULL));
    assert_int_equal(su_pki_state(*state, moved), SU_PKI_WELL);
}

static void who_has_no_authority_says_so(void **state)
{
    g_autoptr(SuPki) pki = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    root_put(*state, SU_PKI_PATH, "damaged");
    assert_int_equal(su_pki_state(*state, names), SU_PKI_KEYLESS);
    root_remove(*state, SU_PKI_PATH);
    assert_int_equal(su_pki_state(*state, names), SU_PKI_KEYLESS);
}

/* An admin's own, also beside hactl's in one file. */
static void another_authority_stays(void **state)
{
    g_autoptr(SuPki) pki = pki_new(), own = pki_new();
    install(*state, pki, SU_PKI_IF_DUE);
    g_autofree char *both = g_strconcat(pki->libvirt->cert, own->libvirt->cert, NULL);
    root_put(*state, LIBVIRT_CA, both);
    assert_true(su_pki_foreign(*state, pki));
    assert_int_equal(su_pki_state(*state, names), SU_PKI_NONE);
}

static void the_authorities_travel_as_a_text(void **state)
{
    g_autoptr(SuPki) pki = pki_new();
    g_autofree char *text = su_pki_format(pki);
    g_autoptr(SuPki) read = su_pki_parse(text, NULL);
    assert_string_equal(read->memory->key, pki->memory->key);
    static const char *const broken[] = {"", "no certificate", "-----BEGIN CERTIFICATE-----\n"};
    for (guint i = 0; i < G_N_ELEMENTS(broken); i++) {
        g_autoptr(GError) error = NULL;
        assert_null(su_pki_parse(broken[i], &error));
        assert_true(g_error_matches(error, SU_ERROR, SU_ERROR_CONTENT));
    }
    text[strlen(text) / 2] = '\0';
    assert_null(su_pki_parse(text, NULL));
}

static void an_admins_qemu_conf_stays(void **state)
{
    g_autofree char *added = su_pki_qemu_conf("#migrate_tls_x509_cert_dir = \"/x\"\nuser = \"root\"");
    assert_non_null(strstr(added, "user = \"root\"\n"));
    assert_non_null(strstr(added, "\nmigrate_tls_x509_cert_dir = \"/etc/pki/qemu/hactl\"\n"));
    assert_null(su_pki_qemu_conf(added));
    assert_null(su_pki_qemu_conf("  migrate_tls_x509_cert_dir=\"/own\"\r\n"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_host_has_its_own_keys, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(nothing_ends_or_begins, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(made_again_only_when_due, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(old_and_new_trust_each_other, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(qemu_gets_dh_params, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(a_spoilt_file_is_due, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(another_address_is_due, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(who_has_no_authority_says_so, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(another_authority_stays, root_set_up, root_tear_down),
        cmocka_unit_test(the_authorities_travel_as_a_text),
        cmocka_unit_test(an_admins_qemu_conf_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
