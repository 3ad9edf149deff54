/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hardware sensors (agent/sensor). They restart when hactl.conf turns one on or off. */
#include "agent/core/ha_fence.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/core/settings/ha_hardware.h"

#include <errno.h>
#include <string.h>

struct HdSensors {
    SnSensors *all;
    SnOptions options;
};

/* Without Pacemaker the BMC is where it was. */
static void set_bmc(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    if (config)
        sn_sensors_set_bmc(daemon->own.sensors->all, ha_fence_bmc_of(config, daemon->self));
}

static void start(HdDaemon *daemon)
{
    struct HdSensors *sensors = daemon->own.sensors;
    sensors->options = (SnOptions){.root = "", .state_dir = ST_SENSORS, .rejected_dir = ST_LOGINS};
    memcpy(sensors->options.off, daemon->settings.sensors_off, sizeof sensors->options.off);
    if (g_mkdir_with_parents(ST_SENSORS, 0700) != 0)
        g_warning("cannot create %s: %s", ST_SENSORS, g_strerror(errno));
    sensors->all = sn_sensors_new(&sensors->options, hd_report_soon, daemon);
    set_bmc(daemon);
}

static void stop(HdDaemon *daemon)
{
    sn_sensors_free(daemon->own.sensors->all);
}

static void tick(HdDaemon *daemon)
{
    if (memcmp(daemon->own.sensors->options.off, daemon->settings.sensors_off, sizeof daemon->settings.sensors_off) ==
        0)
        return;
    stop(daemon);
    start(daemon);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    sn_sensors_fill(daemon->own.sensors->all, report);
    g_ptr_array_add(report->facts, ha_fact_new(HA_HARDWARE_TIMED_MUTE, "", NULL, 1));
}

const HdPart hd_part_sensors = {
    .size = sizeof(struct HdSensors),
    .start = start,
    .stop = stop,
    .tick = tick,
    .fill_report = fill_report,
    .config_changed = set_bmc,
};
