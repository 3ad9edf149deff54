/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates of anybody's authority, as libvirt, QEMU and the other hosts see them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/setup/su_pki.h"
#include "agent/setup/su_trust.h"

#include "tests/unit/support/cert_bench.h"
#include "tests/unit/support/root_bench.h"

#define NOW_S 1800000000
#define DAY_S ((gint64)86400)
#define CA "/etc/pki/CA/cacert.pem"
#define SERVER "/etc/pki/libvirt/servercert.pem"
#define CLIENT "/etc/pki/libvirt/clientcert.pem"
#define SERVER_KEY "/etc/pki/libvirt/private/serverkey.pem"
#define VNC "/etc/pki/libvirt-vnc/"

static const char *const names[] = {"node1", "10.0.0.1", NULL};

typedef struct {
    char *root;
    SuPki *pki;
} Bench;

static int set_up(void **state)
{
    Bench *bench = g_new0(Bench, 1);
    gboolean made;
    void *root;
    if (root_set_up(&root) != 0)
        return -1;
    bench->root = root;
    bench->pki = su_pki_new("prod", NULL);
    *state = bench;
    g_autofree char *conf = su_pki_qemu_conf("");
    root_put(bench->root, "/etc/libvirt/qemu.conf", conf);
    return su_pki_install(bench->root, bench->pki, names, SU_PKI_IF_DUE, &made, NULL) ? 0 : -1;
}

static int tear_down(void **state)
{
    Bench *bench = *state;
    void *root = bench->root;
    su_pki_free(bench->pki);
    g_free(bench);
    return root_tear_down(&root);
}

/* What is said of @path; the grade WELL when nothing is. */
static SuTrustGrade judge(
    const Bench *bench, const char *path, const char *reached, const char *word, gint64 *ret_end_s)
{
    g_autoptr(GPtrArray) trusts = su_trust_look(bench->root, reached, NOW_S);
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        if (!g_str_equal(trust->path, path))
            continue;
        if (word)
            assert_non_null(strstr(trust->fault, word));
        if (ret_end_s)
            *ret_end_s = trust->end_s;
        return trust->grade;
    }
    return SU_TRUST_WELL;
}

static gboolean libvirt_refuses(const Bench *bench)
{
    g_autoptr(GPtrArray) trusts = su_trust_look(bench->root, NULL, NOW_S);
    return su_trust_refused(trusts) != NULL;
}

static void date(const Bench *bench, const char *path, gint64 begin_s, gint64 end_s)
{
    g_autofree char *cert = root_text(bench->root, path);
    g_autofree char *dated = cert_dated(cert, bench->pki->libvirt, begin_s, end_s);
    root_put(bench->root, path, dated);
}

static void without_certificates_there_is_nothing_to_say(void **state)
{
    void *root;
    root_set_up(&root);
    g_autoptr(GPtrArray) trusts = su_trust_look(root, "10.0.0.1", NOW_S);
    assert_int_equal(trusts->len, 0);
    assert_null(su_trust_refused(trusts));
    root_tear_down(&root);
}

static void what_hactl_makes_is_well(void **state)
{
    const Bench *bench = *state;
    g_autoptr(GPtrArray) trusts = su_trust_look(bench->root, "10.0.0.1", NOW_S);
    assert_int_equal(trusts->len, 6);
    for (guint i = 0; i < trusts->len; i++)
        assert_null(((const SuTrust *)trusts->pdata[i])->fault);
}

static void dates(void **state)
{
    const Bench *bench = *state;
    gint64 end_s = 0;
    date(bench, SERVER, NOW_S - 9 * DAY_S, NOW_S + 9 * DAY_S);
    assert_int_equal(judge(bench, SERVER, NULL, NULL, &end_s), SU_TRUST_WELL);
    assert_int_equal(end_s, NOW_S + 9 * DAY_S);
    date(bench, SERVER, NOW_S - 9 * DAY_S, NOW_S - DAY_S);
    assert_int_equal(judge(bench, SERVER, NULL, "expired on 2027-01-14", NULL), SU_TRUST_REFUSED);
    assert_true(libvirt_refuses(bench));
    date(bench, SERVER, NOW_S + 99 * DAY_S, NOW_S + 999 * DAY_S); /* the clock's battery is empty */
    assert_int_equal(judge(bench, SERVER, NULL, "this host's clock shows 2027-01-15", NULL), SU_TRUST_REFUSED);
    assert_true(libvirt_refuses(bench));
}

static void a_client_does_not_stop_the_daemon(void **state)
{
    const Bench *bench = *state;
    date(bench, CLIENT, NOW_S - 9 * DAY_S, NOW_S - DAY_S);
    assert_int_equal(judge(bench, CLIENT, NULL, "expired", NULL), SU_TRUST_REFUSED);
    assert_false(libvirt_refuses(bench));
}

