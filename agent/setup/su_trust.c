/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_trust.h"

#include "agent/setup/su_setting.h"

#include <gio/gio.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <string.h>

#define LIBVIRTD_CONF "/etc/libvirt/libvirtd.conf"
#define QEMU_CONF "/etc/libvirt/qemu.conf"
#define CA_FILE "/etc/pki/CA/cacert.pem"
#define LIBVIRT_DIR "/etc/pki/libvirt"
#define QEMU_DIR "/etc/pki/qemu"

/* Certificates that one program reads together. */
typedef struct {
    SuTrustUse use;
    gboolean server;
    char *ca, *cert, *key;
} Set;

typedef struct {
    gnutls_x509_crt_t *certs;
    unsigned n;
} List;

static void set_free(Set *set)
{
    g_free(set->ca);
    g_free(set->cert);
    g_free(set->key);
    g_free(set);
}

static void list_clear(List *list)
{
    for (unsigned i = 0; i < list->n; i++)
        gnutls_x509_crt_deinit(list->certs[i]);
    gnutls_free(list->certs);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(List, list_clear)

void su_trust_free(SuTrust *trust)
{
    g_free(trust->path);
    g_free(trust->fault);
    g_free(trust);
}

static char *read_text(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    char *text = NULL;
    return g_file_get_contents(whole, &text, NULL, NULL) ? text : NULL;
}

/* ---- which there are ---- */

static char *setting_or(const char *text, const char *key, const char *otherwise)
{
    char *value = su_setting(text, key);
    return value ? value : g_strdup(otherwise);
}

static void add_set(GPtrArray *sets, SuTrustUse use, gboolean server, char *ca, char *cert, char *key)
{
    Set *set = g_new0(Set, 1);
    *set = (Set){.use = use, .server = server, .ca = ca, .cert = cert, .key = key};
    g_ptr_array_add(sets, set);
}

static gboolean there(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    return g_file_test(whole, G_FILE_TEST_EXISTS);
}

/* Where nobody made a certificate, nobody uses TLS. */
static void add_libvirt(const char *root, GPtrArray *sets)
{
    g_autofree char *conf = read_text(root, LIBVIRTD_CONF);
    char *ca = setting_or(conf, "ca_file", CA_FILE);
    char *cert = setting_or(conf, "cert_file", LIBVIRT_DIR "/servercert.pem");
    char *key = setting_or(conf, "key_file", LIBVIRT_DIR "/private/serverkey.pem");
    if (there(root, cert) || there(root, ca) || there(root, key))
        add_set(sets, SU_TRUST_SERVER, TRUE, ca, cert, key);
    else
        g_free(ca), g_free(cert), g_free(key);
    if (there(root, LIBVIRT_DIR "/clientcert.pem"))
        add_set(sets, SU_TRUST_CLIENT, FALSE, g_strdup(CA_FILE), g_strdup(LIBVIRT_DIR "/clientcert.pem"),
            g_strdup(LIBVIRT_DIR "/private/clientkey.pem"));
}

/* qemu.conf's directory for @kind, as libvirt finds it (virQEMUDriverConfigSetDefaults). */
static char *qemu_dir(const char *root, const char *conf, const char *kind)
{
    g_autofree char *key = g_strconcat(kind, "_tls_x509_cert_dir", NULL);
    g_autofree char *own = g_strconcat("/etc/pki/libvirt-", kind, NULL);
    char *named = su_setting(conf, key);
    if (named)
        return named;
    return there(root, own) ? g_steal_pointer(&own) : setting_or(conf, "default_tls_x509_cert_dir", QEMU_DIR);
}

static void add_directory(GPtrArray *sets, SuTrustUse use, const char *dir, gboolean server)
{
    const char *side = server ? "server" : "client";
    add_set(sets, use, server, g_build_filename(dir, "ca-cert.pem", NULL),
        g_strconcat(dir, "/", side, "-cert.pem", NULL), g_strconcat(dir, "/", side, "-key.pem", NULL));
}

static void add_qemu(const char *root, GPtrArray *sets)
{
    static const struct {
        const char *kind, *on;
        gboolean server;
    } kinds[] = {{"vnc", "vnc_tls", TRUE}, {"spice", "spice_tls", TRUE}, {"chardev", "chardev_tls", FALSE},
        {"nbd", "nbd_tls", FALSE}, {"vxhs", "vxhs_tls", FALSE}};
    g_autofree char *conf = read_text(root, QEMU_CONF);
    g_autofree char *memory = qemu_dir(root, conf, "migrate");
    g_autofree char *cert = g_build_filename(memory, "server-cert.pem", NULL);
    if (there(root, cert)) {
        add_directory(sets, SU_TRUST_MEMORY, memory, TRUE);
        add_directory(sets, SU_TRUST_MEMORY, memory, FALSE);
    }
    for (guint i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autofree char *on = su_setting(conf, kinds[i].on);
        g_autofree char *dir = qemu_dir(root, conf, kinds[i].kind);
        if (g_strcmp0(on, "1") == 0)
            add_directory(sets, SU_TRUST_GUEST, dir, kinds[i].server);
    }
}

/* ---- one ---- */

static char *date(gint64 time_s)
{
    g_autoptr(GDateTime) when = g_date_time_new_from_unix_utc(time_s);
    return when ? g_date_time_format(when, "%Y-%m-%d") : g_strdup("?");
}

static gboolean load(const char *text, List *list)
{
    gnutls_datum_t data = {.data = (unsigned char *)(text ? text : ""), .size = (unsigned)(text ? strlen(text) : 0)};
    return gnutls_x509_crt_list_import2(&list->certs, &list->n, &data, GNUTLS_X509_FMT_PEM, 0) >= 0 && list->n > 0;
}

static void say(SuTrust *trust, SuTrustGrade grade, char *fault)
{
    if (grade <= trust->grade) {
        g_free(fault);
        return;
    }
    g_free(trust->fault);
    trust->grade = grade;
    trust->fault = fault;
}

static void look_at_dates(gnutls_x509_crt_t cert, gint64 now_s, SuTrust *trust)
{
    gint64 begin_s = gnutls_x509_crt_get_activation_time(cert), end_s = gnutls_x509_crt_get_expiration_time(cert);
    g_autofree char *begin = date(begin_s), *end = date(end_s), *now = date(now_s);
    trust->end_s = trust->end_s ? MIN(trust->end_s, end_s) : end_s;
    if (end_s < now_s)
        say(trust, SU_TRUST_REFUSED, g_strdup_printf("expired on %s", end));
    else if (begin_s > now_s)
        say(trust, SU_TRUST_REFUSED,
            g_strdup_printf("not valid before %s, but this host's clock shows %s", begin, now));
}

static void look_at_authorities(const List *list, gint64 now_s, SuTrust *trust)
{
    for (unsigned i = 0; i < list->n; i++) {
        look_at_dates(list->certs[i], now_s, trust);
        if (gnutls_x509_crt_get_basic_constraints(list->certs[i], NULL, NULL, NULL) <= 0)
            say(trust, SU_TRUST_REFUSED, g_strdup("contains a certificate that is not a CA certificate"));
    }
}

/* An extension that is not critical is advice, and libvirt and QEMU only log that it was not followed. */
static void look_at_purpose(gnutls_x509_crt_t cert, gboolean server, SuTrust *trust)
{
    const char *wanted = server ? GNUTLS_KP_TLS_WWW_SERVER : GNUTLS_KP_TLS_WWW_CLIENT;
    gboolean found = FALSE;
    unsigned critical = 0, any = 0;
    char oid[128];
    for (unsigned i = 0;; i++, any = 1) {
        size_t size = sizeof oid;
        unsigned one = 0;
        if (gnutls_x509_crt_get_key_purpose_oid(cert, i, oid, &size, &one) < 0)
            break;
        critical |= one;
        found |= strcmp(oid, wanted) == 0 || strcmp(oid, GNUTLS_KP_ANY) == 0;
    }
    if (any && !found)
        say(trust, critical ? SU_TRUST_REFUSED : SU_TRUST_ODD,
            g_strdup_printf("not issued for use as a TLS %s", server ? "server" : "client"));
    if (gnutls_x509_crt_get_basic_constraints(cert, NULL, NULL, NULL) > 0)
        say(trust, SU_TRUST_REFUSED, g_strdup("a CA certificate, not a host certificate"));
}

static void look_at_key(const char *root, const Set *set, gnutls_x509_crt_t cert, SuTrust *trust)
{
    g_autofree char *text = read_text(root, set->key);
    gnutls_datum_t data = {.data = (unsigned char *)(text ? text : ""), .size = (unsigned)(text ? strlen(text) : 0)};
    gnutls_x509_privkey_t key;
    unsigned char of_cert[64], of_key[64];
    size_t cert_len = sizeof of_cert, key_len = sizeof of_key;
    if (gnutls_x509_privkey_init(&key) < 0)
        return;
    if (!text)
        say(trust, SU_TRUST_REFUSED, g_strdup_printf("private key %s is missing", set->key));
    else if (gnutls_x509_privkey_import(key, &data, GNUTLS_X509_FMT_PEM) < 0)
        say(trust, set->use == SU_TRUST_GUEST ? SU_TRUST_WELL : SU_TRUST_REFUSED, /* libvirt may have its password */
            g_strdup_printf("private key %s cannot be read", set->key));
    else if (gnutls_x509_crt_get_key_id(cert, 0, of_cert, &cert_len) >= 0 &&
             gnutls_x509_privkey_get_key_id(key, 0, of_key, &key_len) >= 0 &&
             (cert_len != key_len || memcmp(of_cert, of_key, key_len) != 0))
        say(trust, SU_TRUST_REFUSED, g_strdup_printf("does not match the private key %s", set->key));
    gnutls_x509_privkey_deinit(key);
}

static void look_at_chain(const Set *set, const List *list, const List *authorities, SuTrust *trust)
{
    unsigned status = 0;
    unsigned flags = GNUTLS_VERIFY_DISABLE_TIME_CHECKS | GNUTLS_VERIFY_DISABLE_TRUSTED_TIME_CHECKS;
    if (authorities->n && (gnutls_x509_crt_list_verify(list->certs, (int)list->n, authorities->certs,
                               (int)authorities->n, NULL, 0, flags, &status) < 0 ||
                              status != 0))
        say(trust, SU_TRUST_REFUSED, g_strdup_printf("not signed by the certificate authority in %s", set->ca));
}

static SuTrust *trust_of(GPtrArray *trusts, SuTrustUse use, const char *path)
{
    for (guint i = 0; i < trusts->len; i++)
        if (strcmp(((SuTrust *)trusts->pdata[i])->path, path) == 0)
            return trusts->pdata[i];
    SuTrust *trust = g_new0(SuTrust, 1);
    trust->use = use;
    trust->path = g_strdup(path);
    g_ptr_array_add(trusts, trust);
    return trust;
}

static void look_at(const char *root, const Set *set, const char *reached, gint64 now_s, GPtrArray *trusts)
{
    g_auto(List) authorities = {0}, list = {0};
    g_autofree char *ca = read_text(root, set->ca), *cert = read_text(root, set->cert);
    SuTrust *above = trust_of(trusts, set->use, set->ca);
    if (load(ca, &authorities))
        look_at_authorities(&authorities, now_s, above);
    else
        say(above, SU_TRUST_REFUSED, g_strdup(ca ? "not a valid certificate file" : "file not found"));
    if (!cert && !set->server && set->use == SU_TRUST_GUEST)
        return; /* a client needs none */
    SuTrust *trust = trust_of(trusts, set->use, set->cert);
    if (!load(cert, &list)) {
        say(trust, SU_TRUST_REFUSED, g_strdup(cert ? "not a valid certificate file" : "file not found"));
        return;
    }
    look_at_dates(list.certs[0], now_s, trust);
    look_at_purpose(list.certs[0], set->server, trust);
    look_at_key(root, set, list.certs[0], trust);
    look_at_chain(set, &list, &authorities, trust);
    if (reached && set->server && set->use != SU_TRUST_GUEST && !gnutls_x509_crt_check_hostname(list.certs[0], reached))
        say(trust, SU_TRUST_DOUBTED,
            g_strdup_printf("not valid for %s, which the other hosts use to connect to this host", reached));
}

GPtrArray *su_trust_look(const char *root, const char *reached, gint64 now_s)
{
    g_autoptr(GPtrArray) sets = g_ptr_array_new_with_free_func((GDestroyNotify)set_free);
    GPtrArray *trusts = g_ptr_array_new_with_free_func((GDestroyNotify)su_trust_free);
    add_libvirt(root, sets);
    add_qemu(root, sets);
    for (guint i = 0; i < sets->len; i++)
        look_at(root, sets->pdata[i], reached, now_s, trusts);
    return trusts;
}

const SuTrust *su_trust_refused(const GPtrArray *trusts)
{
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        if (trust->use == SU_TRUST_SERVER && trust->grade == SU_TRUST_REFUSED)
            return trust;
    }
    return NULL;
}
