/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The event log of a management controller: ipmi-sel (FreeIPMI) and ipmitool sel list. What a sensor said last counts,
 * and a state that is good again ends the faults before it, whether the BMC takes them back or not. */
#include <string.h>

#include "agent/health/hr_cells.h"
#include "agent/health/hr_ipmi_events.h"
#include "agent/health/hr_ipmi_record.h"
#include "agent/health/hr_read.h"

#define BOOT_S 600 /* a bus error this near to a boot is one of the boot */
#define WEEK_S (7 * 86400)

typedef struct {
    HrIpmiRecord last;
    const HrIpmiEvent *event; /* nullable: not in the table */
    HaHealthKind kind;
    guint64 n; /* records, no two of them more than a week apart */
} Fault;

typedef struct {
    GPtrArray *faults; /* Fault*, borrowed */
    gboolean removed;  /* the part was taken out */
} Sensor;

typedef struct {
    GHashTable *faults;  /* who|event|part -> Fault */
    GHashTable *sensors; /* who -> Sensor */
    GArray *boots;       /* gint64: when the host began */
    guint n, dated;      /* lines; those whose date can be read */
    char *date;          /* nullable: the first that can't be */
} Log;

static void fault_free(gpointer data)
{
    Fault *fault = data;
    hr_ipmi_record_clear(&fault->last);
    g_free(fault);
}

static void sensor_free(gpointer data)
{
    Sensor *sensor = data;
    g_ptr_array_unref(sensor->faults);
    g_free(sensor);
}

static void log_clear(Log *log)
{
    g_hash_table_unref(log->faults);
    g_hash_table_unref(log->sensors);
    g_array_unref(log->boots);
    g_free(log->date);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Log, log_clear)

/* ---- what ends a fault ---- */

static gboolean is_swapped(HaHealthKind kind)
{
    return kind == HA_HEALTH_POWER || kind == HA_HEALTH_FAN || kind == HA_HEALTH_DISK_ERROR;
}

/* @set: HR_IPMI_ALONE: of every set, where the part can be replaced while the host runs. */
static void end_set(const Sensor *sensor, HrIpmiSet set)
{
    for (guint i = 0; i < sensor->faults->len; i++) {
        Fault *fault = sensor->faults->pdata[i];
        if (set == HR_IPMI_ALONE ? is_swapped(fault->kind) : fault->event && fault->event->set == set)
            fault->last.gone = TRUE;
    }
}

static gboolean stands(const Sensor *sensor, HrIpmiSet set)
{
    for (guint i = 0; i < sensor->faults->len; i++) {
        const Fault *fault = sensor->faults->pdata[i];
        if (!fault->last.gone && fault->event && fault->event->set == set)
            return TRUE;
    }
    return FALSE;
}

/* HPE's "Chassis SysHealth_Stat" sums up the host. It goes bad with a part, and its record is never taken back. */
static void end_sums(const Log *log)
{
    GHashTableIter iter;
    gpointer value;
    g_autoptr(GPtrArray) sums = g_ptr_array_new();
    g_hash_table_iter_init(&iter, log->faults);
    while (g_hash_table_iter_next(&iter, NULL, &value)) {
        const Fault *fault = value;
        gboolean sum = fault->event && fault->event->set == HR_IPMI_SEVERITY && fault->last.who &&
                       g_str_has_prefix(fault->last.who, "Chassis ");
        if (sum)
            g_ptr_array_add(sums, value);
        else if (!fault->last.gone && fault->kind != HA_HEALTH_FINE)
            return;
    }
    for (guint i = 0; i < sums->len; i++)
        ((Fault *)sums->pdata[i])->last.gone = TRUE;
}

/* With the redundancy back every supply, or fan, works. HPE takes back the lost redundancy, and never the "AC lost" of
 * the supply. */
