/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/io/host/io_update.h"
#include "agent/io/host/io_zone.h"

#define SAME_BOOT_S 5
#define ZONE_AGAIN_S 86400 /* zoneinfo is updated too */

void hd_update_take(HdDaemon *daemon, const WireUpdateOrder *sent)
{
    const HaUpdateOrder *order = &sent->order;
    if (strcmp(sent->node, daemon->self) != 0)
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

void hd_update_zone(HdDaemon *daemon, HaConfig *config)
{
    HaWindow window = ha_option_window(config);
    gint64 now_s = hd_now_s();
    if (!*window.zone_name)
        return;
    if (strcmp(daemon->zone.name, window.zone_name) != 0 || now_s - daemon->zone_s >= ZONE_AGAIN_S) {
        daemon->zone = io_zone_read(window.zone_name, now_s);
        daemon->zone_s = now_s;
    }
    config->zone = daemon->zone;
}

/* While the leader waits for it; later it would only make reports long. */
void hd_update_fill(const HdDaemon *daemon, HaReport *report)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(HaUpdate) update = config ? ha_update_run_of(config) : NULL;
    gboolean mine = update && g_strcmp0(update->node, daemon->self) == 0;
    g_autoptr(HaUpdateSaid) said = mine && update->step == HA_UPDATE_INSTALL ? io_update_read(ST_UPDATE) : NULL;
    ha_update_said_fill(said, report);
    if (mine && update->step == HA_UPDATE_BACK && io_storage_looked(daemon->storage) && io_facts_looked(daemon->facts))
        ha_update_said_looked_fill(report);
}
