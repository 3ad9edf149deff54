/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/hk_routes.h"

#include <string.h>

char *hk_routes_find(const char *text, const char *node)
{
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 2);
        if (g_strv_length(words) == 2 && strcmp(words[0], node) == 0 && *words[1])
            return g_strdup(words[1]);
    }
    return NULL;
}