static void end_redundant(const Log *log, const char *who)
{
    HaHealthKind kind = ha_health_status(who, FALSE);
    GHashTableIter iter;
    gpointer value;
    if (kind != HA_HEALTH_POWER && kind != HA_HEALTH_FAN)
        return;
    g_hash_table_iter_init(&iter, log->faults);
    while (g_hash_table_iter_next(&iter, NULL, &value))
        if (((Fault *)value)->kind == kind)
            ((Fault *)value)->last.gone = TRUE;
    end_sums(log);
}

static void take_well(const Log *log, Sensor *sensor, const HrIpmiEvent *event, const HrIpmiRecord *record)
{
    if (record->gone) {
        sensor->removed |= event->set == HR_IPMI_PRESENCE;
        return;
    }
    end_set(sensor, event->set);
    if (event->set == HR_IPMI_PRESENCE && sensor->removed)
        end_set(sensor, HR_IPMI_ALONE);
    if (event->set == HR_IPMI_PRESENCE)
        sensor->removed = FALSE;
    if (event->set == HR_IPMI_REDUNDANCY)
        end_redundant(log, record->who);
}

/* ---- records ---- */

static Sensor *sensor_of(const Log *log, const char *who)
{
    Sensor *sensor = g_hash_table_lookup(log->sensors, who);
    if (sensor)
        return sensor;
    sensor = g_new0(Sensor, 1);
    sensor->faults = g_ptr_array_new();
    g_hash_table_insert(log->sensors, g_strdup(who), sensor);
    return sensor;
}

static Fault *fault_of(const Log *log, const Sensor *sensor, const HrIpmiEvent *event, const HrIpmiRecord *record)
{
    g_autofree char *key = g_strjoin("|", record->who, record->event, record->part ? record->part : "", NULL);
    Fault *fault = g_hash_table_lookup(log->faults, key);
    if (fault)
        return fault;
    fault = g_new0(Fault, 1);
    fault->event = event;
    fault->kind = hr_ipmi_logged(record->who, record->event);
    g_ptr_array_add(sensor->faults, fault);
    g_hash_table_insert(log->faults, g_steal_pointer(&key), fault);
    return fault;
}

/* @record: (transfer full). */
static void take_fault(const Log *log, const Sensor *sensor, const HrIpmiEvent *event, HrIpmiRecord *record)
{
    HrIpmiSet set = event ? event->set : HR_IPMI_ALONE;
    gboolean one_at_a_time = set == HR_IPMI_SEVERITY || set == HR_IPMI_AVAILABILITY;
    if (one_at_a_time && !record->gone)
        end_set(sensor, set);
    Fault *fault = fault_of(log, sensor, event, record);
    gboolean near = fault->n && record->timed && fault->last.timed && record->at - fault->last.at <= WEEK_S;
    gboolean ended = record->gone && !fault->last.gone && set == HR_IPMI_REDUNDANCY;
    hr_ipmi_record_clear(&fault->last);
    fault->last = *record;
    *record = (HrIpmiRecord){0};
    fault->n = (near ? fault->n : 0) + !fault->last.gone;
    if (ended && !stands(sensor, set))
        end_redundant(log, fault->last.who);
}

static gboolean begins_host(const HrIpmiEvent *event, const char *text)
{
    g_autofree char *words = g_ascii_strdown(text, -1);
    return event ? event->meaning == HR_IPMI_BOOT : strstr(words, "boot") || strstr(words, "cleared");
}

/* @record: (transfer full). */
static void take_record(const Log *log, HrIpmiRecord *record)
{
    const HrIpmiEvent *event = hr_ipmi_event(record->event);
    if (record->timed && begins_host(event, record->event))
        g_array_append_val(log->boots, record->at);
    Sensor *sensor = sensor_of(log, record->who);
    if (event && event->meaning == HR_IPMI_WELL)
        take_well(log, sensor, event, record);
    else if (!event || event->meaning >= HR_IPMI_NAMED)
        take_fault(log, sensor, event, record);
    hr_ipmi_record_clear(record);
}

/* ---- the log ---- */

