/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_rekey_step.h"

#include <string.h>

#include "agent/setup/su_host.h"
#include "agent/setup/su_lines.h"
#include "agent/setup/su_pki.h"
#include "agent/setup/su_pki_file.h"
#include "agent/setup/su_seal.h"

#define GROUP SU_REKEY_GROUP

typedef struct {
    const SuRekeyHost *host;
    const char *root;
    GKeyFile *order, *answer;
    GKeyFile *state; /* SU_PKI_REPLACEMENT: id, private, staged (the new corosync key), previous */
} Step;

char *su_rekey_step_text(GKeyFile *file, const char *key)
{
    char *text = g_key_file_get_string(file, GROUP, key, NULL);
    return text ? text : g_strdup("");
}

/* ---- corosync.conf ---- */

typedef struct {
    gboolean secauth, inline_key;
    char *hash, *path;
} Totem;

static void see_totem(const SuLine *line, gpointer data)
{
    Totem *totem = data;
    if (line->kind != SU_LINE_ITEM || strcmp(line->section, "totem") != 0)
        return;
    char **text = strcmp(line->key, "crypto_hash") == 0 ? &totem->hash
                  : strcmp(line->key, "keyfile") == 0   ? &totem->path
                                                        : NULL;
    totem->secauth |= strcmp(line->key, "secauth") == 0 && strcmp(line->value, "on") == 0;
    totem->inline_key |= strcmp(line->key, "key") == 0;
    if (text) {
        g_free(*text);
        *text = g_strdup(line->value);
    }
}

/* corosync accepts no cipher without a hash, and prefers keyfile to key (exec/totemconfig.c). */
SuRekeyKey su_rekey_key_of(const char *conf, char **ret_path)
{
    Totem totem = {0};
    su_lines_each(conf, see_totem, &totem);
    g_autofree char *hash = totem.hash;
    *ret_path = totem.path ? totem.path : g_strdup(SU_KEY_PATH);
    if (hash ? strcmp(hash, "none") == 0 : !totem.secauth)
        return SU_REKEY_KEY_NONE;
    return totem.inline_key && !totem.path ? SU_REKEY_KEY_INLINE : SU_REKEY_KEY_FILE;
}

static SuRekeyKey own_key(const char *root, char **ret_path)
{
    g_autofree char *conf = su_pki_file_read(root, SU_CONF_PATH, NULL);
    return su_rekey_key_of(conf ? conf : "", ret_path);
}

/* Returns: (transfer full) base64; "" if there is no key file. */
static char *read_key(const char *root)
{
    g_autofree char *path = NULL;
    gsize len = 0;
    own_key(root, &path);
    g_autofree char *key = su_pki_file_read(root, path, &len);
    return key ? g_base64_encode((const guchar *)key, len) : g_strdup("");
}

/* ---- the state ---- */

static GKeyFile *load_state(const char *root)
{
    GKeyFile *state = g_key_file_new();
    g_autofree char *text = su_pki_file_read(root, SU_PKI_REPLACEMENT, NULL);
    if (text) /* a damaged file counts as empty, and the next run replaces it */
        g_key_file_load_from_data(state, text, strlen(text), G_KEY_FILE_NONE, NULL);
    return state;
}

static gboolean save_state(const Step *step, GError **error)
{
    g_autofree char *text = g_key_file_to_data(step->state, NULL, NULL);
    return su_pki_file_write(step->root, SU_PKI_REPLACEMENT, text, -1, 0600, 0, error);
}

gboolean su_rekey_step_allows_reload(const char *root, GError **error)
{
    g_autoptr(GKeyFile) state = load_state(root);
    if (!g_key_file_has_key(state, GROUP, "staged", NULL))
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "corosync's key is being replaced, and a reload could split the cluster; wait until that has ended or, if it "
        "was interrupted, run 'hactl pki replace' again");
    return FALSE;
}

static char *unseal(const Step *step, GError **error)
{
    g_autofree char *private = su_rekey_step_text(step->state, "private");
    g_autofree char *sealed = su_rekey_step_text(step->order, "sealed");
    return su_seal_open(private, sealed, error);
}

/* ---- the steps ---- */

/* The authorities that have signed this host's certificates, and the one that would sign the next. */
static void answer_in_use(const Step *step, const char *key, const SuCert *signer, const char *const paths[3])
{
    g_autofree char *trusted = su_pki_file_read(step->root, paths[0], NULL);
    g_autofree char *server = su_pki_file_read(step->root, paths[1], NULL);
    g_autofree char *client = su_pki_file_read(step->root, paths[2], NULL);
    g_auto(GStrv) authorities = su_cert_split(trusted);
    g_autoptr(GString) used = g_string_new(signer ? signer->cert : NULL);
    for (guint i = 0; authorities[i]; i++)
        if (su_cert_is_by(server, authorities[i]) || su_cert_is_by(client, authorities[i]))
            g_string_append(used, authorities[i]);
    g_key_file_set_string(step->answer, GROUP, key, used->str);
}

static gboolean survey(const Step *step, GError **error)
{
    static const char *const libvirt[] = {SU_PKI_LIBVIRT_CA, SU_PKI_SERVER_CERT, SU_PKI_CLIENT_CERT};
    static const char *const memory[] = {SU_PKI_MEMORY_CA, SU_PKI_MEMORY_SERVER_CERT, SU_PKI_MEMORY_CLIENT_CERT};
    g_autoptr(SuPki) pki = su_pki_load(step->root, NULL);
    g_autofree char *path = NULL, *key = read_key(step->root);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, key, -1);
    g_key_file_set_integer(step->answer, GROUP, "owner", (int)su_pki_owner(step->root));
    answer_in_use(step, "libvirt", pki ? pki->libvirt : NULL, libvirt);
    answer_in_use(step, "memory", pki ? pki->memory : NULL, memory);
    g_key_file_set_integer(step->answer, GROUP, "key", (int)own_key(step->root, &path));
    g_key_file_set_string(step->answer, GROUP, "key-sum", sum);
    g_key_file_set_boolean(step->answer, GROUP, "staged", !su_rekey_step_allows_reload(step->root, NULL));
    return TRUE;
}

