/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_refusal.h"

#include <string.h>

#define AT "at "

GString *ha_refusal_new(gint64 now_ms)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, AT "%" G_GINT64_FORMAT "\n", now_ms);
    return text;
}

void ha_refusal_add(GString *text, const char *vm, const char *node, const char *why)
{
    g_autofree char *line = g_strdelimit(g_strdup(why), "\r\n\t", ' ');
    g_string_append_printf(text, "%s\t%s\t%s\n", vm, node, line);
}

gboolean ha_refusal_is_fresh(const char *text, gint64 now_ms)
{
    gint64 age_ms = g_str_has_prefix(text, AT) ? now_ms - g_ascii_strtoll(text + strlen(AT), NULL, 10) : G_MAXINT64;
    return age_ms >= 0 && age_ms <= HA_REFUSAL_OLD_MS;
}

char *ha_refusal_find(const char *text, gint64 now_ms, const char *vm, const char *node)
{
    if (!text || !ha_refusal_is_fresh(text, now_ms))
        return NULL;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 1; lines[i]; i++) {
        g_auto(GStrv) words = g_strsplit(lines[i], "\t", 3);
        if (g_strv_length(words) == 3 && strcmp(words[0], vm) == 0 && strcmp(words[1], node) == 0)
            return g_strdup(words[2]);
    }
    return NULL;
}
