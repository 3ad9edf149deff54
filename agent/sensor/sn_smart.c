/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks, by smartctl: one after the other, and none that sleeps is woken. */
#include <string.h>

#include "agent/health/hr_json.h"
#include "agent/base/io_transient.h"
#include "agent/health/hr_read.h"
#include "agent/sensor/sn_sensor.h"

#define SCAN_MS 20000
#define DISK_MS 30000
#define DISKS_MAX 128u

typedef struct {
    char *name, *type; /* behind a controller many have the same name; type: nullable, smartctl finds it out */
} Disk;

typedef struct {
    GPtrArray *disks; /* Disk */
    guint next;
    GPtrArray *readings; /* of this look */
    GHashTable *last;    /* "NAME TYPE" -> GPtrArray of HaHealthReading: what it said when it was last awake */
} Own;

static void disk_free(gpointer data)
{
    Disk *disk = data;
    g_free(disk->name);
    g_free(disk->type);
    g_free(disk);
}

static void ask_next(SnSensor *sensor);

static void on_disk(SnSensor *sensor, const IoToolResult *result)
{
    Own *own = sensor->own;
    const Disk *disk = own->disks->pdata[own->next++];
    g_autofree char *key = g_strjoin(" ", disk->name, disk->type, NULL);
    /* Its exit status is a mask of findings: what it printed counts. */
    GPtrArray *readings = result->outcome == IO_TOOL_EXITED && result->exit_code != 2
                              ? hr_read_text("smartctl", result->out, disk->name, NULL)
                              : NULL;
    if (readings)
        g_hash_table_replace(own->last, g_strdup(key), readings);
    ha_health_add_all(own->readings, g_hash_table_lookup(own->last, key));
    ask_next(sensor);
}

/* A controller that hides its disks, and a virtual disk, say nothing of health. */
static gboolean any_says(const GPtrArray *readings)
{
    for (guint i = 0; i < readings->len; i++)
        if (((const HaHealthReading *)readings->pdata[i])->kind != HA_HEALTH_UNREADABLE)
            return TRUE;
    return FALSE;
}

static void ask_next(SnSensor *sensor)
{
    Own *own = sensor->own;
    if (own->next >= own->disks->len) {
        if (any_says(own->readings))
            sn_sensor_done(sensor, own->readings);
        else
            sn_sensor_none(sensor);
        return;
    }
    const Disk *disk = own->disks->pdata[own->next];
    /* Only a raw command reaches a disk's own account. hactld has no right to any: systemd runs it beside its sandbox.
     */
    const IoTransient unit = {.wait = TRUE, .options = {"--property=RuntimeMaxSec=30"}, .fallback = IO_TRANSIENT_CHILD};
    const char *words[] = {
        "smartctl", "--json", "-x", "-n", "standby", disk->type ? "-d" : disk->name, disk->type, disk->name, NULL};
    g_auto(GStrv) argv = io_transient_command(&unit, words);
    sn_sensor_run(sensor, (const char *const *)argv, NULL, DISK_MS, on_disk);
}

/* A scan opens no disk and calls each /dev/sda "scsi". Told so, smartctl would not look for the SATA disk behind it. */
static void read_disks(Own *own, const char *text)
{
    g_autoptr(JsonNode) node = hr_json_parse(text);
    JsonObject *root = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    JsonArray *devices =
        root && json_object_has_member(root, "devices") ? json_object_get_array_member(root, "devices") : NULL;
    g_ptr_array_set_size(own->disks, 0);
    for (guint i = 0; devices && i < json_array_get_length(devices) && i < DISKS_MAX; i++) {
        JsonNode *element = json_array_get_element(devices, i);
        JsonObject *device = JSON_NODE_HOLDS_OBJECT(element) ? json_node_get_object(element) : NULL;
        const char *name = hr_json_text(device, "name"), *type = hr_json_text(device, "type");
        if (!name || !type)
            continue;
        Disk *disk = g_new0(Disk, 1);
        disk->name = g_strdup(name);
        disk->type = strcmp(type, "scsi") == 0 ? NULL : g_strdup(type);
        g_ptr_array_add(own->disks, disk);
    }
}

static void on_scan(SnSensor *sensor, const IoToolResult *result)
{
    Own *own = sensor->own;
    if (result->outcome != IO_TOOL_EXITED) {
        sn_sensor_broken(sensor, result->error);
        return;
    }
    read_disks(own, result->out);
    g_ptr_array_set_size(own->readings, 0);
    own->next = 0;
    if (own->disks->len)
        ask_next(sensor);
    else
        sn_sensor_none(sensor);
}

static void look(SnSensor *sensor)
{
    static const char *const argv[] = {"smartctl", "--scan", "--json", NULL};
    g_autofree char *program = g_find_program_in_path("smartctl");
    if (!program) {
        sn_sensor_none(sensor);
        return;
    }
    if (!sensor->own) {
        Own *own = sensor->own = g_new0(Own, 1);
        own->disks = g_ptr_array_new_with_free_func(disk_free);
        own->readings = ha_health_readings_new();
        own->last = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    }
    sn_sensor_run(sensor, argv, NULL, SCAN_MS, on_scan);
}

static void own_free(SnSensor *sensor)
{
    Own *own = sensor->own;
    if (!own)
        return;
    g_ptr_array_unref(own->disks);
    g_ptr_array_unref(own->readings);
    g_hash_table_unref(own->last);
    g_free(own);
}

/* A disk that is looked at more often never sleeps. */
const SnClass sn_smart = {
    .name = "smartctl", .period_ms = 1800000, .first_ms = 20000, .looks = 1, .look = look, .free = own_free};
