/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_seal.h"

#include <gnutls/abstract.h>
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <string.h>

#include "agent/setup/su_cluster.h"

#define CIPHER GNUTLS_CIPHER_AES_256_GCM
#define KEY_BYTES 32U
#define TAG_BYTES 16U

static const guint8 nonce[12]; /* may be constant, because each AES key is used once */

G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_privkey_t, gnutls_privkey_deinit, NULL)
G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_pubkey_t, gnutls_pubkey_deinit, NULL)
G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_x509_privkey_t, gnutls_x509_privkey_deinit, NULL)
G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_aead_cipher_hd_t, gnutls_aead_cipher_deinit, NULL)

static void datum_clear(gnutls_datum_t *datum)
{
    gnutls_free(datum->data);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(gnutls_datum_t, datum_clear)

static gnutls_datum_t borrow(const void *data, gsize len)
{
    return (gnutls_datum_t){.data = (unsigned char *)data, .size = (unsigned)len};
}

static gboolean done(int code, const char *what, GError **error)
{
    if (code < 0)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s: %s", what, gnutls_strerror(code));
    return code >= 0;
}

gboolean su_seal_key_new(guint bits, char **ret_private, char **ret_public, GError **error)
{
    g_auto(gnutls_x509_privkey_t) made = NULL;
    g_auto(gnutls_privkey_t) private = NULL;
    g_auto(gnutls_pubkey_t) public = NULL;
    g_auto(gnutls_datum_t) private_pem = {0};
    g_auto(gnutls_datum_t) public_pem = {0};
    int code = gnutls_x509_privkey_init(&made);
    code = code < 0 ? code : gnutls_x509_privkey_generate(made, GNUTLS_PK_RSA, bits, 0);
    code = code < 0 ? code : gnutls_privkey_init(&private);
    code = code < 0 ? code : gnutls_privkey_import_x509(private, made, 0);
    code = code < 0 ? code : gnutls_pubkey_init(&public);
    code = code < 0 ? code : gnutls_pubkey_import_privkey(public, private, 0, 0);
    code = code < 0 ? code : gnutls_x509_privkey_export2(made, GNUTLS_X509_FMT_PEM, &private_pem);
    code = code < 0 ? code : gnutls_pubkey_export2(public, GNUTLS_X509_FMT_PEM, &public_pem);
    if (!done(code, "cannot generate a key for receiving the new secrets", error))
        return FALSE;
    *ret_private = g_strndup((const char *)private_pem.data, private_pem.size);
    *ret_public = g_strndup((const char *)public_pem.data, public_pem.size);
    return TRUE;
}

char *su_seal(const char *public_key, const char *secret, GError **error)
{
    guint8 random[KEY_BYTES];
    const gnutls_datum_t pem = borrow(public_key, strlen(public_key)), key = borrow(random, sizeof random);
    g_auto(gnutls_pubkey_t) public = NULL;
    g_auto(gnutls_aead_cipher_hd_t) cipher = NULL;
    g_auto(gnutls_datum_t) wrapped = {0};
    size_t len = strlen(secret) + TAG_BYTES;
    g_autoptr(GByteArray) body = g_byte_array_set_size(g_byte_array_new(), (guint)len);
    int code = gnutls_rnd(GNUTLS_RND_KEY, random, sizeof random);
    code = code < 0 ? code : gnutls_pubkey_init(&public);
    code = code < 0 ? code : gnutls_pubkey_import(public, &pem, GNUTLS_X509_FMT_PEM);
    code = code < 0 ? code : gnutls_pubkey_encrypt_data(public, 0, &key, &wrapped);
    code = code < 0 ? code : gnutls_aead_cipher_init(&cipher, CIPHER, &key);
    code = code < 0 ? code
                    : gnutls_aead_cipher_encrypt(
                          cipher, nonce, sizeof nonce, NULL, 0, TAG_BYTES, secret, strlen(secret), body->data, &len);
    if (!done(code, "cannot encrypt the new secrets", error))
        return NULL;
    g_autofree char *first = g_base64_encode(wrapped.data, wrapped.size), *second = g_base64_encode(body->data, len);
    return g_strconcat(first, ".", second, NULL);
}

char *su_seal_open(const char *private_key, const char *sealed, GError **error)
{
    const char *dot = strchr(sealed, '.');
    gsize wrapped_len = 0, body_len = 0;
    g_autofree char *first = g_strndup(sealed, strcspn(sealed, "."));
    g_autofree guchar *wrapped = g_base64_decode(first, &wrapped_len);
    g_autofree guchar *body = g_base64_decode(dot ? dot + 1 : "", &body_len);
    guint8 unwrapped[KEY_BYTES];
    const gnutls_datum_t pem = borrow(private_key, strlen(private_key)), in = borrow(wrapped, wrapped_len);
    const gnutls_datum_t key = borrow(unwrapped, sizeof unwrapped);
    g_auto(gnutls_privkey_t) private = NULL;
    g_auto(gnutls_aead_cipher_hd_t) cipher = NULL;
    g_autoptr(GString) secret = g_string_sized_new(body_len);
    size_t len = body_len;
    int code = wrapped_len && body_len >= TAG_BYTES ? gnutls_privkey_init(&private) : GNUTLS_E_DECRYPTION_FAILED;
    code = code < 0 ? code : gnutls_privkey_import_x509_raw(private, &pem, GNUTLS_X509_FMT_PEM, NULL, 0);
    code = code < 0 ? code : gnutls_privkey_decrypt_data2(private, 0, &in, unwrapped, sizeof unwrapped);
    code = code < 0 ? code : gnutls_aead_cipher_init(&cipher, CIPHER, &key);
    code = code < 0 ? code
                    : gnutls_aead_cipher_decrypt(
                          cipher, nonce, sizeof nonce, NULL, 0, TAG_BYTES, body, body_len, secret->str, &len);
    return done(code, "cannot decrypt the new secrets", error) ? g_strndup(secret->str, len) : NULL;
}
