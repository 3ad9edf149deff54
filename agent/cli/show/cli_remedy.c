/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_remedy.h"

#include "agent/cli/show/cli_json.h"

#include <string.h>

static const char *const tools[] = {"hactl", "virsh", "crm_mon", "crm_resource", "crm_attribute", "crm_simulate",
    "systemctl", "journalctl", "pcs", "umount", "swapoff", "mdadm", "vgchange", "iscsiadm", NULL};

static const char *const verbs[] = {"alert", "apply", "balance", "capacity", "check", "compat", "diff", "drain",
    "events", "explain", "export", "failover", "fence", "group", "health", "init", "join", "migrate", "node", "notify",
    "pki", "pool", "quorum", "status", "undrain", "vm", NULL};

/* What a sentence goes on with behind a command that stands in it without quotes. */
static const char *const afterwards[] = {
    " on the ", " on each ", " if ", " when ", " where ", " and ", " or ", " starts ", NULL};

const char *const *cli_remedy_verbs(void)
{
    return verbs;
}

static gboolean is_one_of(const char *const *words, const char *at, gsize len)
{
    for (guint i = 0; words[i]; i++)
        if (strlen(words[i]) == len && strncmp(words[i], at, len) == 0)
            return TRUE;
    return FALSE;
}

static gboolean begins_command(const char *at)
{
    gsize len = strcspn(at, " ");
    if (!at[len] || !is_one_of(tools, at, len))
        return FALSE;
    const char *next = at + len + 1;
    return !g_str_has_prefix(at, "hactl ") || is_one_of(verbs, next, strcspn(next, " ,;:.()'`"));
}

/* An argument may have quotes of its own (ha_vm_name_typed): 'hactl vm start "Bob's"', 'hactl vm start 'a$b''. */
static const char *end_of_quoted(const char *at, char quote)
{
    for (; *at; at++) {
        gboolean escaped = g_str_has_prefix(at, "\\''"); /* as in 'a'\''b' */
        gboolean opens = escaped || *at == '"' || (*at == '\'' && at[-1] == ' ');
        const char *start = escaped ? at + 2 : at, *closing = opens ? strchr(start + 1, *start) : NULL;
        if (closing)
            at = closing;
        else if (*at == quote)
            break;
    }
    return at;
}

/* Returns: where it ends. @quote: what it stands in; 0: nothing. */
static const char *end_of(const char *at, char quote)
{
    if (quote)
        return end_of_quoted(at, quote);
    const char *end = at + strcspn(at, ";,()");
    for (guint i = 0; afterwards[i]; i++) {
        const char *cut = strstr(at, afterwards[i]);
        if (cut && cut < end)
            end = cut;
    }
    while (end > at && strchr(" .:", end[-1]))
        end--;
    return end;
}

GPtrArray *cli_remedy_commands(const char *remedy)
{
    GPtrArray *commands = g_ptr_array_new_with_free_func(g_free);
    for (const char *at = remedy; at && *at;) {
        char before = at == remedy ? ' ' : at[-1];
        if (!strchr(" '`(", before) || !begins_command(at)) {
            at++;
            continue;
        }
        const char *end = end_of(at, strchr("'`", before) ? before : 0);
        g_ptr_array_add(commands, g_strndup(at, (gsize)(end - at)));
        at = end;
    }
    return commands;
}

void cli_remedy_json(JsonBuilder *json, const char *remedy)
{
    g_autoptr(GPtrArray) commands = cli_remedy_commands(remedy);
    cli_json_text(json, "remedy", remedy);
    json_builder_set_member_name(json, "commands");
    json_builder_begin_array(json);
    for (guint i = 0; i < commands->len; i++)
        json_builder_add_string_value(json, commands->pdata[i]);
    json_builder_end_array(json);
}
