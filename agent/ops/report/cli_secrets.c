/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_secrets.h"

#include <string.h>

#define WORD_BYTES_MAX 7u /* a secret up to this length counts only as a whole word */

/* Group 1 stays, and the rest of the match is removed. A value can contain any character, so most patterns extend to
 * the end of the line. */
static const char *const patterns[] = {
    "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?s:.*?)(?:-----END|\\z)",
    "(?i)((?:passw(?:or)?d\\w*|passphrase|secret|community)[\"']?[ \\t]*=)(?!@/|@FILE).*",
    "(?i)((?:api|access|private|auth)_?key[\"']?[ \\t]*=).*",
    "(?i)(token[\"']?[ \\t]*=)(?![ \\t]*\\d{1,6}(?:[ ,]|$)).*", /* a number is corosync's timeout */
    "(?i)((?:passw(?:or)?d|passphrase|authorization)[\"']?:|\"(?:secret|token|data)\":|--passw\\S* |Bearer ).*",
    "( doing \\w+ (?!target-role=|standby=|hactl-|fail-count-|last-failure-)[^=\\s]+=).*", /* what ended a transition */
    "(ipmitool .*? -[Pky]).*",                                                             /* as fence agents log it */
    "(^[ \\t]*key[ \\t]*:|totem\\.key \\(\\w+\\) =).*",                 /* corosync's key, if it is inline */
    "([Cc]ommand line:| -(?:smbios|fw_cfg|append|iscsi) ).*",           /* of the kernel, and of QEMU */
    "(<(?:entry|cmdline|cookie|qemu:arg|qemu:env|!--)|description=).*", /* XML in a log */
    "(://)[^/\\s]*(?=@)",                                               /* a login in a URL */
    "((?:http|ftp)s?://[^/?\\s]+[/?])\\S+",                             /* a webhook's path is its key */
    "()\\b[0-9a-f]{32}\\b", /* Pacemaker's digest of a resource's parameters allows guessing a password offline */
};

/* What precedes "value=" in those lines of a logged CIB change that may keep it. */
static const char harmless_change[] =
    " /cib/(?:status/|configuration/(?:nodes/|constraints|resources/primitive\\[[^]]*\\]/(?:meta_attributes|utiliz)))"
    "|name=\"(?:target-role|is-managed|standby|maintenance(?:-mode)?|definition|(?:hactl|fail-count|last-failure)-[^\"]"
    "*)\"";

struct CliSecrets {
    GHashTable *by_start; /* the first CLI_SECRETS_BYTES_MIN bytes -> GPtrArray of char* */
    gboolean begins[256]; /* by the first byte */
    GRegex *patterns[G_N_ELEMENTS(patterns)];
    GRegex *change, *harmless_change;
};

static GRegex *compile(const char *pattern)
{
    GRegex *regex =
        g_regex_new(pattern, G_REGEX_RAW | G_REGEX_MULTILINE | G_REGEX_OPTIMIZE | G_REGEX_NEWLINE_LF, 0, NULL);
    g_assert(regex);
    return regex;
}

CliSecrets *cli_secrets_new(void)
{
    CliSecrets *secrets = g_new0(CliSecrets, 1);
    secrets->by_start = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    for (gsize i = 0; i < G_N_ELEMENTS(patterns); i++)
        secrets->patterns[i] = compile(patterns[i]);
    secrets->change = compile("^(.*?(?:@value=|\\bvalue=(?=[\"'])))(.*)");
    secrets->harmless_change = compile(harmless_change);
    return secrets;
}

void cli_secrets_free(CliSecrets *secrets)
{
    if (!secrets)
        return;
    g_hash_table_unref(secrets->by_start);
    for (gsize i = 0; i < G_N_ELEMENTS(patterns); i++)
        g_regex_unref(secrets->patterns[i]);
    g_regex_unref(secrets->change);
    g_regex_unref(secrets->harmless_change);
    g_free(secrets);
}

/* ---- known values ---- */

