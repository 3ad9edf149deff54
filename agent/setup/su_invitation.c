/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_invitation.h"

#include <string.h>

#include "agent/core/util/ha_decode.h"

#define GROUP "hactl invitation"

void su_invitation_free(SuInvitation *invitation)
{
    if (!invitation)
        return;
    g_free(invitation->conf);
    g_bytes_unref(invitation->key);
    g_free(invitation->pki);
    g_free(invitation->sbd);
    g_free(invitation);
}

static char *sum_of(const char *conf, const char *key, gint64 made_s)
{
    g_autofree char *all = g_strdup_printf("%s\n%s\n%" G_GINT64_FORMAT, conf, key, made_s);
    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
}

static char *sum_of_more(const char *sum, guint64 ipc_buffer_bytes, const char *pki)
{
    g_autofree char *all = g_strdup_printf("%s\n%" G_GUINT64_FORMAT "\n%s", sum, ipc_buffer_bytes, pki);
    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
}

static void put_more(GKeyFile *file, const SuInvitation *invitation, const char *sum)
{
    const char *text = invitation->pki ? invitation->pki : "";
    g_autofree char *pki = g_base64_encode((const guchar *)text, strlen(text));
    g_autofree char *more = sum_of_more(sum, invitation->ipc_buffer_bytes, pki);
    g_key_file_set_uint64(file, GROUP, "ipc-buffer", invitation->ipc_buffer_bytes);
    g_key_file_set_string(file, GROUP, "pki", pki);
    g_key_file_set_string(file, GROUP, "sum-more", more);
}

/* Last, where older programs pass over it. */
static void put_sbd(GKeyFile *file, const char *sbd, const char *sum)
{
    g_autofree char *text = g_base64_encode((const guchar *)sbd, strlen(sbd));
    g_autofree char *own = sum_of_more(sum, 0, text);
    g_key_file_set_string(file, GROUP, "sbd", text);
    g_key_file_set_string(file, GROUP, "sum-sbd", own);
}

char *su_invitation_format(const SuInvitation *invitation)
{
    gsize len;
    const guchar *bytes = g_bytes_get_data(invitation->key, &len);
    g_autofree char *conf = g_base64_encode((const guchar *)invitation->conf, strlen(invitation->conf));
    g_autofree char *key = g_base64_encode(bytes, len);
    g_autofree char *sum = sum_of(conf, key, invitation->made_s);
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_key_file_set_comment(file, NULL, NULL, " Keep this secret: it contains the cluster's keys. Pass it to 'hactl join'.", NULL);
    g_key_file_set_string(file, GROUP, "conf", conf);
    g_key_file_set_string(file, GROUP, "key", key);
    g_key_file_set_int64(file, GROUP, "made", invitation->made_s);
    g_key_file_set_string(file, GROUP, "sum", sum);
    put_more(file, invitation, sum);
    if (invitation->sbd)
        put_sbd(file, invitation->sbd, sum);
    return g_key_file_to_data(file, NULL, NULL);
}

static gboolean refuse(GError **error, const char *why)
{
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "invalid cluster invitation: %s; create a new one with 'hactl invite' on a cluster member", why);
    return FALSE;
}

static gboolean check(GKeyFile *file, char **ret_conf, char **ret_key, gint64 *ret_made_s, GError **error)
{
    g_autofree char *conf = g_key_file_get_string(file, GROUP, "conf", NULL);
    g_autofree char *key = g_key_file_get_string(file, GROUP, "key", NULL);
    g_autofree char *sum = g_key_file_get_string(file, GROUP, "sum", NULL);
    gint64 made_s = g_key_file_get_int64(file, GROUP, "made", NULL);
    if (!conf || !key || !sum)
        return refuse(error, "a required field is missing");
    g_autofree char *right = sum_of(conf, key, made_s);
    if (strcmp(sum, right) != 0)
        return refuse(error, "the checksum does not match, so it was damaged or modified in transit");
    *ret_conf = g_steal_pointer(&conf);
    *ret_key = g_steal_pointer(&key);
    *ret_made_s = made_s;
    return TRUE;
}

/* The sum says that it is ours; it does not say that it is whole sense. */
static gboolean check_content(const char *conf, gsize conf_len, gsize key_len, GError **error)
{
    if (!g_utf8_validate(conf, (gssize)conf_len, NULL) || su_cluster_judge_conf(conf, NULL, NULL) != SU_CONF_OTHER)
        return refuse(error, "its corosync.conf lists no hosts");
    if (key_len < SU_KEY_BYTES_MIN || key_len > SU_KEY_BYTES_MAX)
        return refuse(error, "its corosync key has an invalid size");
    return TRUE;
}

