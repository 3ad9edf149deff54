/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_pki.h"

#include <grp.h>
#include <string.h>

#include "agent/setup/su_host.h"
#include "agent/setup/su_pki_file.h"

#define CERT_BEGIN "-----BEGIN CERTIFICATE-----"
#define KEY_BEGIN "-----BEGIN PRIVATE KEY-----"
#define LIBVIRT_NAME "hactl libvirt "
#define QEMU_LINES                                                                                                     \
    "\n# Added by hactl: encrypt guest memory during migration, and accept it only from cluster hosts.\n"              \
    "migrate_tls_x509_cert_dir = \"" MIG_MEMORY_DIR "\"\nmigrate_tls_x509_verify = 1\n"

void su_pki_free(SuPki *pki)
{
    if (!pki)
        return;
    su_cert_free(pki->libvirt);
    su_cert_free(pki->memory);
    g_free(pki);
}

SuPki *su_pki_new(const char *cluster, GError **error)
{
    guint32 mark = g_random_int(); /* TLS finds an authority by its name, so a successor needs another one */
    g_autofree char *libvirt = g_strdup_printf(LIBVIRT_NAME "%.40s %08x", cluster, mark);
    g_autofree char *memory = g_strdup_printf("hactl memory %.40s %08x", cluster, mark);
    g_autoptr(SuPki) pki = g_new0(SuPki, 1);
    pki->libvirt = su_cert_authority(libvirt, error);
    pki->memory = pki->libvirt ? su_cert_authority(memory, error) : NULL;
    return pki->memory ? g_steal_pointer(&pki) : NULL;
}

/* ---- as a text ---- */

char *su_pki_format(const SuPki *pki)
{
    return g_strconcat(pki->libvirt->cert, pki->libvirt->key, pki->memory->cert, pki->memory->key, NULL);
}

/* A certificate and its key; @text goes on behind them. Returns: NULL when there is another thing. */
static SuCert *take(const char **text)
{
    const char *key = strstr(*text, KEY_BEGIN);
    const char *end = key ? strstr(key, CERT_BEGIN) : NULL;
    if (!key || !g_str_has_prefix(*text, CERT_BEGIN))
        return NULL;
    SuCert *cert = g_new0(SuCert, 1);
    cert->cert = g_strndup(*text, (gsize)(key - *text));
    cert->key = end ? g_strndup(key, (gsize)(end - key)) : g_strdup(key);
    *text = end ? end : "";
    return cert;
}

SuPki *su_pki_parse(const char *text, GError **error)
{
    g_autoptr(SuPki) pki = g_new0(SuPki, 1);
    pki->libvirt = take(&text);
    pki->memory = take(&text);
    if (pki->libvirt && pki->memory && su_cert_is_by(pki->libvirt->cert, pki->libvirt->cert) &&
        su_cert_is_by(pki->memory->cert, pki->memory->cert))
        return g_steal_pointer(&pki);
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "the cluster's certificate authorities are damaged; run 'hactl join HOST' to fetch them from another host");
    return NULL;
}

/* ---- files ---- */

SuPki *su_pki_load(const char *root, GError **error)
{
    g_autofree char *path = g_strconcat(root, SU_PKI_PATH, NULL);
    g_autofree char *text = su_host_read(path, error);
    return text ? su_pki_parse(text, error) : NULL;
}

static char *read_file(const char *root, const char *path)
{
    return su_pki_file_read(root, path, NULL);
}

static gboolean put(const char *root, const char *path, const char *text, int mode, gid_t group, GError **error)
{
    return su_pki_file_write(root, path, text, -1, mode, group, error);
}

gboolean su_pki_replacing(const char *root)
{
    return su_pki_file_exists(root, SU_PKI_REPLACEMENT);
}

gboolean su_pki_is_hactls(const char *cert)
{
    g_autofree char *issuer = su_cert_issuer(cert);
    return issuer && g_str_has_prefix(issuer, LIBVIRT_NAME);
}

gboolean su_pki_is_own_authority(const char *root, const char *cert)
{
    g_autoptr(SuPki) pki = su_pki_load(root, NULL);
    return pki && !su_pki_replacing(root) ? su_cert_is_of(cert, pki->libvirt->key) : su_pki_is_hactls(cert);
}

SuPkiOwner su_pki_owner(const char *root)
{
    g_autofree char *text = read_file(root, SU_PKI_LIBVIRT_CA);
    g_auto(GStrv) certs = su_cert_split(text);
    guint own = 0;
    if (!text)
        return su_pki_file_exists(root, SU_PKI_PATH) || su_pki_file_exists(root, SU_PKI_MEMORY_CLIENT_CERT)
                   ? SU_PKI_OWNER_HACTL
                   : SU_PKI_OWNER_NOBODY;
    for (guint i = 0; certs[i]; i++)
        own += su_pki_is_own_authority(root, certs[i]) ? 1 : 0;
    if (own == 0)
        return SU_PKI_OWNER_ADMIN;
    return own == g_strv_length(certs) ? SU_PKI_OWNER_HACTL : SU_PKI_OWNER_BOTH;
}

