/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_remedy.h"

#include "agent/cli/show/cli_json.h"

#include <string.h>

static const char *const programs[] = {"hactl ", "virsh ", "crm_mon ", "crm_resource ", "crm_attribute ",
    "crm_simulate ", "systemctl ", "journalctl ", "pcs ", "umount ", "swapoff ", "mdadm ", "vgchange ", "iscsiadm ",
    NULL};

/* What a sentence goes on with behind a command that stands in it without quotes. */
static const char *const afterwards[] = {
    "; ", ", ", "(", ")", " on the ", " on each ", " if ", " when ", " where ", " and ", " or ", " starts ", NULL};

static const CliVerb *const *verbs;

void cli_remedy_init(const CliVerb *const *all)
{
    verbs = all;
}

static gboolean is_verb(const char *at)
{
    gsize len = strcspn(at, " ,;:.()");
    for (guint i = 0; verbs && verbs[i]; i++)
        if (strcspn(verbs[i]->name, " ") == len && strncmp(verbs[i]->name, at, len) == 0)
            return TRUE;
    return FALSE;
}

static gboolean begins_with(const char *at, const char *const *words)
{
    for (; *words; words++)
        if (strncmp(at, *words, strlen(*words)) == 0)
            return TRUE;
    return FALSE;
}

/* @at: inside a command. Returns: the next character, or the one behind a quoted argument (ha_vm_name_typed). */
static const char *step(const char *at)
{
    const char *end = at[-1] == ' ' && strchr("\"'", *at) ? strchr(at + 1, *at) : NULL;
    while (end && g_str_has_prefix(end, "'\\''")) /* an apostrophe in single quotes */
        end = strchr(end + 4, '\'');
    return (end ? end : at) + 1;
}

/* Returns: where it ends. @quote: what it stands in; 0: nothing. */
static const char *end_of(const char *at, char quote)
{
    const char *end = at + 1;
    while (*end && !(quote ? *end == quote && end[-1] != ' ' : begins_with(end, afterwards)))
        end = step(end);
    while (!quote && strchr(" .:,;", end[-1]))
        end--;
    return end;
}

GPtrArray *cli_remedy_commands(const char *remedy)
{
    GPtrArray *commands = g_ptr_array_new_with_free_func(g_free);
    for (const char *at = remedy; at && *at;) {
        char before = at == remedy ? ' ' : at[-1];
        char quote = strchr("'`", before) ? before : 0;
        gboolean prose = !quote && g_str_has_prefix(at, "hactl ") && !is_verb(at + strlen("hactl "));
        if (!strchr(" '`(", before) || !begins_with(at, programs) || prose) {
            at++;
            continue;
        }
        const char *end = end_of(at, quote);
        g_ptr_array_add(commands, g_strndup(at, (gsize)(end - at)));
        at = end;
    }
    return commands;
}

void cli_remedy_json(JsonBuilder *json, const char *remedy, GPtrArray *commands)
{
    g_autoptr(GPtrArray) decoded = commands ? NULL : cli_remedy_commands(remedy);
    commands = commands ? commands : decoded;
    cli_json_text(json, "remedy", remedy);
    json_builder_set_member_name(json, "commands");
    json_builder_begin_array(json);
    for (guint i = 0; i < commands->len; i++)
        json_builder_add_string_value(json, commands->pdata[i]);
    json_builder_end_array(json);
}
