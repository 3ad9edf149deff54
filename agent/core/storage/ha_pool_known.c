/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_pool_known.h"

#include <string.h>

#define FIELDS 4 /* inode, born, size, key: the key last, since it may hold blanks */

void ha_pool_known_add(GString *text, const HaReportStorage *right)
{
    if (!strchr(right->key, '\n'))
        g_string_append_printf(text, "%" G_GUINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GUINT64_FORMAT " %s\n",
            right->inode, right->born_s, right->total_bytes, right->key);
}

static gboolean read_line(const char *line, const char *key, HaReportStorage *ret_right)
{
    g_auto(GStrv) words = g_strsplit(line, " ", FIELDS);
    guint64 inode, total;
    gint64 born_s;

    if (g_strv_length(words) != FIELDS || strcmp(words[3], key) != 0 ||
        !g_ascii_string_to_unsigned(words[0], 10, 0, G_MAXUINT64, &inode, NULL) ||
        !g_ascii_string_to_signed(words[1], 10, 0, G_MAXINT64, &born_s, NULL) ||
        !g_ascii_string_to_unsigned(words[2], 10, 1, G_MAXUINT64, &total, NULL))
        return FALSE;
    ret_right->inode = inode;
    ret_right->born_s = born_s;
    ret_right->total_bytes = total;
    ret_right->shared = TRUE;
    return TRUE;
}

gboolean ha_pool_known_find(const char *text, const char *key, HaReportStorage *ret_right)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

    for (guint i = 0; lines[i]; i++)
        if (read_line(lines[i], key, ret_right))
            return TRUE;
    return FALSE;
}

void ha_pool_known_keep(GString *text, const char *before, const char *key)
{
    g_auto(GStrv) lines = g_strsplit(before, "\n", -1);

    for (guint i = 0; lines[i]; i++) {
        guint fields = g_str_has_prefix(lines[i], HA_DEVICE_LINE) ? HA_DEVICE_LINE_FIELDS : FIELDS;
        g_auto(GStrv) words = g_strsplit(lines[i], " ", (gint)fields);
        if (g_strv_length(words) == fields && strcmp(words[fields - 1], key) == 0)
            g_string_append_printf(text, "%s\n", lines[i]);
    }
}

GHashTable *ha_pool_known_index(const char *text)
{
    GHashTable *index = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);

    for (const char *line = text, *end; *line; line = end + (*end != '\0')) {
        guint fields = strncmp(line, HA_DEVICE_LINE, strlen(HA_DEVICE_LINE)) == 0 ? HA_DEVICE_LINE_FIELDS : FIELDS;
        const char *key = line;
        end = line + strcspn(line, "\n");
        for (; fields > 1 && key < end; key++)
            fields -= *key == ' ';
        if (fields > 1)
            continue;
        char *name = g_strndup(key, (gsize)(end - key));
        g_hash_table_replace(
            index, name, g_strdup_printf("%s%.*s\n", ha_pool_known_lines(index, name), (int)(end - line), line));
    }
    return index;
}

const char *ha_pool_known_lines(GHashTable *index, const char *key)
{
    const char *lines = g_hash_table_lookup(index, key);

    return lines ? lines : "";
}

gboolean ha_pool_is_path(const char *key)
{
    return g_str_has_prefix(key, "file:") || g_str_has_prefix(key, "block:");
}
