/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_zone.h"

#include <string.h>

/* It becomes part of a path: no dots. */
gboolean ha_zone_is_name(const char *name)
{
    if (!g_ascii_isalpha(*name) || !strchr(name, '/') || strlen(name) >= HA_ZONE_NAME_BYTES)
        return FALSE;
    for (; *name; name++)
        if (!g_ascii_isalnum(*name) && !strchr("/_+-", *name))
            return FALSE;
    return TRUE;
}

gint64 ha_zone_local_s(const HaZone *zone, gint64 at_s)
{
    guint i = zone ? zone->n : 0;
    while (i > 1 && at_s < zone->spans[i - 1].from_s)
        i--;
    return at_s + (i ? zone->spans[i - 1].offset_s : 0);
}
