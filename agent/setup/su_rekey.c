/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_rekey.h"

#include <string.h>

#include "agent/setup/su_host.h"
#include "agent/setup/su_pki.h"
#include "agent/setup/su_pki_file.h"
#include "agent/setup/su_rekey_step.h"
#include "agent/setup/su_seal.h"

#define GROUP SU_REKEY_GROUP
#define TRUSTED_MAX 16U /* libvirt and QEMU read no more authorities from one file */

typedef struct {
    char *name;
    SuPkiOwner owner;
    char *sealed_pki, *sealed_key; /* the new secrets, for this host only */
} Host;

struct SuRekey {
    const SuRekeyOps *ops;
    gpointer data;
    char *cluster, *id;
    GPtrArray *hosts;
    GPtrArray *libvirt, *memory; /* char*: the authorities in use */
    gboolean has_key;            /* corosync uses one */
    gboolean same_keys;          /* all key files are the same, and no other run is about to change them */
    char *key_sum;
};

static void host_free(gpointer data)
{
    Host *host = data;
    g_free(host->name);
    g_free(host->sealed_pki);
    g_free(host->sealed_key);
    g_free(host);
}

void su_rekey_free(SuRekey *rekey)
{
    if (!rekey)
        return;
    g_free(rekey->cluster);
    g_free(rekey->id);
    g_free(rekey->key_sum);
    g_ptr_array_unref(rekey->hosts);
    g_ptr_array_unref(rekey->libvirt);
    g_ptr_array_unref(rekey->memory);
    g_free(rekey);
}

/* @values: nullable; key, value, ..., NULL. Returns: (transfer full) the answer. */
static GKeyFile *ask(
    const SuRekey *rekey, const Host *host, const char *step, const char *const *values, GError **error)
{
    g_autoptr(GKeyFile) order = g_key_file_new();
    g_autoptr(GKeyFile) answer = g_key_file_new();
    g_key_file_set_string(order, GROUP, "step", step);
    g_key_file_set_string(order, GROUP, "id", rekey->id);
    for (guint i = 0; values && values[i]; i += 2)
        g_key_file_set_string(order, GROUP, values[i], values[i + 1]);
    g_autofree char *text = g_key_file_to_data(order, NULL, NULL);
    g_autofree char *output = rekey->ops->step(rekey->data, host->name, text, error);
    if (!output)
        return NULL;
    if (g_key_file_load_from_data(answer, output, strlen(output), G_KEY_FILE_NONE, NULL) &&
        g_key_file_has_key(answer, GROUP, "step", NULL))
        return g_steal_pointer(&answer);
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "%s sent an invalid answer; install the same version of hactl on all hosts", host->name);
    return NULL;
}

static gboolean tell(
    const SuRekey *rekey, const Host *host, const char *step, const char *const *values, GError **error)
{
    g_autoptr(GKeyFile) answer = ask(rekey, host, step, values, error);
    return answer != NULL;
}

/* Returns: (transfer full) "node1, node2"; NULL if there are none. */
static char *hosts_of(const SuRekey *rekey, SuPkiOwner owner)
{
    GString *list = g_string_new(NULL);
    for (guint i = 0; i < rekey->hosts->len; i++) {
        const Host *host = rekey->hosts->pdata[i];
        if (host->owner == owner)
            g_string_append_printf(list, "%s%s", list->len ? ", " : "", host->name);
    }
    return g_string_free(list, list->len == 0);
}

/* ---- the survey ---- */

/* Hosts that have prolonged an authority each have their own certificate of it, and any one of them will do. */
static void add_authorities(GPtrArray *known, GKeyFile *answer, const char *key)
{
    g_autofree char *text = su_rekey_step_text(answer, key);
    g_auto(GStrv) certs = su_cert_split(text);
    for (guint i = 0; certs[i]; i++) {
        guint at = 0;
        while (at < known->len && !su_cert_is_by(certs[i], known->pdata[at]))
            at++;
        if (at == known->len) {
            g_ptr_array_add(known, g_strdup(certs[i]));
        } else if (su_cert_end_s(certs[i]) > su_cert_end_s(known->pdata[at])) {
            g_free(known->pdata[at]);
            known->pdata[at] = g_strdup(certs[i]);
        }
    }
}

