/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker tells the core: the configuration, and how the core's actions ended. */
#include "agent/core/ha_gap.h"
#include "agent/core/model/ha_option.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/io/cib/io_pacemakerd.h"
#include "agent/io/host/io_zone.h"

#include <string.h>

#define ZONE_AGAIN_S 86400 /* zoneinfo is updated too */
#define LOOK_MS 500u       /* for pacemakerd, while there is no CIB */
#define RESTART_MS 3000    /* between the stop and the start of a restart */

struct HdPacemaker {
    HaZone zone; /* as it was last read */
    gint64 zone_s;
    guint look_source;  /* 0 while there is a CIB */
    gint64 running_ms;  /* when Pacemaker was last seen running; 0: never */
    gboolean returning; /* as the core was told */
    gboolean awaited;   /* as the other hosts were told */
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

static void tell_core(HdDaemon *daemon, HaConfig *config, gboolean returning)
{
    daemon->own.pacemaker->returning = returning;
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_CONFIG, .config = config, .returning = returning});
    HD_PARTS_CALL(daemon, config_changed);
}

static gboolean on_look(gpointer data)
{
    HdDaemon *daemon = data;
    struct HdPacemaker *own = daemon->own.pacemaker;
    if (io_pacemakerd_runs(IO_PACEMAKERD_SOCKETS))
        own->running_ms = hd_now_ms();
    gboolean returning = own->running_ms && hd_now_ms() - own->running_ms < RESTART_MS;
    if (returning != own->returning) {
        tell_core(daemon, NULL, returning);
        hd_report_soon(daemon);
    }
    return G_SOURCE_CONTINUE;
}

static void on_config(HaConfig *config, gpointer data)
{
    HdDaemon *daemon = data;
    struct HdPacemaker *own = daemon->own.pacemaker;
    g_clear_handle_id(&own->look_source, g_source_remove);
    if (config) {
        add_zone(own, config);
    } else {
        g_message("not connected to Pacemaker");
        own->running_ms = hd_now_ms();
        own->look_source = g_timeout_add(LOOK_MS, on_look, daemon);
    }
    tell_core(daemon, config, config == NULL);
}

static void stepped(HdDaemon *daemon)
{
    struct HdPacemaker *own = daemon->own.pacemaker;
    const char *awaited = ha_core_view(daemon->core)->awaited;
    if (own->awaited == (awaited != NULL))
        return;
    own->awaited = awaited != NULL;
    if (awaited)
        g_message("waiting for %s", awaited);
    else
        g_message("no longer waiting for Pacemaker");
    hd_report_soon(daemon);
    HD_PARTS_CALL(daemon, config_changed); /* any event can end a gap, and bring the configuration that was held back */
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const struct HdPacemaker *own = daemon->own.pacemaker;
    gboolean stopped = own->look_source && !own->returning;
    if (stopped || own->awaited)
        g_ptr_array_add(report->facts, ha_fact_new(HA_GAP_FACT, "", NULL, !stopped));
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
    struct HdPacemaker *own = daemon->own.pacemaker;
    daemon->cib = io_cib_new(&(IoCibHandler){.config = on_config, .done = on_done}, daemon);
    daemon->confirm = io_confirm_new(on_done, daemon);
    daemon->fencer = io_confirm_new(on_done, daemon);
    own->look_source = g_timeout_add(LOOK_MS, on_look, daemon);
    own->returning = io_pacemakerd_runs(IO_PACEMAKERD_SOCKETS);
    own->running_ms = own->returning ? hd_now_ms() : 0;
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_CONFIG, .returning = own->returning});
}

static void stop(HdDaemon *daemon)
{
    g_clear_handle_id(&daemon->own.pacemaker->look_source, g_source_remove);
    io_cib_free(daemon->cib);
    io_confirm_free(daemon->confirm);
    io_confirm_free(daemon->fencer);
}

const HdPart hd_part_pacemaker = {
    .size = sizeof(struct HdPacemaker), .start = start, .stop = stop, .fill_report = fill_report, .stepped = stepped};
