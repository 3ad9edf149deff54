/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_cert.h"

#include <gio/gio.h>
#include <gnutls/abstract.h>
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <string.h>

#include "agent/setup/su_cluster.h"

#define BEGIN_S 0         /* 1970: a clock whose battery is empty shows no earlier day */
#define NAME_MAX_BYTES 64 /* of X.509's common name */
#define SERIAL_BYTES 16
#define KEY_ID_BYTES 64
#define OID_BYTES 128
#define VALUE_BYTES 4096

typedef struct {
    gnutls_x509_crt_t cert;
    gnutls_x509_privkey_t key;
} Pair;

static void pair_clear(Pair *pair)
{
    if (pair->cert)
        gnutls_x509_crt_deinit(pair->cert);
    if (pair->key)
        gnutls_x509_privkey_deinit(pair->key);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Pair, pair_clear)

void su_cert_free(SuCert *cert)
{
    if (!cert)
        return;
    g_free(cert->cert);
    g_free(cert->key);
    g_free(cert);
}

static gboolean done(int code, const char *what, GError **error)
{
    if (code >= 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s: %s", what, gnutls_strerror(code));
    return FALSE;
}

static gnutls_datum_t datum(const char *text)
{
    return (gnutls_datum_t){.data = (unsigned char *)text, .size = (unsigned)strlen(text)};
}

static gboolean load(const SuCert *from, Pair *pair, GError **error)
{
    gnutls_datum_t cert = datum(from->cert), key = datum(from->key);
    return done(gnutls_x509_crt_init(&pair->cert), "cannot allocate a certificate", error) &&
           done(gnutls_x509_privkey_init(&pair->key), "cannot allocate a private key", error) &&
           done(gnutls_x509_crt_import(pair->cert, &cert, GNUTLS_X509_FMT_PEM),
               "cannot read the certificate authority's certificate", error) &&
           done(gnutls_x509_privkey_import(pair->key, &key, GNUTLS_X509_FMT_PEM),
               "cannot read the certificate authority's private key", error);
}

static gnutls_x509_crt_t read_cert(const char *pem)
{
    gnutls_x509_crt_t cert;
    gnutls_datum_t text = datum(pem ? pem : "");
    if (gnutls_x509_crt_init(&cert) < 0)
        return NULL;
    if (gnutls_x509_crt_import(cert, &text, GNUTLS_X509_FMT_PEM) >= 0)
        return cert;
    gnutls_x509_crt_deinit(cert);
    return NULL;
}

/* What every certificate has. */
static int fill(Pair *pair, gint64 begin_s, gint64 end_s)
{
    unsigned char serial[SERIAL_BYTES];
    int code = gnutls_rnd(GNUTLS_RND_NONCE, serial, sizeof serial);
    serial[0] &= 0x7f; /* a positive number */
    code = code < 0 ? code : gnutls_x509_crt_set_version(pair->cert, 3);
    code = code < 0 ? code : gnutls_x509_crt_set_serial(pair->cert, serial, sizeof serial);
    code = code < 0 ? code : gnutls_x509_crt_set_activation_time(pair->cert, begin_s);
    return code < 0 ? code : gnutls_x509_crt_set_expiration_time(pair->cert, end_s);
}

static int name_it(Pair *pair, const char *name)
{
    g_autofree char *common = g_strndup(name, NAME_MAX_BYTES);
    int code =
        gnutls_x509_crt_set_dn_by_oid(pair->cert, GNUTLS_OID_X520_COMMON_NAME, 0, common, (unsigned)strlen(common));
    return code < 0 ? code : gnutls_x509_crt_set_key(pair->cert, pair->key);
}

/* @key: nullable; PEM, is kept. */
static gboolean begin(Pair *pair, const char *name, const char *key, GError **error)
{
    unsigned bits = GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1);
    gnutls_datum_t kept = datum(key ? key : "");
    return done(gnutls_x509_crt_init(&pair->cert), "cannot allocate a certificate", error) &&
           done(gnutls_x509_privkey_init(&pair->key), "cannot allocate a private key", error) &&
           done(key ? gnutls_x509_privkey_import(pair->key, &kept, GNUTLS_X509_FMT_PEM)
                    : gnutls_x509_privkey_generate(pair->key, GNUTLS_PK_ECDSA, bits, 0),
               key ? "cannot read the existing private key" : "cannot generate a private key", error) &&
           done(name_it(pair, name), "cannot set the certificate's subject", error) &&
           done(fill(pair, BEGIN_S, SU_CERT_LATEST_S), "cannot create a certificate", error);
}