static HrIpmiOrder order_of(char *const *lines)
{
    HrIpmiOrder order = HR_IPMI_ORDER_OPEN;
    for (; *lines; lines++) {
        g_auto(GStrv) cells = hr_cells(*lines);
        order = hr_ipmi_date_order(order, hr_cells_at(cells, 1));
    }
    return order;
}

static void read_log(const char *text, Log *log)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_auto(GStrv) heads = NULL;
    HrIpmiOrder order = order_of(lines);
    log->faults = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, fault_free);
    log->sensors = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, sensor_free);
    log->boots = g_array_new(FALSE, FALSE, sizeof(gint64));
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) cells = hr_cells(*line);
        HrIpmiRecord record = {0};
        if (!cells[0] || !cells[1])
            continue;
        if (hr_cells_find(cells, "Date") >= 0 && hr_cells_find(cells, "Event") >= 0) {
            g_strfreev(heads);
            heads = g_steal_pointer(&cells);
            log->n++;
            continue;
        }
        HrIpmiLine read = hr_ipmi_record_read(heads, cells, order, &record);
        log->n += read != HR_IPMI_LINE_ALIEN;
        log->dated += record.timed;
        if (read == HR_IPMI_LINE_UNDATED && !log->date)
            log->date = g_strdup(hr_cells_at(cells, heads ? hr_cells_find(heads, "Date") : 1));
        if (read >= HR_IPMI_LINE_RECORD)
            take_record(log, &record);
    }
}

static gboolean at_boot(const HrIpmiRecord *record, const GArray *boots)
{
    for (guint i = 0; record->timed && i < boots->len; i++)
        if (ABS(g_array_index(boots, gint64, i) - record->at) <= BOOT_S)
            return TRUE;
    return FALSE;
}

/* "Fan 1" of "Fan Fan 1": type and name. The BMC's live sensors call it so, too. */
static const char *name_of(const char *who)
{
    for (const char *blank = strchr(who, ' '); blank; blank = strchr(blank + 1, ' ')) {
        gsize len = (gsize)(blank - who);
        if (g_ascii_strncasecmp(who, blank + 1, len) == 0 && (blank[1 + len] == ' ' || blank[1 + len] == '\0'))
            return blank + 1;
    }
    return who;
}

static void tell_fault(const Fault *fault, const GArray *boots, GPtrArray *readings)
{
    const HrIpmiRecord *last = &fault->last;
    HaHealthKind kind = fault->kind;
    if (last->gone || kind == HA_HEALTH_FINE)
        return;
    if (kind == HA_HEALTH_MEMORY_CORRECTED)
        kind = HA_HEALTH_MEMORY_RECORDS;
    if (kind == HA_HEALTH_BUS && at_boot(last, boots))
        kind = HA_HEALTH_BUS_AT_BOOT;
    ha_health_add(readings, kind, fault->n, last->part ? last->part : name_of(last->who),
        g_strdup_printf("%s: %s, %" G_GUINT64_FORMAT " time%s, not deasserted", last->who, last->event, fault->n,
            fault->n == 1 ? "" : "s"));
}

gboolean hr_ipmi_sel(const char *text, const char *name, GPtrArray *readings)
{
    g_auto(Log) log = {0};
    GHashTableIter iter;
    gpointer fault;
    (void)name;
    read_log(text, &log);
    if (log.date && !log.dated)
        return FALSE;
    g_hash_table_iter_init(&iter, log.faults);
    while (g_hash_table_iter_next(&iter, NULL, &fault))
        tell_fault(fault, log.boots, readings);
    if (log.n)
        ha_health_add(readings, HA_HEALTH_FINE, 0, NULL, g_strdup("event log"));
    return log.n > 0 || strstr(text, "SEL has no entries") != NULL;
}

char *hr_ipmi_sel_why(const char *text)
{
    g_auto(Log) log = {0};
    read_log(text, &log);
    return log.date && !log.dated
               ? g_strdup_printf("the log's dates, such as \"%s\", are in an unknown or ambiguous format", log.date)
               : NULL;
}
