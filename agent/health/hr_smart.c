/* SPDX-License-Identifier: GPL-2.0-or-later */
/* smartctl --json: SATA, SAS and NVMe disks. */
#include "agent/health/hr_json.h"
#include "agent/health/hr_read.h"

#define EXIT_NOT_READ 3 /* bits 0 and 1: wrong command, or the disk could not be opened */
#define EXIT_SELF_TEST 128

/* Attributes whose raw value counts. Others count by their threshold alone: raw values are packed in vendors' ways. */
static const struct {
    int id;
    HaHealthKind kind;
} raw_counts[] = {
    {5, HA_HEALTH_DISK_REALLOCATED},
    {184, HA_HEALTH_DISK_DATA_PATH},
    {187, HA_HEALTH_DISK_UNCORRECTED},
    {197, HA_HEALTH_DISK_PENDING},
    {198, HA_HEALTH_DISK_PENDING},
    {199, HA_HEALTH_DISK_CABLE},
};

static void take_attribute(JsonObject *attribute, const char *disk, GPtrArray *readings)
{
    int id = (int)hr_json_number(attribute, "id", 0);
    int value = (int)hr_json_number(attribute, "value", 0), thresh = (int)hr_json_number(attribute, "thresh", 0);
    const char *name = hr_json_text(attribute, "name"), *failed = hr_json_text(attribute, "when_failed");
    gboolean prefail = hr_json_is(hr_json_object(attribute, "flags"), "prefailure", TRUE);
    guint64 raw = hr_json_count(hr_json_object(attribute, "raw"), "value");
    if (!name)
        name = "attribute";
    if (thresh > 0 && value > 0 && value <= thresh && prefail)
        ha_health_add(readings, HA_HEALTH_DISK_FAILING, 0, disk,
            g_strdup_printf("%d %s value %d is at or below its threshold %d", id, name, value, thresh));
    else if (prefail && g_strcmp0(failed, "past") == 0)
        ha_health_add(readings, HA_HEALTH_DISK_PAST, 0, disk, g_strdup_printf("%d %s failed in the past", id, name));
    for (gsize i = 0; i < G_N_ELEMENTS(raw_counts); i++)
        if (raw_counts[i].id == id && raw > 0 && raw < G_MAXUINT32)
            ha_health_add(readings, raw_counts[i].kind, raw, disk,
                g_strdup_printf("%d %s raw value %" G_GUINT64_FORMAT, id, name, raw));
}

static gboolean take_ata(JsonObject *root, const char *disk, GPtrArray *readings)
{
    JsonArray *table = hr_json_array(hr_json_object(root, "ata_smart_attributes"), "table");
    for (guint i = 0; table && i < json_array_get_length(table); i++)
        take_attribute(hr_json_item(table, i), disk, readings);
    return table != NULL;
}

static gboolean take_scsi(JsonObject *root, const char *disk, GPtrArray *readings)
{
    static const char *const ways[] = {"read", "write", "verify"};
    JsonObject *log = hr_json_object(root, "scsi_error_counter_log");
    guint64 defects = hr_json_count(root, "scsi_grown_defect_list");
    for (gsize i = 0; i < G_N_ELEMENTS(ways); i++) {
        guint64 errors = hr_json_count(hr_json_object(log, ways[i]), "total_uncorrected_errors");
        if (errors)
            ha_health_add(readings, HA_HEALTH_DISK_UNCORRECTED, errors, disk,
                g_strdup_printf("%s total_uncorrected_errors %" G_GUINT64_FORMAT, ways[i], errors));
    }
    if (defects)
        ha_health_add(readings, HA_HEALTH_DISK_REALLOCATED, defects, disk,
            g_strdup_printf("scsi_grown_defect_list %" G_GUINT64_FORMAT, defects));
    return log || json_object_has_member(root, "scsi_grown_defect_list");
}

