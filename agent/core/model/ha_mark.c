/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_mark.h"

#include <string.h>

static const char *const words[HA_MARK_PHASES] = {"unknown", "ordered", "copying", "left", "done", "failed"};

HaMark ha_mark_parse(const char *text)
{
    g_auto(GStrv) fields = text ? g_strsplit(text, " ", -1) : NULL;
    gint64 id = 0;

    if (!fields || g_strv_length(fields) < 3 || !g_ascii_string_to_signed(fields[0], 10, 1, G_MAXINT64 / 2, &id, NULL))
        return (HaMark){0};
    return (HaMark){id, g_strdup(fields[1]), g_strdup(fields[2])};
}

char *ha_mark_format(gint64 id, const char *from, const char *to)
{
    return g_strdup_printf("%" G_GINT64_FORMAT " %s %s", id, from, to);
}

void ha_mark_clear(HaMark *mark)
{
    g_free(mark->from);
    g_free(mark->to);
    *mark = (HaMark){0};
}

char *ha_mark_phase_format(HaMarkPhase phase, const char *reason)
{
    return g_strjoin(" ", words[phase], reason, NULL);
}

HaMarkPhase ha_mark_phase_parse(const char *text, const char **ret_reason)
{
    gsize len = text ? strcspn(text, " ") : 0;

    if (ret_reason)
        *ret_reason = text && text[len] ? text + len + 1 : NULL;
    for (HaMarkPhase phase = 0; text && phase < HA_MARK_PHASES; phase++)
        if (strlen(words[phase]) == len && strncmp(text, words[phase], len) == 0)
            return phase;
    return HA_MARK_UNKNOWN;
}

gboolean ha_mark_has_mover(HaMarkPhase phase)
{
    return phase == HA_MARK_ORDERED || phase == HA_MARK_COPYING || phase == HA_MARK_LEFT;
}
