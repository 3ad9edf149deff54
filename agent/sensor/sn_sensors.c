/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sensor/sn_sensors.h"

#include <string.h>

#include "agent/base/io_every.h"
#include "agent/core/model/ha_alert.h"
#include "agent/sensor/sn_sensor.h"

static const SnClass *const classes[SN_KINDS] = {
    [SN_EDAC] = &sn_edac,
    [SN_HWMON] = &sn_hwmon,
    [SN_NETWORK] = &sn_network,
    [SN_KMSG] = &sn_kmsg,
    [SN_SMART] = &sn_smart,
    [SN_IPMI_SEL] = &sn_ipmi_sel,
    [SN_IPMI_SENSORS] = &sn_ipmi_sensors,
    [SN_REDFISH] = &sn_redfish,
};

struct SnSensors {
    char *root, *state_dir, *rejected_dir;
    const HaFenceAccess *access; /* owned */
    guint access_changes;
    SnSensor sensors[SN_KINDS];
    guint quicker;
    void (*changed)(gpointer data);
    gpointer data;
};

const char *sn_kind_name(SnKind kind)
{
    return classes[kind]->name;
}

/* ---- what a look says ---- */

static const HaAlert *find(const GPtrArray *alerts, const char *component)
{
    for (guint i = 0; i < alerts->len; i++)
        if (strcmp(((const HaAlert *)alerts->pdata[i])->component, component) == 0)
            return alerts->pdata[i];
    return NULL;
}

static GPtrArray *alerts_of(const SnSensor *sensor, const GPtrArray *readings)
{
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    GPtrArray *alerts = ha_alerts_new();
    for (guint i = 0; i < verdict->alerts->len && alerts->len < HA_ALERTS_MAX; i++) {
        const HaHealthAlert *said = verdict->alerts->pdata[i];
        if (said->grade < HA_GRADE_WATCH)
            continue;
        g_autofree char *text = g_strdup_printf("%s: %s", said->reason, said->value);
        HaAlert *alert = ha_alert_new(said->component, sensor->class->name, said->severity, said->grade, text);
        alert->lasting = sensor->class->lasts && ha_health_lasts(alert->component);
        g_ptr_array_add(alerts, alert);
    }
    return alerts;
}

static gboolean same(const GPtrArray *a, const GPtrArray *b)
{
    gboolean equal = a->len == b->len;
    for (guint i = 0; equal && i < a->len; i++) {
        const HaAlert *one = a->pdata[i], *other = find(b, one->component);
        equal = other && other->grade == one->grade;
    }
    return equal;
}

static gint64 monotonic_s(void)
{
    return g_get_monotonic_time() / G_USEC_PER_SEC;
}

/* `times` counts the looks in a row that saw it. */
static void count_looks(const GPtrArray *before, GPtrArray *now)
{
    for (guint i = 0; i < now->len; i++) {
        HaAlert *alert = now->pdata[i];
        const HaAlert *was = find(before, alert->component);
        alert->times = was ? was->times + 1 : 1;
        alert->since_s = was ? was->since_s : monotonic_s();
    }
}

static void note_well(SnSensor *sensor, const GPtrArray *readings)
{
    g_ptr_array_set_size(sensor->well, 0);
    for (guint i = 0; i < readings->len; i++) {
        const HaHealthReading *reading = readings->pdata[i];
        if (reading->kind == HA_HEALTH_FINE && *reading->component)
            ha_health_add(sensor->well, HA_HEALTH_FINE, 0, reading->component, g_strdup(reading->value));
    }
    sensor->looked_s = sensor->began_s;
}

static void publish(SnSensor *sensor, gboolean known, gboolean ok, const char *reason, gboolean news)
{
    gboolean changed = news || sensor->known != known || sensor->ok != ok;
    sensor->looking = FALSE;
    sensor->known = known;
    sensor->ok = ok;
    g_free(sensor->reason);
    sensor->reason = g_strdup(reason);
    if (changed)
        sensor->owner->changed(sensor->owner->data);
}

