/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Live sensors of a management controller: ipmi-sensors (FreeIPMI), ipmitool sensor, ipmitool sdr. */
#include <string.h>

#include "agent/health/hr_cells.h"
#include "agent/health/hr_ipmi_events.h"
#include "agent/health/hr_read.h"

typedef struct {
    const char *name, *type, *state, *reading, *event;
    const char *entity; /* what kind of part it belongs to, where the tool tells; "" */
} Sensor;

/* "Critical" of FreeIPMI; "cr", "ucr", "lnr" ... of ipmitool. */
static gboolean is_critical(const char *state)
{
    static const char *const words[] = {"critical", "cr", "ucr", "lcr", "nr", "unr", "lnr", NULL};
    g_autofree char *lower = g_ascii_strdown(state, -1);
    return g_strv_contains(words, lower);
}

static gboolean is_good(const char *state)
{
    return g_ascii_strcasecmp(state, "Nominal") == 0 || g_ascii_strcasecmp(state, "ok") == 0;
}

/* What the number before the dot in ipmitool's "10.1" stands for, where a name such as "Status" says nothing. */
static const char *entity_of(const char *cell)
{
    switch (g_ascii_strtoull(cell, NULL, 10)) {
    case 3:
        return "processor";
    case 4:
    case 26:
        return "disk";
    case 8:
    case 32:
        return "memory";
    case 10:
    case 19:
    case 20:
    case 21:
        return "power supply";
    case 29:
    case 30:
        return "fan";
    default:
        return "";
    }
}

static const char *part_of(const Sensor *sensor)
{
    return g_str_has_prefix(sensor->type, "OEM") || !*sensor->type ? sensor->name : sensor->type;
}

static char *value_of(const Sensor *sensor, const char *event)
{
    return g_strdup_printf("State %s, reading %s, event %s", *sensor->state ? sensor->state : "N/A",
        *sensor->reading ? sensor->reading : "N/A", *event ? event : "N/A");
}

/* ipmitool's "ok" means readable; the states that a sensor is in may still tell of a fault. */
static gboolean take_states(const Sensor *sensor, GPtrArray *readings)
{
    g_auto(GStrv) states = hr_ipmi_states(hr_cells_none(sensor->event) ? "" : sensor->event);
    gboolean told = FALSE;
    for (char **state = states; *state; state++) {
        HaHealthKind kind = hr_ipmi_state(part_of(sensor), *state);
        if (kind == HA_HEALTH_OTHER)
            kind = hr_ipmi_state(sensor->entity, *state);
        if (kind == HA_HEALTH_FINE)
            continue;
        ha_health_add(readings, kind, 0, sensor->name, value_of(sensor, *state));
        told = TRUE;
    }
    return told;
}

static HaHealthKind critical_kind(const Sensor *sensor)
{
    const char *part = part_of(sensor);
    g_autofree char *words = g_strjoin(" ", part, sensor->event, "critical", NULL);
    HaHealthKind kind = ha_health_words(words);
    return kind == HA_HEALTH_OTHER ? ha_health_status(part, TRUE) : kind;
}

static void take(const Sensor *sensor, GPtrArray *readings)
{
    gboolean event = !hr_cells_none(sensor->event), nominal = g_ascii_strcasecmp(sensor->state, "Nominal") == 0;
    gboolean unread = g_ascii_strcasecmp(sensor->state, "ns") == 0; /* "No Reading", "Disabled" */
    HaHealthKind kind = HA_HEALTH_FINE;
    if (unread || (hr_cells_none(sensor->state) && !event && hr_cells_none(sensor->reading)))
        kind = HA_HEALTH_UNREADABLE;
    else if (is_critical(sensor->state))
        kind = critical_kind(sensor);
    else if (!nominal && take_states(sensor, readings)) /* FreeIPMI's Nominal is a judgement */
        return;
    ha_health_add(readings, kind, 0, sensor->name, value_of(sensor, sensor->event));
}

/* "30 degrees C", "Presence detected", or both: "0 Watts, Presence detected, Failure detected". */
static void split_reading(char *text, Sensor *sensor)
{
    char *comma = strstr(text, ", ");
    if (!g_ascii_isdigit(*text) && g_ascii_strcasecmp(text, "No Reading") != 0) {
        sensor->reading = "";
        sensor->event = text;
        return;
    }
    sensor->reading = text;
    if (comma) {
        *comma = '\0';
        sensor->event = comma + 2;
    }
}

/* Without a heading: "name | reading | ok", "name | 01h | ok | 3.1 | event", or the ten columns of "ipmitool sensor".
 * Returns: FALSE when the line has none of these forms. */
static gboolean take_ipmitool(char *const *cells, GPtrArray *readings)
{
    guint n = g_strv_length((char **)cells);
    Sensor sensor = {.name = cells[0], .type = "", .event = "", .entity = "", .reading = hr_cells_at(cells, 1)};
    if (n != 3 && n != 5 && n < 9)
        return FALSE;
    sensor.state = cells[n >= 9 ? 3 : 2];
    if (n == 5) {
        sensor.entity = entity_of(cells[3]);
        split_reading(cells[4], &sensor);
    }
    if (!is_good(sensor.state) && !is_critical(sensor.state) && !hr_cells_none(sensor.state) &&
        !g_str_has_prefix(sensor.state, "0x") && strlen(sensor.state) > 3)
        return FALSE;
    take(&sensor, readings);
    return TRUE;
}

gboolean hr_ipmi_sensors(const char *text, const char *name, GPtrArray *readings)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_auto(GStrv) heads = NULL;
    (void)name;
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) cells = hr_cells(*line);
        if (!cells[0] || !cells[1])
            continue;
        if (hr_cells_find(cells, "Direction") >= 0 || hr_cells_find(cells, "Event Direction") >= 0)
            return FALSE; /* an event log */
        if (hr_cells_find(cells, "Name") >= 0 && hr_cells_find(cells, "Type") >= 0) {
            g_strfreev(heads);
            heads = g_steal_pointer(&cells);
            continue;
        }
        if (!heads) {
            take_ipmitool(cells, readings); /* one line that nobody knows hides no other */
            continue;
        }
        Sensor sensor = {
            .name = hr_cells_at(cells, hr_cells_find(heads, "Name")),
            .type = hr_cells_at(cells, hr_cells_find(heads, "Type")),
            .state = hr_cells_at(cells, hr_cells_find(heads, "State")),
            .reading = hr_cells_at(cells, hr_cells_find(heads, "Reading")),
            .event = hr_cells_at(cells, hr_cells_find(heads, "Event")),
            .entity = "",
        };
        take(&sensor, readings);
    }
    return readings->len > 0;
}
