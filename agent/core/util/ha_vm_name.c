/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_vm_name.h"

#include <string.h>

#include "agent/core/util/ha_types.h"

#define DIGEST_LEN 32u    /* hexadecimal digits: 128 bits */
#define DIGEST_MARK "_x_" /* of no character's */

gboolean ha_vm_name_check(const char *name)
{
    if (!name || !*name || strlen(name) > HA_VM_NAME_MAX || !g_utf8_validate(name, -1, NULL))
        return FALSE;
    for (const char *at = name; *at; at = g_utf8_next_char(at))
        if (*at == '/' || g_unichar_iscntrl(g_utf8_get_char(at)))
            return FALSE;
    return strcmp(name, ".") != 0 && strcmp(name, "..") != 0;
}

/* "_x" begins a character's number, and nothing else does. */
static gboolean stands_for_itself(const char *at, gboolean first)
{
    if (*at == '_')
        return at[1] != 'x';
    return g_ascii_isalpha(*at) || (!first && (g_ascii_isdigit(*at) || *at == '.' || *at == '-'));
}

char *ha_vm_name_id(const char *name)
{
    if (ha_name_check(name))
        return g_strdup(name);
    GString *id = g_string_new(NULL);
    for (const char *at = name; *at; at = g_utf8_next_char(at)) {
        if (stands_for_itself(at, at == name))
            g_string_append_c(id, *at);
        else
            g_string_append_printf(id, "_x%04X_", g_utf8_get_char(at));
    }
    if (id->len > HA_VM_ID_MAX) {
        g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, name, -1);
        g_string_truncate(id, HA_VM_ID_MAX - strlen(DIGEST_MARK) - DIGEST_LEN);
        g_string_append(id, DIGEST_MARK);
        g_string_append_len(id, digest, DIGEST_LEN);
    }
    return g_string_free(id, FALSE);
}

const char *ha_vm_name_of(const char *id, const char *kept)
{
    g_autofree char *own = ha_vm_name_check(kept) ? ha_vm_name_id(kept) : NULL;
    return own && strcmp(own, id) == 0 ? kept : id;
}

/* ---- as typed ---- */

/* In sentences commands stand in single quotes: hence the double ones where they do. */
static gboolean is_plain(const char *name)
{
    for (const char *at = name; *at; at++)
        if (!g_ascii_isalnum(*at) && !strchr("_.-+:,@%=", *at) && (guchar)*at < 0x80)
            return FALSE;
    return TRUE;
}

char *ha_vm_name_typed(const char *name)
{
    if (is_plain(name))
        return g_strdup(name);
    return strpbrk(name, "\"$`\\!") ? g_shell_quote(name) : g_strdup_printf("\"%s\"", name);
}

void ha_vm_name_list_add(GString *list, const char *name)
{
    g_autofree char *typed = ha_vm_name_typed(name);
    g_string_append_printf(list, "%s%s", list->len ? " " : "", typed);
}

char **ha_vm_name_list_read(const char *list)
{
    char **names = NULL;
    return list && g_shell_parse_argv(list, NULL, &names, NULL) ? names : g_new0(char *, 1);
}
