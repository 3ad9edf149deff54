/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/fencing/ha_links.h"

#define LOOKS_KEPT 0x3fu /* six */
#define LOOKS_DOWN 3u

static guint count(guint bits)
{
    guint n = 0;
    for (; bits; bits >>= 1)
        n += bits & 1u;
    return n;
}

void ha_links_look(HaLinks *links, guint all, guint connected)
{
    if (!(all & connected)) {
        *links = (HaLinks){0};
        return;
    }
    for (guint link = 0; link < HA_LINKS_MAX; link++) {
        guint bit = 1u << link, down = (all & ~connected & bit) != 0;
        links->looks[link] = (guint8)(((guint)links->looks[link] << 1 | down) & LOOKS_KEPT);
        if (count(links->looks[link]) >= LOOKS_DOWN)
            links->down |= (guint8)bit;
        else if (!links->looks[link])
            links->down &= (guint8)~bit;
    }
}