/* Returns: (transfer full) PEM. */
static char *sign(gnutls_x509_crt_t cert, Pair *by, GError **error)
{
    gnutls_datum_t out = {0};
    if (!done(gnutls_x509_crt_sign2(cert, by->cert, by->key, GNUTLS_DIG_SHA256, 0), "cannot sign the certificate",
            error) ||
        !done(gnutls_x509_crt_export2(cert, GNUTLS_X509_FMT_PEM, &out), "cannot export the certificate", error))
        return NULL;
    char *pem = g_strndup((const char *)out.data, out.size);
    gnutls_free(out.data);
    return pem;
}

static SuCert *finish(Pair *pair, Pair *by, GError **error)
{
    gnutls_datum_t key = {0};
    g_autofree char *cert = sign(pair->cert, by, error);
    if (!cert || !done(gnutls_x509_privkey_export2_pkcs8(pair->key, GNUTLS_X509_FMT_PEM, NULL, GNUTLS_PKCS_PLAIN, &key),
                     "cannot export the private key", error))
        return NULL;
    SuCert *made = g_new0(SuCert, 1);
    made->cert = g_steal_pointer(&cert);
    made->key = g_strndup((const char *)key.data, key.size);
    gnutls_free(key.data);
    return made;
}

SuCert *su_cert_authority(const char *name, GError **error)
{
    g_auto(Pair) pair = {0};
    if (!begin(&pair, name, NULL, error) ||
        !done(gnutls_x509_crt_set_basic_constraints(pair.cert, 1, 0),
            "cannot mark the certificate as a certificate authority", error) ||
        !done(gnutls_x509_crt_set_key_usage(pair.cert, GNUTLS_KEY_KEY_CERT_SIGN),
            "cannot set the certificate authority's key usage", error))
        return NULL;
    return finish(&pair, &pair, error);
}

/* To the byte: a certificate names who signed it so. */
static int copy_name(gnutls_x509_crt_t from, gnutls_x509_crt_t to)
{
    int code = 0;
    for (unsigned i = 0; code >= 0; i++) {
        char oid[OID_BYTES], value[VALUE_BYTES];
        size_t oid_len = sizeof oid, len = sizeof value;
        if (gnutls_x509_crt_get_dn_oid(from, i, oid, &oid_len) < 0)
            break;
        code = gnutls_x509_crt_get_dn_by_oid(from, oid, 0, 1, value, &len);
        code = code < 0 ? code : gnutls_x509_crt_set_dn_by_oid(to, oid, 1, value, (unsigned)len);
    }
    return code;
}

static int copy_extensions(gnutls_x509_crt_t from, gnutls_x509_crt_t to)
{
    int code = 0;
    for (unsigned i = 0; code >= 0; i++) {
        char oid[OID_BYTES], value[VALUE_BYTES];
        size_t oid_len = sizeof oid, len = sizeof value;
        unsigned critical = 0;
        if (gnutls_x509_crt_get_extension_info(from, i, oid, &oid_len, &critical) < 0)
            break;
        code = gnutls_x509_crt_get_extension_data(from, i, value, &len);
        code = code < 0 ? code : gnutls_x509_crt_set_extension_by_oid(to, oid, value, len, critical);
    }
    return code;
}

