/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_pki.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <grp.h>
#include <string.h>
#include <unistd.h>

#include "agent/migrate/mig_address.h"
#include "agent/setup/su_host.h"

#define CERT_BEGIN "-----BEGIN CERTIFICATE-----"
#define KEY_BEGIN "-----BEGIN PRIVATE KEY-----"
#define LIBVIRT_CA "/etc/pki/CA/cacert.pem"
#define SERVER_CERT "/etc/pki/libvirt/servercert.pem"
#define SERVER_KEY "/etc/pki/libvirt/private/serverkey.pem"
#define CLIENT_CERT "/etc/pki/libvirt/clientcert.pem"
#define CLIENT_KEY "/etc/pki/libvirt/private/clientkey.pem"
#define MEMORY_SERVER_CERT MIG_MEMORY_DIR "/server-cert.pem"
#define MEMORY_SERVER_KEY MIG_MEMORY_DIR "/server-key.pem"
#define MEMORY_CLIENT_CERT MIG_MEMORY_DIR "/client-cert.pem"
#define MEMORY_CLIENT_KEY MIG_MEMORY_DIR "/client-key.pem"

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
    g_autofree char *libvirt = g_strdup_printf("hactl libvirt %.40s", cluster);
    g_autofree char *memory = g_strdup_printf("hactl memory %.40s", cluster);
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

gboolean su_pki_foreign(const char *root, const SuPki *pki)
{
    g_autofree char *path = g_strconcat(root, LIBVIRT_CA, NULL);
    g_autofree char *there = NULL;
    return g_file_get_contents(path, &there, NULL, NULL) && !su_cert_is_of(there, pki->libvirt->key);
}

static gboolean is_so(const char *path, const char *text)
{
    g_autofree char *there = NULL;
    return g_file_get_contents(path, &there, NULL, NULL) && strcmp(there, text) == 0;
}

/* A key is never readable by others, not even for a moment, and no old one is kept. A certificate always is readable.
 */
static gboolean put(const char *root, const char *path, const char *text, int mode, gid_t group, GError **error)
{
    int flags = G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE;
    g_autofree char *whole = g_strconcat(root, path, NULL);
    g_autofree char *dir = g_path_get_dirname(whole);
    g_autoptr(GError) failed = NULL;
    if (g_mkdir_with_parents(dir, 0755) == 0 &&
        (is_so(whole, text) || g_file_set_contents_full(whole, text, -1, (GFileSetContentsFlags)flags,
                                   mode == 0644 ? mode : 0600, &failed)) &&
        (group == 0 || chown(whole, (uid_t)-1, group) == 0) && g_chmod(whole, (mode_t)mode) == 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot write %s: %s; run this command as root", whole,
        failed ? failed->message : g_strerror(errno));
    return FALSE;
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

static gboolean put_libvirt(const char *root, const SuPki *pki, const SuCert *own, GError **error)
{
    return put(root, SERVER_KEY, own->key, 0600, 0, error) && put(root, CLIENT_KEY, own->key, 0600, 0, error) &&
           put(root, SERVER_CERT, own->cert, 0644, 0, error) && put(root, CLIENT_CERT, own->cert, 0644, 0, error) &&
           put(root, LIBVIRT_CA, pki->libvirt->cert, 0644, 0, error);
}

/* client-cert.pem is last: with it hactl takes the host for ready (mig_address.h). */
static gboolean put_memory(const char *root, const SuPki *pki, const SuCert *own, GError **error)
{
    gid_t group = *root ? 0 : qemu_group();
    return put(root, MIG_MEMORY_DIR "/ca-cert.pem", pki->memory->cert, 0644, 0, error) &&
           put(root, MEMORY_SERVER_KEY, own->key, 0640, group, error) &&
           put(root, MEMORY_CLIENT_KEY, own->key, 0640, group, error) &&
           put(root, MEMORY_SERVER_CERT, own->cert, 0644, 0, error) &&
           put(root, MEMORY_CLIENT_CERT, own->cert, 0644, 0, error);
}

static char *read_file(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    char *text = NULL;
    return g_file_get_contents(whole, &text, NULL, NULL) ? text : NULL;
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
    return su_cert_is_of(cert, authority->key) && su_cert_lasts(cert);
}

static gboolean all_well(const char *root, const SuPki *pki, const char *const *names)
{
    return is_authority_well(root, LIBVIRT_CA, pki->libvirt) &&
           is_authority_well(root, MIG_MEMORY_DIR "/ca-cert.pem", pki->memory) &&
           is_well(root, SERVER_CERT, SERVER_KEY, pki->libvirt, names) &&
           is_well(root, CLIENT_CERT, CLIENT_KEY, pki->libvirt, names) &&
           is_well(root, MEMORY_SERVER_CERT, MEMORY_SERVER_KEY, pki->memory, names) &&
           is_well(root, MEMORY_CLIENT_CERT, MEMORY_CLIENT_KEY, pki->memory, names);
}

SuPkiState su_pki_state(const char *root, const char *const *names)
{
    g_autoptr(SuPki) pki = su_pki_load(root, NULL);
    g_autofree char *memory = read_file(root, MEMORY_CLIENT_CERT);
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
    g_autoptr(SuCert) libvirt = issue(root, settled->libvirt, SERVER_KEY, names, how, error);
    g_autoptr(SuCert) memory = libvirt ? issue(root, settled->memory, MEMORY_SERVER_KEY, names, how, error) : NULL;
    return memory && put_libvirt(root, settled, libvirt, error) && put_memory(root, settled, memory, error);
}

gint64 su_pki_end_s(const char *root)
{
    g_autofree char *libvirt = read_file(root, CLIENT_CERT);
    g_autofree char *memory = read_file(root, MEMORY_CLIENT_CERT);
    return memory ? MIN(su_cert_end_s(libvirt), su_cert_end_s(memory)) : 0;
}

char *su_pki_qemu_conf(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        if (g_str_has_prefix(g_strstrip(lines[i]), "migrate_tls_x509_cert_dir"))
            return NULL;
    return g_strconcat(text, *text && !g_str_has_suffix(text, "\n") ? "\n" : "",
        "\n# Added by hactl: encrypt guest memory during migration, and accept it only from cluster hosts.\n"
        "migrate_tls_x509_cert_dir = \"" MIG_MEMORY_DIR "\"\nmigrate_tls_x509_verify = 1\n",
        NULL);
}
