/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_return.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_controller.h"
#include "agent/io/cib/io_fence_history.h"
#include "agent/local/io_cmap.h"
#include "agent/state/st_file.h"
#include "resource-agents/common/ra_departure.h"

#define POLL_MS 5000U

char *ra_return_joined(guint32 node_id)
{
    return g_strdup_printf("/cib[@dc-uuid][@have-quorum='1' or @have-quorum='true']/status/node_state[@id='%u']"
                           "[@in_ccm='true' or @in_ccm>0][@crmd='online' or @crmd>0]"
                           "[@join='member'][@expected='member']",
        node_id);
}

static gboolean has_joined(guint32 node_id)
{
    g_autofree char *path = ra_return_joined(node_id);
    const char *const argv[] = {"cibadmin", "--query", "--local", "--no-children", "--xpath", path, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);

    return run->error == NULL;
}

static gboolean dc_is_idle(void)
{
    g_autofree char *state = io_controller_dc_state();

    return g_strcmp0(state, "S_IDLE") == 0;
}

static gboolean may_be_fencing(const char *node)
{
    const char *const argv[] = {"stonith_admin", "--history", "*", "--verbose", "--output-as=xml", NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    g_autoptr(GPtrArray) events = run->error ? NULL : io_fence_history_read(run->out, NULL);

    for (guint i = 0; events && i < events->len; i++) {
        const IoFenceEvent *event = events->pdata[i];
        if (g_str_equal(event->target, node) && !event->succeeded && g_strcmp0(event->status, "failed") != 0)
            return TRUE;
    }
    return events == NULL;
}

static gboolean is_settled(guint32 node_id, const char *node)
{
    return has_joined(node_id) && dc_is_idle() && !may_be_fencing(node);
}

gboolean ra_return_settle(const char *path, guint32 node_id, const char *node, guint pause_ms, GError **error)
{
    RaDeparture seen = ra_departure_read(path, node_id);

    if (seen.left_us || !ra_departure_may_run(seen, RA_DEPARTURE_RECENT_S, g_get_monotonic_time()) ||
        !is_settled(node_id, node))
        return TRUE;
    g_usleep((gulong)pause_ms * 1000);
    return !is_settled(node_id, node) || ra_departure_forget(path, node_id, seen.earlier_us, error);
}

gpointer ra_return_watch(gpointer unused)
{
    for (;;) {
        g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
        for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
            const IoCmapNode *node = cmap->nodes->pdata[i];
            g_autoptr(GError) error = NULL;
            if (node->node_id != cmap->self_id &&
                !ra_return_settle(ST_DEPARTURES, node->node_id, node->name, POLL_MS, &error))
                g_printerr("%s\n", error->message);
        }
        g_usleep((gulong)POLL_MS * 1000);
    }
}