static void take_nvme_warning(guint bits, JsonObject *log, const char *disk, GPtrArray *readings)
{
    guint64 media = hr_json_count(log, "media_errors"), used = hr_json_count(log, "percentage_used");
    gboolean worn = media == 0 && used >= 100;
    const struct {
        guint bit;
        HaHealthKind kind;
        const char *what;
    } warnings[] = {
        {1, HA_HEALTH_DISK_FAILING, "available_spare is below its threshold"},
        {2, HA_HEALTH_TEMPERATURE_HIGH, "the temperature is out of range"},
        {4, worn ? HA_HEALTH_DISK_WORN : HA_HEALTH_DISK_FAILING, "reliability is degraded"},
        {8, HA_HEALTH_DISK_READ_ONLY, "the media is read-only"},
        {16, HA_HEALTH_DISK_FAILING, "the volatile memory backup has failed, so a power failure would lose writes"},
        {32, HA_HEALTH_DISK_FAILING, "the persistent memory region is unreliable"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(warnings); i++)
        if (bits & warnings[i].bit)
            ha_health_add(readings, warnings[i].kind, 0, disk,
                g_strdup_printf("critical_warning %u: %s", bits, warnings[i].what));
}

static gboolean take_nvme(JsonObject *root, const char *disk, GPtrArray *readings)
{
    JsonObject *log = hr_json_object(root, "nvme_smart_health_information_log");
    guint64 media = hr_json_count(log, "media_errors"), used = hr_json_count(log, "percentage_used");
    if (!log)
        return FALSE;
    take_nvme_warning((guint)hr_json_count(log, "critical_warning"), log, disk, readings);
    if (media)
        ha_health_add(readings, HA_HEALTH_DISK_UNCORRECTED, media, disk,
            g_strdup_printf("media_errors %" G_GUINT64_FORMAT, media));
    if (used >= 100)
        ha_health_add(
            readings, HA_HEALTH_DISK_LIFE, used, disk, g_strdup_printf("percentage_used %" G_GUINT64_FORMAT, used));
    return TRUE;
}

/* A failed self-test and sectors that cannot be read confirm each other. */
static gboolean has_pending(const GPtrArray *readings)
{
    for (guint i = 0; i < readings->len; i++)
        if (((const HaHealthReading *)readings->pdata[i])->kind == HA_HEALTH_DISK_PENDING)
            return TRUE;
    return FALSE;
}

/* Disks behind a controller have the controller's name, and their own one in brackets: "/dev/bus/0 [megaraid_disk_01]
 * [SAT]". Returns: (transfer full) "" without a name. */
static char *disk_of(JsonObject *device)
{
    const char *name = hr_json_text(device, "name"), *whole = hr_json_text(device, "info_name");
    g_autoptr(GRegex) slot = g_regex_new("\\[(\\w*disk[^\\]]*)\\]", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    g_autofree char *own = whole && g_regex_match(slot, whole, 0, &match) ? g_match_info_fetch(match, 1) : NULL;
    return g_strjoin(" ", name ? name : own, name ? own : NULL, NULL);
}

gboolean hr_smart(const char *text, const char *name, GPtrArray *readings)
{
    g_autoptr(JsonNode) node = hr_json_parse(text);
    JsonObject *root = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    JsonObject *program = hr_json_object(root, "smartctl"), *status = hr_json_object(root, "smart_status");
    g_autofree char *disk = disk_of(hr_json_object(root, "device"));
    guint exit_status = (guint)hr_json_count(program, "exit_status");
    (void)name;
    if (!program)
        return FALSE;
    gboolean ata = take_ata(root, disk, readings), scsi = take_scsi(root, disk, readings);
    gboolean nvme = take_nvme(root, disk, readings);
    if (!ata && !scsi && !nvme && !status) {
        ha_health_add(readings, HA_HEALTH_UNREADABLE, 0, disk,
            g_strdup_printf("exit_status %u%s, no health data", exit_status,
                exit_status & EXIT_NOT_READ ? " (the disk could not be read or is in standby)" : ""));
        return TRUE;
    }
    ha_health_add(readings, HA_HEALTH_FINE, 0, disk, g_strdup("smart_status"));
    /* NVMe disks say "failed" for every warning bit, also for harmless ones. */
    if (!nvme && hr_json_is(status, "passed", FALSE))
        ha_health_add(readings, HA_HEALTH_DISK_FAILING, 0, disk, g_strdup("smart_status.passed false"));
    if (exit_status & EXIT_SELF_TEST)
        ha_health_add(readings, has_pending(readings) ? HA_HEALTH_DISK_ERROR : HA_HEALTH_DISK_PAST, 0, disk,
            g_strdup("the self-test log has errors"));
    return TRUE;
}
