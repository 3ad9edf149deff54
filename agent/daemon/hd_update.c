/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/io/host/io_update.h"

#define SAME_BOOT_S 5

static void take_order(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const HaUpdateOrder *order = &cast->update_order->order;
    if (strcmp(cast->update_order->node, daemon->self) != 0)
        return;
    if (order->reboot) {
        if (ABS(order->booted_s - daemon->booted_s) > SAME_BOOT_S)
            return; /* it has rebooted since */
        g_message("rebooting this host for its update");
        io_update_reboot();
        return;
    }
    g_autoptr(HaUpdateSaid) said = io_update_read(ST_UPDATE);
    if (said && said->order >= order->id)
        return;
    g_message("updating this host, with output in %s/output", ST_UPDATE);
    io_update_begin(ST_UPDATE, order);
    hd_report_soon(daemon);
}

/* While the leader waits for it; later it would only make reports long. */
static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(HaUpdate) update = config ? ha_update_run_of(config) : NULL;
    gboolean mine = update && g_strcmp0(update->node, daemon->self) == 0;
    g_autoptr(HaUpdateSaid) said = mine && update->step == HA_UPDATE_INSTALL ? io_update_read(ST_UPDATE) : NULL;
    ha_update_said_fill(said, report);
    if (mine && update->step == HA_UPDATE_BACK && io_storage_looked(daemon->storage) && io_facts_looked(daemon->facts))
        ha_update_said_looked_fill(report);
}

/* The leader wants to know whether the host's own fence device did the reboot. */
static void tick(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(HaUpdate) update = config ? ha_update_run_of(config) : NULL;
    if (update && update->fencing && update->node && update->step == HA_UPDATE_REBOOT)
        io_facts_again(daemon->facts, HA_FENCE_USED);
}

const HdPart hd_part_update = {
    .tick = tick, .fill_report = fill_report, .casts = {{WIRE_CAST_UPDATE_ORDER, take_order}}};
