/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_disarm - an admin may extend `hactl disarm` on a host without quorum, which raises the epoch of that host's CIB.
 * When partitions merge, the higher epoch wins. So the partition with quorum takes a lead whenever it loses a host
 * while the cluster is disarmed, and none of its changes can be overwritten.
 */
#include "agent/daemon/hd_daemon.h"

#define LEAD 100U /* far more extensions than anybody types */

struct HdDisarm {
    guint missing; /* hosts, at the last look */
    gboolean due;
};

static void on_raised(const char *error, gpointer data)
{
    struct HdDisarm *own = data;

    own->due |= error != NULL;
    if (error)
        g_warning("cannot raise the CIB's epoch above that of the hosts that are cut off: %s", error);
}

static void follow(HdDaemon *daemon)
{
    struct HdDisarm *own = daemon->own.disarm;
    const HaConfig *config = ha_core_view(daemon->core)->config;
    gboolean leads =
        config && config->quorate && daemon->quorate && g_strcmp0(ha_core_leader(daemon->core), daemon->self) == 0;
    guint missing = 0;

    for (guint i = 0; leads && config->disarm.until_s && i < config->nodes->len; i++)
        missing += !((const HaConfigNode *)config->nodes->pdata[i])->heard;
    own->due = leads && (own->due || missing > own->missing);
    own->missing = missing;
    if (!leads || !own->due)
        return;
    own->due = FALSE;
    io_cib_raise_epoch(daemon->cib, config->epoch, LEAD, on_raised, own);
}

const HdPart hd_part_disarm = {.size = sizeof(struct HdDisarm), .tick = follow, .config_changed = follow};
