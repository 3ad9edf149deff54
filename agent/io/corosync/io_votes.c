/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/corosync/io_votes.h"

#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

#include "agent/core/fencing/ha_votes.h"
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

void io_votes_look(GPtrArray *facts)
{
    struct votequorum_info info;
    if (!ask(&info))
        return;
    gboolean cast = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
    HaVotes votes = {.own = info.node_votes, .device = cast ? info.qdevice_votes : 0, .needed = info.quorum};
    ha_votes_fill(&votes, facts);
}

/* "Registered" would not do for "running": it outlasts a corosync-qdevice that was killed. */
void io_votes_look_server(GPtrArray *facts)
{
    g_autofree char *server = io_cmap_quorum_server();
    struct votequorum_info info;
    if (server && ask(&info) && !(info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE))
        g_ptr_array_add(
            facts, ha_fact_new(HA_VOTES_SERVER, "", server, (info.flags & VOTEQUORUM_INFO_QDEVICE_ALIVE) != 0));
}