void sn_sensor_done(SnSensor *sensor, const GPtrArray *readings)
{
    GPtrArray *seen = alerts_of(sensor, readings);
    note_well(sensor, readings);
    count_looks(sensor->last, seen);
    g_ptr_array_unref(sensor->last);
    sensor->last = seen;
    GPtrArray *steady = ha_alerts_new();
    for (guint i = 0; i < seen->len; i++) {
        const HaAlert *alert = seen->pdata[i];
        if (alert->times >= sensor->class->looks || find(sensor->alerts, alert->component))
            g_ptr_array_add(steady, ha_alert_copy(alert));
    }
    gboolean news = !same(sensor->alerts, steady);
    g_ptr_array_unref(sensor->alerts);
    sensor->alerts = steady;
    sensor->n_looks++;
    publish(sensor, sensor->n_looks >= sensor->class->looks, TRUE, NULL, news);
}

void sn_sensor_broken(SnSensor *sensor, const char *reason)
{
    publish(sensor, TRUE, FALSE, reason, FALSE);
}

void sn_sensor_partly(SnSensor *sensor, const GPtrArray *readings, const char *reason)
{
    g_autoptr(GPtrArray) seen = alerts_of(sensor, readings);
    gboolean news = FALSE;
    for (guint i = 0; i < seen->len; i++) {
        const HaAlert *alert = seen->pdata[i], *was = find(sensor->alerts, alert->component);
        if (was && was->grade >= alert->grade)
            continue;
        if (was)
            g_ptr_array_remove(sensor->alerts, (gpointer)was);
        g_ptr_array_add(sensor->alerts, ha_alert_copy(alert));
        news = TRUE;
    }
    publish(sensor, TRUE, FALSE, reason, news);
}

void sn_sensor_none(SnSensor *sensor)
{
    publish(sensor, FALSE, FALSE, NULL, FALSE);
}

/* ---- programs ---- */

static void on_tool(const IoToolResult *result, gpointer data)
{
    SnSensor *sensor = data;
    sensor->tool = NULL;
    sensor->ended(sensor, result);
}

void sn_sensor_run(SnSensor *sensor, const char *const *argv, GBytes *input, guint timeout_ms,
    void (*ended)(SnSensor *sensor, const IoToolResult *result))
{
    g_assert(!sensor->tool);
    sensor->ended = ended;
    sensor->tool = io_tool_run(argv, input, timeout_ms, on_tool, sensor);
}

/* ---- time ---- */

static gboolean on_period(gpointer data)
{
    SnSensor *sensor = data;
    if (!sensor->looking) {
        sensor->looking = TRUE;
        sensor->began_s = monotonic_s();
        sensor->class->look(sensor);
    }
    return G_SOURCE_CONTINUE;
}

void sn_sensor_ask_live(const SnSensor *sensor)
{
    SnSensor *live = &sensor->owner->sensors[SN_IPMI_SENSORS];
    if (live->n_looks)
        on_period(live);
}

static gboolean on_first(gpointer data)
{
    SnSensor *sensor = data;
    sensor->source = io_every(sensor->class->period_ms / sensor->owner->quicker, on_period, sensor);
    on_period(sensor);
    return G_SOURCE_REMOVE;
}

SnSensors *sn_sensors_new(const SnOptions *options, void (*changed)(gpointer data), gpointer data)
{
    SnSensors *sensors = g_new0(SnSensors, 1);
    sensors->root = g_strdup(options->root);
    sensors->state_dir = g_strdup(options->state_dir);
    sensors->rejected_dir = g_strdup(options->rejected_dir);
    sensors->quicker = MAX(options->quicker, 1);
    sensors->changed = changed;
    sensors->data = data;
    for (guint i = 0; i < SN_KINDS; i++) {
        SnSensor *sensor = &sensors->sensors[i];
        *sensor = (SnSensor){.class = classes[i],
            .root = sensors->root,
            .state_dir = sensors->state_dir,
            .rejected_dir = sensors->rejected_dir,
            .access = &sensors->access,
            .access_changes = &sensors->access_changes,
            .owner = sensors,
            .alerts = ha_alerts_new(),
            .last = ha_alerts_new(),
            .well = ha_health_readings_new()};
        if (!options->off[i])
            sensor->source = g_timeout_add(sensor->class->first_ms / sensors->quicker, on_first, sensor);
    }
    return sensors;
}