static gboolean survey(SuRekey *rekey, Host *host, GError **error)
{
    g_autoptr(GKeyFile) answer = ask(rekey, host, "survey", NULL, error);
    if (!answer)
        return FALSE;
    SuRekeyKey key = (SuRekeyKey)g_key_file_get_integer(answer, GROUP, "key", NULL);
    g_autofree char *sum = su_rekey_step_text(answer, "key-sum");
    host->owner = (SuPkiOwner)g_key_file_get_integer(answer, GROUP, "owner", NULL);
    if (key == SU_REKEY_KEY_INLINE) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "corosync's key is written in " SU_CONF_PATH " on %s (totem.key), where hactl cannot replace it; move it "
            "to " SU_KEY_PATH " on every host",
            host->name);
        return FALSE;
    }
    if (host->owner == SU_PKI_OWNER_HACTL) {
        add_authorities(rekey->libvirt, answer, "libvirt");
        add_authorities(rekey->memory, answer, "memory");
    }
    if (!rekey->key_sum)
        rekey->key_sum = g_strdup(sum);
    rekey->has_key |= key == SU_REKEY_KEY_FILE;
    rekey->same_keys &= strcmp(sum, rekey->key_sum) == 0 && !g_key_file_get_boolean(answer, GROUP, "staged", NULL);
    return TRUE;
}

static gboolean check(const SuRekey *rekey, GError **error)
{
    g_autofree char *both = hosts_of(rekey, SU_PKI_OWNER_BOTH), *own = hosts_of(rekey, SU_PKI_OWNER_HACTL);
    if (both)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            SU_PKI_LIBVIRT_CA " on %s contains another certificate authority beside hactl's, so hactl does not rewrite "
                              "it; take the other authority out of the file until the replacement has ended",
            both);
    else if (!own && !rekey->has_key)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "there is nothing to replace: corosync uses no key, and no host has certificates from hactl; to create "
            "certificates, run 'hactl pki init'");
    else if (MAX(rekey->libvirt->len, rekey->memory->len) >= TRUSTED_MAX)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "the hosts use more different certificate authorities than libvirt can trust at once; run 'hactl pki "
            "show' on each host, and 'hactl join HOST' where it reports a problem");
    else
        return TRUE;
    return FALSE;
}

SuRekey *su_rekey_new(
    const char *cluster, const char *const *nodes, const SuRekeyOps *ops, gpointer data, GError **error)
{
    SuRekey *rekey = g_new0(SuRekey, 1);
    gboolean ok = TRUE;
    *rekey = (SuRekey){.ops = ops,
        .data = data,
        .cluster = g_strdup(cluster),
        .id = g_uuid_string_random(),
        .hosts = g_ptr_array_new_with_free_func(host_free),
        .libvirt = g_ptr_array_new_with_free_func(g_free),
        .memory = g_ptr_array_new_with_free_func(g_free),
        .same_keys = TRUE};
    for (guint i = 0; ok && nodes[i]; i++) {
        Host *host = g_new0(Host, 1);
        host->name = g_strdup(nodes[i]);
        g_ptr_array_add(rekey->hosts, host);
        ok = survey(rekey, host, error);
    }
    if (ok && check(rekey, error))
        return rekey;
    su_rekey_free(rekey);
    return NULL;
}

char *su_rekey_plan(const SuRekey *rekey)
{
    g_autofree char *own = hosts_of(rekey, SU_PKI_OWNER_HACTL);
    GString *text = g_string_new(NULL);
    if (own)
        g_string_append_printf(text,
            "%s would trust new certificate authorities beside the old ones\n"
            "these hosts would get new keys and certificates, and then stop trusting the old authorities\n",
            own);
    if (rekey->has_key)
        g_string_append(text, "corosync would load a new key on all online hosts, without a restart\n");
    return g_string_free(text, FALSE);
}

char *su_rekey_omissions(const SuRekey *rekey)
{
    g_autofree char *admins = hosts_of(rekey, SU_PKI_OWNER_ADMIN), *none = hosts_of(rekey, SU_PKI_OWNER_NOBODY);
    GString *text = g_string_new(NULL);
    if (admins)
        g_string_append_printf(text,
            "warning: the certificates on %s are from another certificate authority, and hactl does not replace them; "
            "revoke the certificates of removed hosts with that authority\n",
            admins);
    if (none)
        g_string_append_printf(text,
            "warning: there are no certificates to replace on %s; see \"Migration between hosts\" in keys.md\n", none);
    if (!rekey->has_key)
        g_string_append(text, "warning: corosync uses no key, so anyone on the cluster network can join the cluster; "
                              "see crypto_cipher and crypto_hash in corosync.conf(5)\n");
    return g_string_free(text, FALSE);
}

gboolean su_rekey_covers_all(const SuRekey *rekey)
{
    for (guint i = 0; i < rekey->hosts->len; i++)
        if (((const Host *)rekey->hosts->pdata[i])->owner != SU_PKI_OWNER_HACTL)
            return FALSE;
    return TRUE;
}

/* ---- the phases ---- */

