/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host deletes when it leaves its cluster or joins another, and what it keeps. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/setup/su_forget.h"
#include "agent/setup/su_pki_file.h"

#include "tests/unit/support/root_bench.h"

#include <string.h>
#include <unistd.h>

#define QEMU_CONF "/etc/libvirt/qemu.conf"
#define DEVICE(id, path)                                                                                               \
    "<primitive id=\"" id "\"><instance_attributes><nvpair name=\"password_script\" value=\"cat &apos;" path           \
    "&apos;\"/></instance_attributes></primitive>"

static const char *const names[] = {"node1", "10.0.0.1", NULL};
static const char *const made[] = {SU_PKI_PATH, SU_PKI_LIBVIRT_CA, SU_PKI_SERVER_CERT, SU_PKI_SERVER_KEY,
    SU_PKI_CLIENT_CERT, SU_PKI_CLIENT_KEY, SU_PKI_MEMORY_CA, SU_PKI_MEMORY_SERVER_CERT, SU_PKI_MEMORY_SERVER_KEY,
    SU_PKI_MEMORY_CLIENT_CERT, SU_PKI_MEMORY_CLIENT_KEY, NULL};

static void install(const char *root, const SuPki *pki)
{
    gboolean any;
    assert_true(su_pki_install(root, pki, names, SU_PKI_IF_DUE, &any, NULL));
}

static void assert_files(const char *root, const char *const *paths, gboolean exist)
{
    for (guint i = 0; paths[i]; i++)
        if (su_pki_file_exists(root, paths[i]) != exist)
            fail_msg("%s %s", paths[i], exist ? "was deleted" : "still exists");
}

static void put_files(const char *root, const char *const *paths)
{
    for (guint i = 0; paths[i]; i++)
        root_put(root, paths[i], "text");
}

static void a_host_that_leaves_keeps_no_secret(void **state)
{
    static const char cib[] = "<cib>" DEVICE("hactl-fence-a", "/etc/hactl/fence/my bmc")
        DEVICE("hactl-fence-b", "/root/bmc") DEVICE("hactl-fence-c", "/etc/hactl/shared/pdu")
            DEVICE("hactl-fence-d", "/etc/hactl/../shadow") DEVICE("own", "/etc/hactl/fence/own") "</cib>";
    static const char *const gone[] = {"/etc/hactl/fence/my bmc", "/etc/hactl/fence/my bmc.before-restore",
        SU_CIB_DIR "/cib.xml", SU_CIB_DIR "/cib-7.raw", SU_CIB_DIR ".before-hactl-2/cib.xml",
        "/var/lib/pacemaker/pengine/pe-input-1.bz2", "/var/lib/pacemaker/lrm/secrets/hactl-fence-a/password", NULL};
    static const char *const stay[] = {"/root/bmc", "/srv/shared/pdu", "/etc/shadow", "/etc/hactl/fence/own",
        "/etc/hactl/hactl.conf", "/var/lib/pacemaker/cib.before-hactl/cib.xml", "/etc/pki/qemu/server-key.pem", NULL};
    g_autoptr(SuPki) pki = su_pki_new("prod", NULL);
    g_autofree char *conf = su_pki_qemu_conf("user = \"root\"\n");
    g_autofree char *link = g_strconcat(*state, "/etc/hactl/shared", NULL);
    g_autoptr(GPtrArray) kept = g_ptr_array_new_with_free_func(g_free);
    install(*state, pki);
    put_files(*state, gone);
    put_files(*state, stay);
    root_put(*state, SU_CIB_DIR "/cib.xml", cib);
    root_put(*state, SU_CIB_DIR ".before-hactl-2/cib.xml", cib);
    root_put(*state, QEMU_CONF, conf);
    assert_int_equal(symlink("../../srv/shared", link), 0);
    assert_true(su_forget_ends_tls(*state));

    assert_true(su_forget_cluster(*state, kept, NULL));
    assert_files(*state, made, FALSE);
    assert_files(*state, gone, FALSE);
    assert_files(*state, stay, TRUE);
    assert_int_equal(kept->len, 3);
    assert_string_equal(kept->pdata[0], "/root/bmc");
    g_autofree char *restored = root_text(*state, QEMU_CONF);
    assert_string_equal(restored, "user = \"root\"\n");
    assert_int_equal(su_pki_state(*state, names), SU_PKI_NONE);
    assert_true(su_forget_cluster(*state, kept, NULL));
}

static void the_lines_of_earlier_versions_leave_qemu_conf(void **state)
{
    g_autofree char *without = su_pki_qemu_conf_without(
        "a = 1\n\n# By hactl: guests' memory is encrypted on its way, and only the cluster's hosts may send it.\n"
        "migrate_tls_x509_cert_dir = \"/etc/pki/qemu/hactl\"\nmigrate_tls_x509_verify = 1\nb = 2\n");
    assert_string_equal(without, "a = 1\nb = 2\n");
    assert_null(su_pki_qemu_conf_without("migrate_tls_x509_cert_dir = \"/own\"\nmigrate_tls_x509_verify = 1\n"));
}

static void an_admins_certificates_stay(void **state)
{
    static const char *const own[] = {SU_PKI_LIBVIRT_CA, SU_PKI_SERVER_CERT, SU_PKI_SERVER_KEY, NULL};
    g_autoptr(SuPki) pki = su_pki_new("prod", NULL);
    g_autoptr(SuCert) authority = su_cert_authority("Example CA", NULL);
    g_autoptr(SuCert) server = su_cert_issue(authority, "node1", names, NULL, NULL);
    g_autofree char *both = g_strconcat(pki->libvirt->cert, authority->cert, NULL);
    install(*state, pki);
    root_put(*state, SU_PKI_LIBVIRT_CA, both);
    root_put(*state, SU_PKI_SERVER_CERT, server->cert);
    root_put(*state, SU_PKI_SERVER_KEY, server->key);
    assert_false(su_forget_ends_tls(*state));
    for (guint time = 0; time < 2; time++) {
        assert_true(su_forget_certificates(*state, NULL));
        assert_files(*state, own, TRUE);
        assert_files(*state, (const char *const[]){SU_PKI_PATH, SU_PKI_CLIENT_KEY, NULL}, FALSE);
        g_autofree char *trusted = root_text(*state, SU_PKI_LIBVIRT_CA);
        assert_string_equal(trusted, authority->cert);
    }
}

static void a_host_that_joins_another_cluster_takes_its_authorities(void **state)
{
    for (guint keyless = 0; keyless < 2; keyless++) {
        g_autoptr(SuPki) old = su_pki_new("prod", NULL);
        g_autoptr(SuPki) other = su_pki_new("prod", NULL);
        assert_true(su_forget_certificates(*state, NULL));
        install(*state, old);
        if (keyless)
            root_remove(*state, SU_PKI_PATH);
        assert_true(su_forget_other_than(*state, old, NULL));
        assert_files(*state, made + 1, TRUE);
        assert_true(su_forget_other_than(*state, other, NULL));
        assert_files(*state, made, FALSE);
        assert_false(su_pki_foreign(*state, other));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_host_that_leaves_keeps_no_secret, root_set_up, root_tear_down),
        cmocka_unit_test(the_lines_of_earlier_versions_leave_qemu_conf),
        cmocka_unit_test_setup_teardown(an_admins_certificates_stay, root_set_up, root_tear_down),
        cmocka_unit_test_setup_teardown(
            a_host_that_joins_another_cluster_takes_its_authorities, root_set_up, root_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