/* GnuTLS can't change the dates of a certificate that has some: the form in which they are written depends on them. */
static int copy(gnutls_x509_crt_t from, Pair *to, gint64 begin_s, gint64 end_s)
{
    gnutls_pubkey_t key = NULL;
    int code = gnutls_pubkey_init(&key);
    code = code < 0 ? code : gnutls_pubkey_import_x509(key, from, 0);
    code = code < 0 ? code : gnutls_x509_crt_init(&to->cert);
    code = code < 0 ? code : gnutls_x509_crt_set_pubkey(to->cert, key);
    code = code < 0 ? code : fill(to, begin_s, end_s);
    code = code < 0 ? code : copy_name(from, to->cert);
    code = code < 0 ? code : copy_extensions(from, to->cert);
    gnutls_pubkey_deinit(key);
    return code;
}

char *su_cert_dated(const char *cert, const SuCert *authority, gint64 begin_s, gint64 end_s, GError **error)
{
    g_auto(Pair) from = {.cert = read_cert(cert)};
    g_auto(Pair) to = {0};
    g_auto(Pair) by = {0};
    if (!load(authority, &by, error) ||
        !done(from.cert ? copy(from.cert, &to, begin_s, end_s) : GNUTLS_E_NO_CERTIFICATE_FOUND,
            "cannot copy the certificate", error))
        return NULL;
    return sign(to.cert, &by, error);
}

SuCert *su_cert_prolong(const SuCert *authority, GError **error)
{
    char *cert = su_cert_dated(authority->cert, authority, BEGIN_S, SU_CERT_LATEST_S, error);
    if (!cert)
        return NULL;
    SuCert *prolonged = g_new0(SuCert, 1);
    prolonged->cert = cert;
    prolonged->key = g_strdup(authority->key);
    return prolonged;
}

static int add_name(Pair *pair, const char *name)
{
    g_autoptr(GInetAddress) address = g_inet_address_new_from_string(name);
    if (!address)
        return gnutls_x509_crt_set_subject_alt_name(
            pair->cert, GNUTLS_SAN_DNSNAME, name, (unsigned)strlen(name), GNUTLS_FSAN_APPEND);
    return gnutls_x509_crt_set_subject_alt_name(pair->cert, GNUTLS_SAN_IPADDRESS, g_inet_address_to_bytes(address),
        (unsigned)g_inet_address_get_native_size(address), GNUTLS_FSAN_APPEND);
}

/* libvirt and QEMU look for both uses, whatever kind of key it is. */
static int permit(Pair *pair)
{
    int code = gnutls_x509_crt_set_basic_constraints(pair->cert, 0, -1);
    code = code < 0
               ? code
               : gnutls_x509_crt_set_key_usage(pair->cert, GNUTLS_KEY_DIGITAL_SIGNATURE | GNUTLS_KEY_KEY_ENCIPHERMENT);
    code = code < 0 ? code : gnutls_x509_crt_set_key_purpose_oid(pair->cert, GNUTLS_KP_TLS_WWW_SERVER, 0);
    return code < 0 ? code : gnutls_x509_crt_set_key_purpose_oid(pair->cert, GNUTLS_KP_TLS_WWW_CLIENT, 0);
}

SuCert *su_cert_issue(
    const SuCert *authority, const char *name, const char *const *also, const char *key, GError **error)
{
    g_auto(Pair) by = {0};
    g_auto(Pair) pair = {0};
    if (!load(authority, &by, error) || !begin(&pair, name, key, error) ||
        !done(permit(&pair), "cannot set the certificate's key usage", error) ||
        !done(add_name(&pair, name), "cannot add the host name to the certificate", error))
        return NULL;
    for (guint i = 0; also[i]; i++)
        if (strcmp(also[i], name) != 0 &&
            !done(add_name(&pair, also[i]), "cannot add an address to the certificate", error))
            return NULL;
    return finish(&pair, &by, error);
}

