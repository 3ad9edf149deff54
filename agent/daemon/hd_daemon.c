/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_daemon.h"

#include "agent/io/io_booted.h"

static const HdPart *const parts[] = {
#define ROW(name, state) &hd_part_##name,
#include "agent/daemon/hd_part_rows.h"
#undef ROW
    NULL};

static gboolean on_tick(gpointer data);

static void await_tick(HdDaemon *daemon)
{
    daemon->tick_source = g_timeout_add(hd_tick_delay_ms(g_get_real_time() / 1000), on_tick, daemon);
}

static gboolean on_tick(gpointer data)
{
    await_tick(data);
    HD_PARTS_CALL((HdDaemon *)data, tick);
    return G_SOURCE_REMOVE;
}

HdDaemon *hd_daemon_new(const char *conf_path, const IoCmap *cmap, GError **error)
{
    HdDaemon *daemon = g_new0(HdDaemon, 1);
    daemon->parts = parts;
    daemon->conf_path = conf_path;
    daemon->self = g_strdup(io_cmap_self(cmap));
    daemon->self_id = cmap->self_id;
    daemon->booted_s = io_booted_s("");
#define ROW(name, state) daemon->own.name = g_malloc0(hd_part_##name.size);
#include "agent/daemon/hd_part_rows.h"
#undef ROW
    for (; parts[daemon->started]; daemon->started++) {
        const HdPart *part = parts[daemon->started];
        if (part->open && !part->open(daemon, error)) {
            hd_daemon_free(daemon);
            return NULL;
        }
        if (part->start)
            part->start(daemon);
    }
    await_tick(daemon);
    hd_report_soon(daemon);
    return daemon;
}

void hd_daemon_free(HdDaemon *daemon)
{
    if (!daemon)
        return;
    g_clear_handle_id(&daemon->tick_source, g_source_remove);
    for (guint i = 0; i < daemon->started; i++)
        if (parts[i]->stop)
            parts[i]->stop(daemon);
#define ROW(name, state) g_free(daemon->own.name);
#include "agent/daemon/hd_part_rows.h"
#undef ROW
    g_free(daemon->self);
    g_free(daemon);
}
