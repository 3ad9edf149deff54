/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker tells the core: the configuration, and how the core's actions ended. */
#include "agent/core/model/ha_option.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/io/host/io_zone.h"

#include <string.h>

#define ZONE_AGAIN_S 86400 /* zoneinfo is updated too */

struct HdPacemaker {
    HaZone zone; /* as it was last read */
    gint64 zone_s;
};

/* The time zone of the window for updates. */
static void add_zone(struct HdPacemaker *own, HaConfig *config)
{
    HaWindow window = ha_option_window(config);
    gint64 now_s = hd_now_s();
    if (!*window.zone_name)
        return;
    if (strcmp(own->zone.name, window.zone_name) != 0 || now_s - own->zone_s >= ZONE_AGAIN_S) {
        own->zone = io_zone_read(window.zone_name, now_s);
        own->zone_s = now_s;
    }
    config->zone = own->zone;
}

static void on_config(HaConfig *config, gpointer data)
{
    HdDaemon *daemon = data;
    if (!config)
        g_message("not connected to Pacemaker");
    else
        add_zone(daemon->own.pacemaker, config);
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_CONFIG, .config = config});
    HD_PARTS_CALL(daemon, config_changed);
}

static void on_done(guint64 effect_id, HaOutcome outcome, const char *text, gpointer data)
{
    static const char *const words[] = {[HA_DONE_REFUSED] = "was refused",
        [HA_DONE_WOULD_MOVE] = "would have moved VMs",
        [HA_DONE_FAILED] = "failed",
        [HA_DONE_TIMED_OUT] = "timed out"};
    if (outcome != HA_DONE_OK)
        g_message("action %" G_GUINT64_FORMAT " %s: %s", effect_id, words[outcome], text ? text : "no reason given");
    hd_step(data, &(HaEvent){.kind = HA_EVENT_DONE, .effect_id = effect_id, .outcome = outcome, .text = text});
}

static void start(HdDaemon *daemon)
{
    daemon->cib = io_cib_new(&(IoCibHandler){.config = on_config, .done = on_done}, daemon);
    daemon->confirm = io_confirm_new(on_done, daemon);
    daemon->fencer = io_confirm_new(on_done, daemon);
}

static void stop(HdDaemon *daemon)
{
    io_cib_free(daemon->cib);
    io_confirm_free(daemon->confirm);
    io_confirm_free(daemon->fencer);
}

const HdPart hd_part_pacemaker = {.size = sizeof(struct HdPacemaker), .start = start, .stop = stop};
