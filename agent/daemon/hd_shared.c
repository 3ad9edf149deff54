/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Small helpers for all parts. They call no part. */
#include "agent/daemon/hd_daemon.h"

void hd_cast(HdDaemon *daemon, GBytes *frame)
{
    g_autoptr(GError) error = NULL;
    gsize len;
    if (!frame)
        return;
    const guint8 *bytes = g_bytes_get_data(frame, &len);
    if (!io_cpg_send(daemon->cpg, bytes, len, &error) && !g_error_matches(error, IO_CPG_ERROR, IO_CPG_ERROR_AWAY))
        g_warning("a cluster message was lost: %s", error->message);
    g_bytes_unref(frame);
}

gint64 hd_now_ms(void)
{
    return g_get_monotonic_time() / 1000;
}

gint64 hd_now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

gint64 hd_agreed_s(const HdDaemon *daemon, gint64 own_s)
{
    const HaView *view = ha_core_view(daemon->core);
    return own_s + (view->now_unix_ms - view->own_unix_ms) / 1000;
}

gboolean hd_is_due(gint64 *next_ms, gint64 period_ms)
{
    if (hd_now_ms() < *next_ms)
        return FALSE;
    *next_ms = hd_now_ms() + period_ms;
    return TRUE;
}

guint64 hd_epoch(const HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    return config ? config->epoch : 0;
}

gboolean hd_is_member(const HdDaemon *daemon, guint32 node_id)
{
    for (guint i = 0; i < daemon->member_ids->len; i++)
        if (g_array_index(daemon->member_ids, guint32, i) == node_id)
            return TRUE;
    return FALSE;
}

guint hd_tick_delay_ms(gint64 now_unix_ms)
{
    guint left_ms = HD_TICK_MS - (guint)((guint64)now_unix_ms % HD_TICK_MS);
    return left_ms >= HD_TICK_MS / 2 ? left_ms : (left_ms + HD_TICK_MS) / 2;
}

guint hd_rank(const HdDaemon *daemon)
{
    guint lower = 0;
    for (guint i = 0; i < daemon->member_ids->len; i++)
        lower += g_array_index(daemon->member_ids, guint32, i) < daemon->self_id;
    return lower;
}