/* libvirt looks at each certificate in the authorities' file, whoever signed its own. */
static void one_ended_authority_is_enough(void **state)
{
    const Bench *bench = *state;
    g_autoptr(SuCert) old = su_cert_authority("old", NULL);
    g_autofree char *ca = root_text(bench->root, CA);
    cert_date_authority(old, NOW_S - 9 * DAY_S, NOW_S - DAY_S);
    g_autofree char *both = g_strconcat(ca, old->cert, NULL);
    root_put(bench->root, CA, both);
    assert_int_equal(judge(bench, CA, NULL, "expired", NULL), SU_TRUST_REFUSED);
    assert_true(libvirt_refuses(bench));
}

static void chain_key_and_kind(void **state)
{
    const Bench *bench = *state;
    g_autoptr(SuCert) other = su_cert_authority("other", NULL);
    g_autofree char *ca = root_text(bench->root, CA);
    root_put(bench->root, CA, other->cert);
    assert_int_equal(
        judge(bench, SERVER, NULL, "not signed by the certificate authority in " CA, NULL), SU_TRUST_REFUSED);
    root_put(bench->root, CA, ca);
    root_put(bench->root, SERVER_KEY, other->key);
    assert_int_equal(judge(bench, SERVER, NULL, "does not match the private key", NULL), SU_TRUST_REFUSED);
    root_remove(bench->root, SERVER_KEY);
    assert_int_equal(judge(bench, SERVER, NULL, "private key " SERVER_KEY " is missing", NULL), SU_TRUST_REFUSED);
    root_put(bench->root, SERVER, ca);
    assert_int_equal(judge(bench, SERVER, NULL, "a CA certificate, not a host", NULL), SU_TRUST_REFUSED);
    root_put(bench->root, SERVER, "nonsense");
    assert_int_equal(judge(bench, SERVER, NULL, "not a valid certificate file", NULL), SU_TRUST_REFUSED);
    root_remove(bench->root, CA);
    assert_int_equal(judge(bench, CA, NULL, "file not found", NULL), SU_TRUST_REFUSED);
}

static void the_other_hosts_look_for_the_name(void **state)
{
    const Bench *bench = *state;
    assert_int_equal(judge(bench, SERVER, "10.0.0.1", NULL, NULL), SU_TRUST_WELL);
    assert_int_equal(judge(bench, SERVER, "10.0.0.77", "not valid for 10.0.0.77", NULL), SU_TRUST_DOUBTED);
    assert_int_equal(
        judge(bench, "/etc/pki/qemu/hactl/server-cert.pem", "10.0.0.77", "10.0.0.77", NULL), SU_TRUST_DOUBTED);
    assert_false(libvirt_refuses(bench));
}

static void own_places_are_looked_at(void **state)
{
    const Bench *bench = *state;
    g_autofree char *cert = root_text(bench->root, SERVER), *key = root_text(bench->root, SERVER_KEY);
    root_put(bench->root, "/srv/tls/host.pem", cert);
    root_put(bench->root, "/srv/tls/host.key", key);
    date(bench, "/srv/tls/host.pem", NOW_S - 9 * DAY_S, NOW_S - DAY_S);
    root_put(bench->root, "/etc/libvirt/libvirtd.conf",
        "#cert_file = \"/x\"\ncert_file = \"/srv/tls/host.pem\"\n key_file=\"/srv/tls/host.key\" # ours\n");
    assert_int_equal(judge(bench, "/srv/tls/host.pem", NULL, "expired", NULL), SU_TRUST_REFUSED);
    assert_true(libvirt_refuses(bench));
}

/* A VM with a console starts only with VNC's certificate. */
static void guests_need_certificates_too(void **state)
{
    const Bench *bench = *state;
    g_autofree char *ca = root_text(bench->root, CA), *cert = root_text(bench->root, SERVER);
    g_autofree char *key = root_text(bench->root, SERVER_KEY);
    root_put(bench->root, VNC "ca-cert.pem", ca);
    root_put(bench->root, VNC "server-cert.pem", cert);
    root_put(bench->root, VNC "server-key.pem", key);
    date(bench, VNC "server-cert.pem", NOW_S - 9 * DAY_S, NOW_S - DAY_S);
    assert_int_equal(judge(bench, VNC "server-cert.pem", NULL, NULL, NULL), SU_TRUST_WELL); /* not in use */
    root_put(bench->root, "/etc/libvirt/qemu.conf", "vnc_tls = 1\n");
    assert_int_equal(judge(bench, VNC "server-cert.pem", "10.0.0.77", "expired", NULL), SU_TRUST_REFUSED);
    assert_false(libvirt_refuses(bench));
}

int main(void)
{
#define ROW(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {cmocka_unit_test(without_certificates_there_is_nothing_to_say),
        ROW(what_hactl_makes_is_well), ROW(dates), ROW(a_client_does_not_stop_the_daemon),
        ROW(one_ended_authority_is_enough), ROW(chain_key_and_kind), ROW(the_other_hosts_look_for_the_name),
        ROW(own_places_are_looked_at), ROW(guests_need_certificates_too)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
