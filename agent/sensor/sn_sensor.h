/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sn_sensor - the state and helper functions that all kinds of hardware sensor share. Internal to this folder. */
#ifndef SN_SENSOR_H
#define SN_SENSOR_H

#include "agent/core/model/ha_health.h"
#include "agent/base/io_tool.h"
#include "agent/sensor/sn_sensors.h"

typedef struct SnSensor SnSensor;

/* What makes a kind of sensor. */
typedef struct {
    const char *name; /* the source of its alerts */
    guint period_ms;
    guint first_ms; /* the first look comes so long after the start */
    guint looks;    /* a fault has to be seen in so many looks in a row */
    gboolean lasts; /* its faults of memory and processors are over when the host is rebooted, repaired or not */
    /** look - begin to look; ends with one sn_sensor_done, _broken or _none, at once or later. */
    void (*look)(SnSensor *sensor);
    void (*free)(SnSensor *sensor); /* nullable: release `own` */
} SnClass;

struct SnSensor {
    const SnClass *class;
    const char *root, *state_dir;       /* borrowed */
    const char *rejected_dir;           /* borrowed */
    char *login_stamp;                  /* sn_login.c's; nullable */
    const HaFenceAccess *const *access; /* borrowed: *access may change, and be NULL */
    const guint *access_changes;        /* borrowed: how often it has */
    gpointer own;                       /* the class's */
    /* sn_sensors.c's */
    IoTool *tool;                                                /* nullable: under way */
    void (*ended)(SnSensor *sensor, const IoToolResult *result); /* hears of its end */
    SnSensors *owner;
    guint source;
    guint n_looks;
    gboolean looking, known, ok;
    char *reason;
    GPtrArray *alerts, *last; /* HaAlert*: reported; seen in the last look. since_s: first seen, monotonic */
    GPtrArray *well;          /* HaHealthReading*: parts that the last look found well, by their own name */
    gint64 began_s, looked_s; /* the look under way; the last one that could look: when it began, monotonic */
};

/** sn_sensor_done - it could look. @readings: HaHealthReading*, borrowed. */
void sn_sensor_done(SnSensor *sensor, const GPtrArray *readings);
/** sn_sensor_broken - it could not. What it has said stands. */
void sn_sensor_broken(SnSensor *sensor, const char *reason);
/** sn_sensor_partly - it could read some of it. What it has said stands, and what @readings tell comes to it. */
void sn_sensor_partly(SnSensor *sensor, const GPtrArray *readings, const char *reason);
/** sn_sensor_none - there is nothing to look at. */
void sn_sensor_none(SnSensor *sensor);

/** sn_sensor_run - run a program, one at a time. It ends with the sensor. The arguments are those of io_tool_run(). */
void sn_sensor_run(SnSensor *sensor, const char *const *argv, GBytes *input, guint timeout_ms,
    void (*ended)(SnSensor *sensor, const IoToolResult *result));

/** sn_sensor_ask_live - the BMC's log has news: look at its sensors now, if they can be read. */
void sn_sensor_ask_live(const SnSensor *sensor);

extern const SnClass sn_edac, sn_hwmon, sn_network, sn_kmsg, sn_smart, sn_ipmi_sel, sn_ipmi_sensors, sn_redfish;

#endif