void sn_sensors_free(SnSensors *sensors)
{
    if (!sensors)
        return;
    for (guint i = 0; i < SN_KINDS; i++) {
        SnSensor *sensor = &sensors->sensors[i];
        g_clear_handle_id(&sensor->source, g_source_remove);
        if (sensor->tool)
            io_tool_cancel(sensor->tool);
        if (sensor->class->free)
            sensor->class->free(sensor);
        g_ptr_array_unref(sensor->alerts);
        g_ptr_array_unref(sensor->last);
        g_ptr_array_unref(sensor->well);
        g_free(sensor->reason);
        g_free(sensor->login_stamp);
    }
    ha_fence_access_free((HaFenceAccess *)sensors->access);
    g_free(sensors->root);
    g_free(sensors->state_dir);
    g_free(sensors->rejected_dir);
    g_free(sensors);
}

void sn_sensors_set_bmc(SnSensors *sensors, const HaFenceAccess *access)
{
    if (ha_fence_access_equal(sensors->access, access))
        return;
    ha_fence_access_free((HaFenceAccess *)sensors->access);
    sensors->access = ha_fence_access_copy(access);
    sensors->access_changes++;
}

/* An empty bay has no fault either, and is no power supply that works again. */
static gboolean is_there(const char *value)
{
    return strstr(value, "resen") || strstr(value, "Fully Redundant");
}

/* A record is history, a sensor is now: logs lack the end of a fault when the BMC looked away, or had no power itself.
 * "temperature CPU1 Temp" of the log is over when the BMC's sensor "CPU1 Temp" is well later on. */
static gboolean is_over(const SnSensors *sensors, const SnSensor *sensor, const HaAlert *alert)
{
    const SnSensor *live = &sensors->sensors[SN_IPMI_SENSORS];
    const char *part = ha_health_part(alert->component);
    gboolean power = g_strcmp0(part, "power supply") == 0;
    if (sensor->class != &sn_ipmi_sel || !live->ok || live->looked_s <= alert->since_s || !part ||
        (!power && strcmp(part, "temperature") != 0 && strcmp(part, "fan") != 0 && strcmp(part, "voltage") != 0))
        return FALSE;
    const char *name = alert->component + strlen(part);
    for (guint i = 0; i < live->well->len; i++) {
        const HaHealthReading *well = live->well->pdata[i];
        if ((g_ascii_strcasecmp(well->component, name + (*name == ' ')) == 0 ||
                g_ascii_strcasecmp(well->component, alert->component) == 0) &&
            (!power || is_there(well->value)))
            return TRUE;
    }
    return FALSE;
}

void sn_sensors_fill(const SnSensors *sensors, HaReport *report)
{
    for (guint i = 0; i < SN_KINDS; i++) {
        const SnSensor *sensor = &sensors->sensors[i];
        if (!sensor->known)
            continue;
        g_ptr_array_add(report->sensors, ha_report_sensor_new(sensor->class->name, sensor->ok, sensor->reason));
        for (guint j = 0; j < sensor->alerts->len && report->alerts->len < HA_ALERTS_MAX; j++) {
            if (is_over(sensors, sensor, sensor->alerts->pdata[j]))
                continue;
            HaAlert *alert = ha_alert_copy(sensor->alerts->pdata[j]);
            alert->since_s = 0;
            g_ptr_array_add(report->alerts, alert);
        }
    }
}
