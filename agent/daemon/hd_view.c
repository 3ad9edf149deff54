/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The view of the cluster: sent once, or after every change to the clients that watch it (hd_viewers.h). */
#include "agent/daemon/hd_pending.h"

struct HdView {
    guint source;
};

static void schedule(HdDaemon *daemon);

static gboolean on_viewers(gpointer data)
{
    HdDaemon *daemon = data;
    daemon->own.view->source = 0;
    if (hd_viewers_wait_ms(daemon->viewers, hd_now_ms()) < 0) /* they have gone */
        return G_SOURCE_REMOVE;
    gint64 begun_ms = hd_now_ms();
    g_autoptr(GBytes) frame =
        wire_view_build(daemon->core, daemon->jobs, hd_agreed_s(daemon, hd_now_s()), begun_ms, FALSE);
    hd_viewers_took(daemon->viewers, hd_now_ms() - begun_ms);
    if (!hd_viewers_send(daemon->viewers, frame, hd_now_ms()))
        schedule(daemon);
    return G_SOURCE_REMOVE;
}

static void schedule(HdDaemon *daemon)
{
    gint64 wait_ms = hd_viewers_wait_ms(daemon->viewers, hd_now_ms());
    if (wait_ms < 0)
        return;
    g_clear_handle_id(&daemon->own.view->source, g_source_remove); /* news is told sooner than loads */
    daemon->own.view->source = g_timeout_add((guint)MAX(wait_ms, 1), on_viewers, daemon);
}

static void call_view(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    GBytes *frame =
        wire_view_build(daemon->core, daemon->jobs, hd_agreed_s(daemon, hd_now_s()), hd_now_ms(), !call->watch);
    if (!call->watch) {
        hd_send_last(client, frame);
        return;
    }
    io_control_send(client, frame);
    g_bytes_unref(frame);
    hd_viewers_add(daemon->viewers, client, call->picture, hd_now_ms());
}

static void client_gone(HdDaemon *daemon, IoControlClient *client)
{
    hd_viewers_gone(daemon->viewers, client);
}

static void start(HdDaemon *daemon)
{
    daemon->viewers = hd_viewers_new();
}

static void stop(HdDaemon *daemon)
{
    g_clear_handle_id(&daemon->own.view->source, g_source_remove);
    hd_viewers_free(daemon->viewers);
}

const HdPart hd_part_view = {
    .size = sizeof(struct HdView),
    .start = start,
    .stop = stop,
    .stepped = schedule,
    .client_gone = client_gone,
    .calls = {{HACTL__CALL_KIND__CALL_VIEW, call_view}},
};
