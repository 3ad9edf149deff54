/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_anchor.h"

#define WORD "anchored"
#define FIELD 3U /* after the id, the source and the target */

char *ha_anchor_add(const char *mark)
{
    return g_strconcat(mark, " " WORD, NULL);
}

gboolean ha_anchor_is_in(const char *mark)
{
    g_auto(GStrv) fields = g_strsplit(mark ? mark : "", " ", -1);

    return g_strv_length(fields) > FIELD && g_str_equal(fields[FIELD], WORD);
}