/* What the first form had not. */
static gboolean take_more(GKeyFile *file, SuInvitation *invitation, GError **error)
{
    g_autofree char *sum = g_key_file_get_string(file, GROUP, "sum", NULL);
    g_autofree char *more = g_key_file_get_string(file, GROUP, "sum-more", NULL);
    g_autofree char *pki64 = g_key_file_get_string(file, GROUP, "pki", NULL);
    guint64 bytes = g_key_file_get_uint64(file, GROUP, "ipc-buffer", NULL);
    if (!more && !pki64)
        return TRUE;
    g_autofree char *right = sum_of_more(sum, bytes, pki64 ? pki64 : "");
    if (g_strcmp0(more, right) != 0)
        return refuse(error, "the checksum does not match, so it was damaged or modified in transit");
    gsize len;
    g_autofree guchar *pki = g_base64_decode(pki64 ? pki64 : "", &len);
    invitation->ipc_buffer_bytes = bytes;
    invitation->pki = len ? g_strndup((const char *)pki, len) : NULL;
    return TRUE;
}

static gboolean take_sbd(GKeyFile *file, SuInvitation *invitation, GError **error)
{
    g_autofree char *sum = g_key_file_get_string(file, GROUP, "sum", NULL);
    g_autofree char *own = g_key_file_get_string(file, GROUP, "sum-sbd", NULL);
    g_autofree char *text = g_key_file_get_string(file, GROUP, "sbd", NULL);
    if (!own && !text)
        return TRUE;
    g_autofree char *right = sum_of_more(sum, 0, text ? text : "");
    if (!text || g_strcmp0(own, right) != 0)
        return refuse(error, "the checksum does not match, so it was damaged or modified in transit");
    gsize len;
    g_autofree guchar *sbd = g_base64_decode(text, &len);
    invitation->sbd = g_strndup((const char *)sbd, len);
    return TRUE;
}

static gboolean is_base64(const char *line)
{
    return *line && strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") == strlen(line);
}

/* A login may greet before it and take its leave behind, and a terminal or a mail breaks long lines. The sums tell
 * whether what is left is whole. Returns: (transfer full); NULL when there is no invitation in @text. */
static char *without_greeting(const char *text, gsize len)
{
    static const char *const keys[] = {"conf=", "key=", "pki=", "sbd=", "made=", "sum=", "ipc-buffer=", "sum-more=", "sum-sbd=", NULL};
    const guint broken = 4; /* so many of them may go on in the next line */
    gsize decoded_len;
    g_autofree char *decoded = ha_decode(text, len, &decoded_len);
    const char *begin = strstr(decoded, "[" GROUP "]");
    if (!begin)
        return NULL;
    GString *clean = g_string_new("[" GROUP "]");
    g_auto(GStrv) lines = g_strsplit(begin + strlen("[" GROUP "]"), "\n", -1);
    guint last = G_N_ELEMENTS(keys);
    for (guint i = 0; lines[i]; i++) {
        const char *line = g_strstrip(lines[i]);
        guint key = 0;
        while (keys[key] && !g_str_has_prefix(line, keys[key]))
            key++;
        if (keys[key])
            g_string_append_printf(clean, "\n%s", line);
        else if (last < broken && is_base64(line))
            g_string_append(clean, line);
        last = keys[key] ? key : last;
    }
    return g_string_free(clean, FALSE);
}

SuInvitation *su_invitation_parse(const char *text, gsize len, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autofree char *clean = len > 0 && len <= SU_INVITATION_BYTES_MAX ? without_greeting(text, len) : NULL;
    g_autofree char *conf64 = NULL, *key64 = NULL;
    gint64 made_s = 0;
    if (!clean || !g_key_file_load_from_data(file, clean, strlen(clean), G_KEY_FILE_NONE, NULL)) {
        refuse(error, len == 0 ? "the input is empty" : "the format is not recognized");
        return NULL;
    }
    if (!check(file, &conf64, &key64, &made_s, error))
        return NULL;
    gsize conf_len, key_len;
    g_autofree guchar *conf = g_base64_decode(conf64, &conf_len);
    g_autofree guchar *key = g_base64_decode(key64, &key_len);
    g_autofree char *conf_text = g_strndup((const char *)conf, conf_len);
    if (!check_content(conf_text, conf_len, key_len, error))
        return NULL;
    g_autoptr(SuInvitation) invitation = g_new0(SuInvitation, 1);
    invitation->conf = g_steal_pointer(&conf_text);
    invitation->key = g_bytes_new_take(g_steal_pointer(&key), key_len);
    invitation->made_s = made_s;
    return take_more(file, invitation, error) && take_sbd(file, invitation, error) ? g_steal_pointer(&invitation) : NULL;
}