/* An earlier run's "staged" stays: the key files may differ until some run has ended. */
static gboolean begin(const Step *step, GError **error)
{
    g_autofree char *id = su_rekey_step_text(step->order, "id"), *private = NULL, *public = NULL;
    if (!su_seal_key_new(step->host->seal_bits, &private, &public, error))
        return FALSE;
    g_key_file_set_string(step->state, GROUP, "id", id);
    g_key_file_set_string(step->state, GROUP, "private", private);
    g_key_file_remove_key(step->state, GROUP, "previous", NULL);
    g_key_file_set_string(step->answer, GROUP, "seal", public);
    return save_state(step, error);
}

static gboolean invalid(GError **error)
{
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "this host received an invalid step; install the same version of hactl on all hosts");
    return FALSE;
}

static gboolean trust(const Step *step, GError **error)
{
    g_autofree char *libvirt = su_rekey_step_text(step->order, "libvirt");
    g_autofree char *memory = su_rekey_step_text(step->order, "memory");
    if (!su_cert_end_s(libvirt) || !su_cert_end_s(memory))
        return invalid(error);
    return su_pki_file_write(step->root, SU_PKI_LIBVIRT_CA, libvirt, -1, 0644, 0, error) &&
           su_pki_file_write(step->root, SU_PKI_MEMORY_CA, memory, -1, 0644, 0, error);
}

static gboolean issue(const Step *step, GError **error)
{
    g_autofree char *text = unseal(step, error);
    g_autoptr(SuPki) pki = text ? su_pki_parse(text, error) : NULL;
    gboolean made;
    return pki && su_pki_install(step->root, pki, step->host->names, SU_PKI_NEW_KEYS, &made, error);
}

static gboolean stage(const Step *step, GError **error)
{
    g_autofree char *key = unseal(step, error), *previous = read_key(step->root);
    if (!key)
        return FALSE;
    g_key_file_set_string(step->state, GROUP, "staged", key);
    if (!g_key_file_has_key(step->state, GROUP, "previous", NULL))
        g_key_file_set_string(step->state, GROUP, "previous", previous);
    return save_state(step, error);
}

static gboolean write_key(const Step *step, const char *which, GError **error)
{
    g_autofree char *path = NULL, *text = su_rekey_step_text(step->state, which);
    gsize len = 0;
    g_autofree guchar *key = g_base64_decode(text, &len);
    own_key(step->root, &path);
    if (len < SU_KEY_BYTES_MIN)
        return invalid(error);
    return su_pki_file_write(step->root, path, (const char *)key, (gssize)len, 0400, 0, error);
}

static gboolean switch_key(const Step *step, GError **error)
{
    return write_key(step, "staged", error);
}

static gboolean undo(const Step *step, GError **error)
{
    return write_key(step, "previous", error);
}

static gboolean end(const Step *step, GError **error)
{
    return su_pki_file_delete(step->root, SU_PKI_REPLACEMENT, error);
}

static const struct {
    const char *name;
    gboolean (*run)(const Step *step, GError **error);
    gboolean any_id, reload;
} steps[] = {
    {"survey", survey, .any_id = TRUE},
    {"begin", begin, .any_id = TRUE},
    {"trust", trust, .reload = TRUE},
    {"issue", issue, .reload = TRUE},
    {"stage", stage, .reload = FALSE},
    {"switch", switch_key, .reload = FALSE},
    {"undo", undo, .reload = FALSE},
    {"end", end, .reload = FALSE},
};

static gboolean check_id(const Step *step, GError **error)
{
    g_autofree char *own = su_rekey_step_text(step->state, "id"), *id = su_rekey_step_text(step->order, "id");
    if (*id && strcmp(own, id) == 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "another 'hactl pki replace' or a 'hactl join' has run on this host in the meantime; wait until it has ended");
    return FALSE;
}

char *su_rekey_step(const SuRekeyHost *host, const char *order, gboolean *ret_reload, GError **error)
{
    g_auto(SuPkiLock) lock = su_pki_file_lock(host->root);
    g_autoptr(GKeyFile) parsed = g_key_file_new();
    g_autoptr(GKeyFile) answer = g_key_file_new();
    g_autoptr(GKeyFile) state = load_state(host->root);
    const Step step = {.host = host, .root = host->root, .order = parsed, .answer = answer, .state = state};
    gboolean valid = g_key_file_load_from_data(parsed, order, strlen(order), G_KEY_FILE_NONE, NULL);
    g_autofree char *name = su_rekey_step_text(parsed, "step");
    for (guint i = 0; valid && i < G_N_ELEMENTS(steps); i++) {
        if (strcmp(steps[i].name, name) != 0)
            continue;
        if (!(steps[i].any_id || check_id(&step, error)) || !steps[i].run(&step, error))
            return NULL;
        *ret_reload = steps[i].reload;
        g_key_file_set_string(answer, GROUP, "step", name);
        return g_key_file_to_data(answer, NULL, NULL);
    }
    invalid(error);
    return NULL;
}
