/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_sbd.h"

#include "agent/io/corosync/io_recent.h"
#include "agent/setup/su_sbd.h"

#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <stdlib.h>

static guint32 number(cmap_handle_t handle, const char *key, guint32 fallback)
{
    guint32 value = 0;
    return cmap_get_uint32(handle, key, &value) == CS_OK ? value : fallback;
}

HaRing io_sbd_ring(void)
{
    HaRing ring = {0};
    cmap_handle_t handle = 0;
    char *model = NULL;
    guint8 two_node = 0;
    if (cmap_initialize(&handle) != CS_OK)
        return ring;
    ring.token_ms = number(handle, "runtime.config.totem.token", 0);
    ring.consensus_ms = number(handle, "runtime.config.totem.consensus", 0);
    ring.two_node = cmap_get_uint8(handle, "quorum.two_node", &two_node) == CS_OK && two_node;
    if (cmap_get_string(handle, "quorum.device.model", &model) == CS_OK)
        ring.sync_ms = number(handle, "quorum.device.sync_timeout", VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT);
    free(model);
    cmap_finalize(handle);
    return ring;
}

void io_sbd_look(GPtrArray *facts)
{
    static IoRecent recent; /* one look at a time */
    static HaRing ring;
    if (!io_recent_holds(&recent) || !ring.token_ms)
        ring = io_sbd_ring();
    g_autoptr(SuSbd) own = su_sbd_read("");
    const HaSbd sbd = {
        .ring = ring,
        .enabled = own->enabled,
        .runs = own->pid != 0,
        .timeout_s = own->timeout_s,
        .disk = own->settings.disk,
        .watchdog = own->identity,
        .node = own->node,
    };
    ha_sbd_fill(&sbd, facts);
}
