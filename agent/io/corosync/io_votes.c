/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/corosync/io_votes.h"

#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

#include "agent/core/fencing/ha_votes.h"
#include "agent/io/corosync/io_recent.h"
#include "agent/local/io_cmap.h"

#define SELF VOTEQUORUM_QDEVICE_NODEID /* corosync answers with the host that asks */

static gboolean ask(struct votequorum_info *ret_info)
{
    votequorum_handle_t handle;
    votequorum_callbacks_t callbacks = {0};
    if (votequorum_initialize(&handle, &callbacks) != CS_OK)
        return FALSE;
    cs_error_t code = votequorum_getinfo(handle, SELF, ret_info);
    votequorum_finalize(handle);
    return code == CS_OK;
}

/* A quorum device casts and withdraws its vote at any time. The quorum may also change while a host is missing. */
void io_votes_look(GPtrArray *facts)
{
    static IoRecent recent; /* one look at a time */
    static struct votequorum_info info;
    if (!io_recent_holds(&recent) && !ask(&info)) {
        io_recent_forget(&recent);
        return;
    }
    if (info.qdevice_votes || info.flags & VOTEQUORUM_INFO_QDEVICE_REGISTERED ||
        info.total_votes < info.highest_expected)
        io_recent_forget(&recent);
    gboolean cast = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
    HaVotes votes = {.own = info.node_votes, .device = cast ? info.qdevice_votes : 0, .needed = info.quorum};
    ha_votes_fill(&votes, facts);
}

/* "Registered" would not do for "running": it outlasts a corosync-qdevice that was killed. */
void io_votes_look_server(GPtrArray *facts)
{
    static IoRecent recent;
    static char *server;
    struct votequorum_info info;
    if (!io_recent_holds(&recent)) {
        g_free(server);
        server = io_cmap_quorum_server();
    }
    if (server && ask(&info) && !(info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE))
        g_ptr_array_add(
            facts, ha_fact_new(HA_VOTES_SERVER, "", server, (info.flags & VOTEQUORUM_INFO_QDEVICE_ALIVE) != 0));
}