gboolean su_pki_foreign(const char *root, const SuPki *pki)
{
    g_autofree char *there = read_file(root, SU_PKI_LIBVIRT_CA);
    if (su_pki_replacing(root) && su_pki_owner(root) == SU_PKI_OWNER_HACTL)
        return FALSE;
    return there && !su_cert_is_of(there, pki->libvirt->key);
}

/* During a replacement the file lists further authorities, which the other hosts' certificates may need. */
static gboolean is_among_several(const char *root, const char *path, const SuCert *authority)
{
    g_autofree char *text = su_pki_replacing(root) ? read_file(root, path) : NULL;
    g_auto(GStrv) certs = su_cert_split(text);
    for (guint i = 0; certs[i]; i++)
        if (certs[1] && su_cert_is_of(certs[i], authority->key))
            return TRUE;
    return FALSE;
}

static gboolean put_authority(const char *root, const char *path, const SuCert *authority, GError **error)
{
    return is_among_several(root, path, authority) || put(root, path, authority->cert, 0644, 0, error);
}

/* Whom QEMU runs as: Debian's, then Fedora's name. */
static gid_t qemu_group(void)
{
    static const char *const names[] = {"libvirt-qemu", "qemu"};
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        const struct group *group = getgrnam(names[i]);
        if (group)
            return group->gr_gid;
    }
    return 0;
}

/* A new key is followed at once by its certificate: a migration that starts in between fails. */
static gboolean put_libvirt(const char *root, const SuPki *pki, const SuCert *own, GError **error)
{
    return put(root, SU_PKI_SERVER_KEY, own->key, 0600, 0, error) &&
           put(root, SU_PKI_SERVER_CERT, own->cert, 0644, 0, error) &&
           put(root, SU_PKI_CLIENT_KEY, own->key, 0600, 0, error) &&
           put(root, SU_PKI_CLIENT_CERT, own->cert, 0644, 0, error) &&
           put_authority(root, SU_PKI_LIBVIRT_CA, pki->libvirt, error);
}

gboolean su_pki_add_dh_params(const char *root, GError **error)
{
    if (su_pki_file_exists(root, SU_PKI_MEMORY_DH)) /* it may be the administrator's */
        return TRUE;
    g_autofree char *params = su_cert_dh_params(error);
    return params && put(root, SU_PKI_MEMORY_DH, params, 0644, 0, error);
}

/* client-cert.pem is last: with it hactl takes the host for ready (mig_address.h). */
static gboolean put_memory(const char *root, const SuPki *pki, const SuCert *own, GError **error)
{
    gid_t group = *root ? 0 : qemu_group();
    return su_pki_add_dh_params(root, error) && put_authority(root, SU_PKI_MEMORY_CA, pki->memory, error) &&
           put(root, SU_PKI_MEMORY_SERVER_KEY, own->key, 0640, group, error) &&
           put(root, SU_PKI_MEMORY_SERVER_CERT, own->cert, 0644, 0, error) &&
           put(root, SU_PKI_MEMORY_CLIENT_KEY, own->key, 0640, group, error) &&
           put(root, SU_PKI_MEMORY_CLIENT_CERT, own->cert, 0644, 0, error);
}

/* ---- what is due ---- */

/* One certificate that a program here reads, and its key. */
static gboolean is_well(
    const char *root, const char *cert_path, const char *key_path, const SuCert *by, const char *const *names)
{
    g_autofree char *cert = read_file(root, cert_path), *key = read_file(root, key_path);
    gboolean well = su_cert_is_by(cert, by->cert) && su_cert_is_of(cert, key) && su_cert_lasts(cert);
    for (guint i = 0; well && names[i]; i++)
        well = su_cert_names(cert, names[i]);
    return well;
}

static gboolean is_authority_well(const char *root, const char *path, const SuCert *authority)
{
    g_autofree char *cert = read_file(root, path);
    return (su_cert_is_of(cert, authority->key) && su_cert_lasts(cert)) || is_among_several(root, path, authority);
}

static gboolean all_well(const char *root, const SuPki *pki, const char *const *names)
{
    return is_authority_well(root, SU_PKI_LIBVIRT_CA, pki->libvirt) &&
           is_authority_well(root, SU_PKI_MEMORY_CA, pki->memory) &&
           is_well(root, SU_PKI_SERVER_CERT, SU_PKI_SERVER_KEY, pki->libvirt, names) &&
           is_well(root, SU_PKI_CLIENT_CERT, SU_PKI_CLIENT_KEY, pki->libvirt, names) &&
           is_well(root, SU_PKI_MEMORY_SERVER_CERT, SU_PKI_MEMORY_SERVER_KEY, pki->memory, names) &&
           is_well(root, SU_PKI_MEMORY_CLIENT_CERT, SU_PKI_MEMORY_CLIENT_KEY, pki->memory, names);
}