static gpointer start_of(const char *text)
{
    guint32 start;
    G_STATIC_ASSERT(sizeof start == CLI_SECRETS_BYTES_MIN);
    memcpy(&start, text, sizeof start);
    return GUINT_TO_POINTER(start);
}

static void add_value(CliSecrets *secrets, const char *value)
{
    GPtrArray *values = g_hash_table_lookup(secrets->by_start, start_of(value));
    if (!values) {
        values = g_ptr_array_new_with_free_func(g_free);
        g_hash_table_insert(secrets->by_start, start_of(value), values);
    }
    if (!g_ptr_array_find_with_equal_func(values, value, g_str_equal, NULL))
        g_ptr_array_add(values, g_strdup(value));
    secrets->begins[(guchar)*value] = TRUE;
}

void cli_secrets_add(CliSecrets *secrets, const char *text, gsize bytes_min)
{
    g_assert(bytes_min >= CLI_SECRETS_BYTES_MIN);
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    g_auto(GStrv) lines = g_strsplit_set(valid, "\r\n", -1);
    for (char **line = lines; *line; line++) {
        if (strlen(g_strstrip(*line)) < bytes_min)
            continue;
        g_autofree char *escaped = g_markup_escape_text(*line, -1);
        add_value(secrets, *line);
        add_value(secrets, escaped);
    }
}

/* @at: followed by at least CLI_SECRETS_BYTES_MIN bytes. Returns: the length of the longest secret there, or 0. */
static gsize known_at(const CliSecrets *secrets, const char *text, const char *at)
{
    const GPtrArray *values =
        secrets->begins[(guchar)*at] ? g_hash_table_lookup(secrets->by_start, start_of(at)) : NULL;
    gsize longest = 0;
    for (guint i = 0; values && i < values->len; i++) {
        gsize len = strlen(values->pdata[i]);
        if (len <= longest || strncmp(at, values->pdata[i], len) != 0)
            continue;
        if (len > WORD_BYTES_MAX || !((at > text && g_ascii_isalnum(at[-1])) || g_ascii_isalnum(at[len])))
            longest = len;
    }
    return longest;
}

static char *without_known(const CliSecrets *secrets, const char *text)
{
    const char *end = text + strlen(text), *copied = text;
    GString *out = g_string_new(NULL);
    for (const char *at = text; end - at >= (gssize)CLI_SECRETS_BYTES_MIN;) {
        gsize len = known_at(secrets, text, at);
        if (len) {
            g_string_append(g_string_append_len(out, copied, at - copied), CLI_SECRETS_MARK);
            copied = at + len;
        }
        at += MAX(len, 1);
    }
    return g_string_free(g_string_append(out, copied), FALSE);
}

/* ---- patterns ---- */

static gboolean clean_change(const GMatchInfo *match, GString *out, gpointer harmless)
{
    g_autofree char *before = g_match_info_fetch(match, 1), *value = g_match_info_fetch(match, 2);
    gboolean kept = !strstr(value, "value=") && g_regex_match(harmless, before, 0, NULL);
    g_string_append(g_string_append(out, before), kept ? value : CLI_SECRETS_MARK);
    return FALSE;
}

char *cli_secrets_clean(const CliSecrets *secrets, const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    g_autofree char *known = without_known(secrets, valid);
    if (!strpbrk(known, "=: <")) /* most values of XML attributes */
        return g_steal_pointer(&known);
    char *clean = g_regex_replace_eval(secrets->change, known, -1, 0, 0, clean_change, secrets->harmless_change, NULL);
    for (gsize i = 0; clean && i < G_N_ELEMENTS(patterns); i++) {
        g_autofree char *before = clean;
        clean = g_regex_replace(secrets->patterns[i], before, -1, 0, "\\1" CLI_SECRETS_MARK, 0, NULL);
    }
    return clean ? clean : g_strdup(CLI_SECRETS_MARK " (the text could not be searched for secrets)\n");
}