gboolean su_cert_is_by(const char *cert, const char *authority)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    g_auto(Pair) by = {.cert = read_cert(authority)};
    unsigned status = 0;
    return one.cert && by.cert &&
           gnutls_x509_crt_verify(one.cert, &by.cert, 1, GNUTLS_VERIFY_DISABLE_TIME_CHECKS, &status) >= 0 &&
           status == 0;
}

gboolean su_cert_is_of(const char *cert, const char *key)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    gnutls_datum_t text = datum(key ? key : "");
    unsigned char of_cert[KEY_ID_BYTES], of_key[KEY_ID_BYTES];
    size_t cert_len = sizeof of_cert, key_len = sizeof of_key;
    const char *first = cert ? strstr(cert, "-----BEGIN ") : NULL;
    if (!one.cert || !first || strstr(first + 1, "-----BEGIN ") || gnutls_x509_privkey_init(&one.key) < 0)
        return FALSE;
    return gnutls_x509_privkey_import(one.key, &text, GNUTLS_X509_FMT_PEM) >= 0 &&
           gnutls_x509_crt_get_key_id(one.cert, 0, of_cert, &cert_len) >= 0 &&
           gnutls_x509_privkey_get_key_id(one.key, 0, of_key, &key_len) >= 0 && cert_len == key_len &&
           memcmp(of_cert, of_key, key_len) == 0;
}

gboolean su_cert_lasts(const char *cert)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    return one.cert && gnutls_x509_crt_get_activation_time(one.cert) <= BEGIN_S &&
           gnutls_x509_crt_get_expiration_time(one.cert) >= SU_CERT_LATEST_S;
}

gboolean su_cert_names(const char *cert, const char *name)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    return one.cert && gnutls_x509_crt_check_hostname(one.cert, name) != 0;
}

gint64 su_cert_end_s(const char *cert)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    return one.cert ? (gint64)gnutls_x509_crt_get_expiration_time(one.cert) : 0;
}

char *su_cert_issuer(const char *cert)
{
    g_auto(Pair) one = {.cert = read_cert(cert)};
    char name[VALUE_BYTES];
    size_t len = sizeof name;
    if (!one.cert)
        return NULL;
    if (gnutls_x509_crt_get_issuer_dn_by_oid(one.cert, GNUTLS_OID_X520_COMMON_NAME, 0, 0, name, &len) < 0)
        len = 0;
    return g_strndup(name, len);
}

GStrv su_cert_split(const char *text)
{
    static const char first[] = "-----BEGIN CERTIFICATE-----", last[] = "-----END CERTIFICATE-----";
    g_autoptr(GStrvBuilder) certs = g_strv_builder_new();
    const char *from, *to = text ? text : "";
    while ((from = strstr(to, first)) && (to = strstr(from, last))) {
        g_autofree char *cert = g_strdup_printf("%.*s%s\n", (int)(to - from), from, last);
        g_strv_builder_add(certs, cert);
    }
    return g_strv_builder_end(certs);
}

char *su_cert_dh_params(GError **error)
{
    static const char what[] = "cannot encode the Diffie-Hellman parameters";
    const gnutls_datum_t *prime = &gnutls_ffdhe_2048_group_prime, *generator = &gnutls_ffdhe_2048_group_generator;
    gnutls_dh_params_t params;
    gnutls_datum_t pem = {0};
    if (!done(gnutls_dh_params_init(&params), what, error))
        return NULL;
    gboolean ok = done(gnutls_dh_params_import_raw(params, prime, generator), what, error) &&
                  done(gnutls_dh_params_export2_pkcs3(params, GNUTLS_X509_FMT_PEM, &pem), what, error);
    char *text = ok ? g_strndup((const char *)pem.data, pem.size) : NULL;
    gnutls_free(pem.data);
    gnutls_dh_params_deinit(params);
    return text;
}