static gboolean begin(SuRekey *rekey, const SuPki *pki, GError **error)
{
    g_autoptr(GBytes) key = su_host_key_new(error);
    if (!key)
        return FALSE;
    g_autofree char *pki_text = su_pki_format(pki);
    g_autofree char *key_text = g_base64_encode(g_bytes_get_data(key, NULL), g_bytes_get_size(key));
    for (guint i = 0; i < rekey->hosts->len; i++) {
        Host *host = rekey->hosts->pdata[i];
        g_autoptr(GKeyFile) answer = ask(rekey, host, "begin", NULL, error);
        g_autofree char *public = answer ? su_rekey_step_text(answer, "seal") : NULL;
        host->sealed_pki = public ? su_seal(public, pki_text, error) : NULL;
        host->sealed_key = host->sealed_pki ? su_seal(public, key_text, error) : NULL;
        if (!host->sealed_key)
            return FALSE;
    }
    return TRUE;
}

static char *bundle(const SuCert *new, const GPtrArray *old)
{
    GString *text = g_string_new(new->cert);
    for (guint i = 0; old && i < old->len; i++)
        g_string_append(text, old->pdata[i]);
    return g_string_free(text, FALSE);
}

static gboolean trust(const SuRekey *rekey, const SuPki *pki, gboolean old_too, GError **error)
{
    g_autofree char *libvirt = bundle(pki->libvirt, old_too ? rekey->libvirt : NULL);
    g_autofree char *memory = bundle(pki->memory, old_too ? rekey->memory : NULL);
    const char *const values[] = {"libvirt", libvirt, "memory", memory, NULL};
    for (guint i = 0; i < rekey->hosts->len; i++) {
        const Host *host = rekey->hosts->pdata[i];
        if (host->owner == SU_PKI_OWNER_HACTL && !tell(rekey, host, "trust", values, error))
            return FALSE;
    }
    rekey->ops->say(rekey->data, old_too ? "certificates: the hosts trust the old and the new authorities"
                                         : "certificates: the hosts no longer trust the old authorities");
    return TRUE;
}

static gboolean issue(const SuRekey *rekey, GError **error)
{
    for (guint i = 0; i < rekey->hosts->len; i++) {
        const Host *host = rekey->hosts->pdata[i];
        const char *const values[] = {"sealed", host->sealed_pki, NULL};
        if (host->owner == SU_PKI_OWNER_HACTL && !tell(rekey, host, "issue", values, error))
            return FALSE;
    }
    rekey->ops->say(rekey->data, "certificates: the hosts have new keys and certificates");
    return TRUE;
}

static gboolean stage(const SuRekey *rekey, GError **error)
{
    for (guint i = 0; i < rekey->hosts->len; i++) {
        const Host *host = rekey->hosts->pdata[i];
        if (!tell(rekey, host, "stage", (const char *const[]){"sealed", host->sealed_key, NULL}, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean tell_all(const SuRekey *rekey, const char *step, GError **error)
{
    for (guint i = 0; i < rekey->hosts->len; i++)
        if (!tell(rekey, rekey->hosts->pdata[i], step, NULL, error))
            return FALSE;
    return TRUE;
}

/* A host whose corosync fails to reload would keep the old key, and be fenced. So it is tried with the old key first.
 */
gboolean su_rekey_prepare(SuRekey *rekey, GError **error)
{
    g_autofree char *own = hosts_of(rekey, SU_PKI_OWNER_HACTL);
    if (rekey->has_key && rekey->same_keys && !rekey->ops->reload(rekey->data, error))
        return FALSE;
    g_autoptr(SuPki) pki = su_pki_new(rekey->cluster, error);
    if (!pki || !begin(rekey, pki, error))
        return FALSE;
    if (own && !(trust(rekey, pki, TRUE, error) && issue(rekey, error) && trust(rekey, pki, FALSE, error)))
        return FALSE;
    return !rekey->has_key || stage(rekey, error);
}

/* Also on the host that failed: it may only have been slow. */
static void undo(const SuRekey *rekey)
{
    for (guint i = 0; i < rekey->hosts->len; i++) {
        const Host *host = rekey->hosts->pdata[i];
        if (tell(rekey, host, "undo", NULL, NULL))
            continue;
        g_autofree char *text = g_strdup_printf(
            "warning: %s may have the new corosync key on disk, which the cluster does not use yet; do not reload or "
            "restart corosync before 'hactl pki replace' has succeeded",
            host->name);
        rekey->ops->say(rekey->data, text);
    }
}

static gboolean switch_key(const SuRekey *rekey, GError **error)
{
    if (!tell_all(rekey, "switch", error) || !rekey->ops->check_members(rekey->data, error)) {
        undo(rekey);
        return FALSE;
    }
    if (!rekey->ops->reload(rekey->data, error))
        return FALSE;
    rekey->ops->say(rekey->data, "corosync: the hosts use a new key, and no longer accept the old one");
    return TRUE;
}

gboolean su_rekey_finish(SuRekey *rekey, GError **error)
{
    return (!rekey->has_key || switch_key(rekey, error)) && tell_all(rekey, "end", error);
}
