/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_grace.h"

static gboolean replace(RaGrace *grace, guint32 old_id, guint32 new_id)
{
    for (guint i = 0; i < RA_GRACE_HOSTS; i++)
        if (grace->missing[i] == old_id) {
            grace->missing[i] = new_id;
            return TRUE;
        }
    return FALSE;
}

static gboolean any_missing(const RaGrace *grace)
{
    for (guint i = 0; i < RA_GRACE_HOSTS; i++)
        if (grace->missing[i])
            return TRUE;
    return FALSE;
}

void ra_grace_member(RaGrace *grace, guint32 node_id, gboolean member)
{
    gboolean was_missing = replace(grace, node_id, 0);

    if (member)
        grace->joined |= was_missing;
    else
        replace(grace, 0, node_id);
}

guint ra_grace_counted(RaGrace *grace, gboolean quorate, gint64 now_ms)
{
    gboolean regained = quorate && !grace->quorate && grace->joined;

    grace->quorate = quorate;
    grace->joined &= !quorate; /* the vote of a quorum device may follow */
    if (!any_missing(grace) || grace->sbd)
        grace->until_ms = MIN(grace->until_ms, now_ms);
    else if (regained && (!grace->until_ms || now_ms >= grace->until_ms + RA_GRACE_REST_MS))
        grace->until_ms = now_ms + RA_GRACE_MS;
    return (guint)MAX(grace->until_ms - now_ms, 0);
}
