/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_clock.h"

#include <string.h>

/* A host's clock less this host's monotonic one, which no clock's jump changes. */
static gboolean offset_of(const HaView *view, const char *node, gint64 *ret_ms)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    if (!last || !last->report->time_s || !ha_view_report(view, node))
        return FALSE;
    *ret_ms = last->report->time_s * 1000 - last->at_ms;
    return TRUE;
}

static gboolean agree(gint64 a_ms, gint64 b_ms)
{
    return ABS(a_ms - b_ms) < HA_CLOCK_APART_MS;
}

/* Returns: FALSE when not more than half of the hosts that are heard agree. */
static gboolean majority(const HaView *view, gint64 own_ms, gint64 *ret_ms)
{
    g_autoptr(GArray) offsets = g_array_new(FALSE, FALSE, sizeof(gint64));
    gint64 offset_ms = own_ms - view->now_ms;
    g_array_append_val(offsets, offset_ms);
    for (guint i = 0; i < view->members->len; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        if (node && strcmp(node, view->self) != 0 && offset_of(view, node, &offset_ms))
            g_array_append_val(offsets, offset_ms);
    }
    for (guint i = 0; i < offsets->len; i++) {
        guint n = 0;
        for (guint j = 0; j < offsets->len; j++)
            n += agree(g_array_index(offsets, gint64, i), g_array_index(offsets, gint64, j));
        if (n * 2 <= offsets->len)
            continue;
        *ret_ms = g_array_index(offsets, gint64, i);
        return TRUE;
    }
    return FALSE;
}

gint64 ha_clock_now(const HaView *view, gint64 own_ms)
{
    gint64 offset_ms;
    if (!majority(view, own_ms, &offset_ms) || agree(offset_ms, own_ms - view->now_ms))
        return own_ms;
    return view->now_ms + offset_ms;
}

gboolean ha_clock_agreed(const HaView *view)
{
    gint64 offset_ms;
    return majority(view, view->own_unix_ms, &offset_ms);
}

gint64 ha_clock_off_s(const HaView *view, const char *node)
{
    gint64 agreed_ms, offset_ms = view->own_unix_ms - view->now_ms;
    if (!majority(view, view->own_unix_ms, &agreed_ms) ||
        (strcmp(node, view->self) != 0 && !offset_of(view, node, &offset_ms)) || agree(offset_ms, agreed_ms))
        return 0;
    return (offset_ms - agreed_ms) / 1000;
}

gint64 ha_clock_ahead_s(const HaView *view, const char *node)
{
    gint64 offset_ms = view->own_unix_ms - view->now_ms;
    if (strcmp(node, view->self) != 0 && !offset_of(view, node, &offset_ms))
        return 0;
    gint64 ahead_ms = view->now_ms + offset_ms - view->now_unix_ms;
    return ahead_ms < HA_CLOCK_APART_MS ? 0 : ahead_ms / 1000;
}

gint64 ha_clock_skew_s(const HaView *view, const char *node)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    return last && !ha_clock_off_s(view, node) ? last->skew_s : 0;
}

gint64 ha_clock_end_ms(const HaView *view, gint64 since_s, gint64 until_s)
{
    gint64 lasts_ms = (until_s - since_s) * 1000, gone_ms = view->now_unix_ms - since_s * 1000;
    gboolean near = gone_ms > -HA_CLOCK_APART_MS && gone_ms < 2 * lasts_ms + HA_CLOCK_APART_MS;
    return view->now_ms + lasts_ms - (near ? gone_ms : 0);
}