SuPkiState su_pki_state(const char *root, const char *const *names)
{
    g_autoptr(SuPki) pki = su_pki_load(root, NULL);
    g_autofree char *memory = read_file(root, SU_PKI_MEMORY_CLIENT_CERT);
    if (!pki)
        return memory ? SU_PKI_KEYLESS : SU_PKI_NONE;
    if (su_pki_foreign(root, pki))
        return SU_PKI_NONE;
    return su_cert_lasts(pki->libvirt->cert) && su_cert_lasts(pki->memory->cert) && all_well(root, pki, names)
               ? SU_PKI_WELL
               : SU_PKI_DUE;
}

/* ---- what is made ---- */

static SuCert *prolong(const SuCert *authority, GError **error)
{
    if (!su_cert_lasts(authority->cert))
        return su_cert_prolong(authority, error);
    SuCert *same = g_new0(SuCert, 1);
    same->cert = g_strdup(authority->cert);
    same->key = g_strdup(authority->key);
    return same;
}

/* Who joins again is sent what it has, or what that was before it was prolonged here. */
static SuPki *settle(const char *root, const SuPki *pki, GError **error)
{
    SuPki *there = su_pki_load(root, NULL);
    if (there && strcmp(there->libvirt->key, pki->libvirt->key) == 0 &&
        strcmp(there->memory->key, pki->memory->key) == 0 && su_cert_lasts(there->libvirt->cert) &&
        su_cert_lasts(there->memory->cert))
        return there;
    su_pki_free(there);
    g_autoptr(SuPki) settled = g_new0(SuPki, 1);
    settled->libvirt = prolong(pki->libvirt, error);
    settled->memory = settled->libvirt ? prolong(pki->memory, error) : NULL;
    return settled->memory ? g_steal_pointer(&settled) : NULL;
}

static SuCert *issue(
    const char *root, const SuCert *by, const char *key_path, const char *const *names, SuPkiHow how, GError **error)
{
    g_autofree char *key = how == SU_PKI_IF_DUE ? read_file(root, key_path) : NULL;
    SuCert *kept = key ? su_cert_issue(by, names[0], names, key, NULL) : NULL;
    return kept ? kept : su_cert_issue(by, names[0], names, NULL, error);
}

gboolean su_pki_install(
    const char *root, const SuPki *pki, const char *const *names, SuPkiHow how, gboolean *ret_made, GError **error)
{
    g_autoptr(SuPki) settled = settle(root, pki, error);
    g_autofree char *text = settled ? su_pki_format(settled) : NULL;
    if (!text || !put(root, SU_PKI_PATH, text, 0600, 0, error))
        return FALSE;
    *ret_made = how == SU_PKI_NEW_KEYS || !all_well(root, settled, names);
    if (!*ret_made)
        return TRUE;
    g_autoptr(SuCert) libvirt = issue(root, settled->libvirt, SU_PKI_SERVER_KEY, names, how, error);
    g_autoptr(SuCert) memory =
        libvirt ? issue(root, settled->memory, SU_PKI_MEMORY_SERVER_KEY, names, how, error) : NULL;
    return memory && put_libvirt(root, settled, libvirt, error) && put_memory(root, settled, memory, error);
}

gint64 su_pki_end_s(const char *root)
{
    g_autofree char *libvirt = read_file(root, SU_PKI_CLIENT_CERT);
    g_autofree char *memory = read_file(root, SU_PKI_MEMORY_CLIENT_CERT);
    return memory ? MIN(su_cert_end_s(libvirt), su_cert_end_s(memory)) : 0;
}

char *su_pki_qemu_conf(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        if (g_str_has_prefix(g_strstrip(lines[i]), "migrate_tls_x509_cert_dir"))
            return NULL;
    return g_strconcat(text, *text && !g_str_has_suffix(text, "\n") ? "\n" : "", QEMU_LINES, NULL);
}

/* Earlier versions wrote another comment above the same two settings. */
char *su_pki_qemu_conf_without(const char *text)
{
    g_autoptr(GRegex) added = g_regex_new("(\\n#[^\\n]*hactl[^\\n]*\\n)?^migrate_tls_x509_cert_dir = \"" MIG_MEMORY_DIR
                                          "\"\\n(migrate_tls_x509_verify = 1\\n)?",
        G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
    return g_regex_match(added, text, 0, NULL) ? g_regex_replace_literal(added, text, -1, 0, "", 0, NULL) : NULL;
}
