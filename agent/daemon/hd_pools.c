/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this host and its resource agent know of the cluster's storage (ha_pool_known.h, ha_device.h). */
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/storage/ha_pool_known.h"
#include "agent/core/storage/ha_pools.h"
#include "agent/daemon/hd_pools.h"
#include "agent/wire/wire_pool.h"

struct HdPools {
    char *text;       /* of st_file_update() */
    GPtrArray *named; /* char*: keys of block devices that definitions typed here named */
};

/* ---- this host's devices, for its report ---- */

static gboolean find_named(const HdDaemon *daemon, const char *key, guint *ret_index)
{
    return g_ptr_array_find_with_equal_func(daemon->own.pools->named, key, g_str_equal, ret_index);
}

void hd_pools_name(HdDaemon *daemon, const HaNeeds *needs)
{
    for (guint i = 0; needs && i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        if (g_str_has_prefix(key, "block:") && !find_named(daemon, key, NULL))
            g_ptr_array_add(daemon->own.pools->named, g_strdup(key));
    }
}

static HaDeviceMemory recall(HdDaemon *daemon, GHashTable *known, const char *key, const HaDevice *device)
{
    g_autoptr(HaDevice) right = NULL;
    HaDeviceMemory memory = ha_device_recall(ha_pool_known_lines(known, key), key, device, &right);
    guint index;
    gboolean named = find_named(daemon, key, &index);
    if (named && memory != HA_DEVICE_NEW) /* from now on it is what hosts remember that counts */
        g_ptr_array_remove_index(daemon->own.pools->named, index);
    return named && memory == HA_DEVICE_NEW ? HA_DEVICE_RIGHT : memory;
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    g_autoptr(GHashTable) known = ha_pool_known_index(st_file_text(ST_POOLS, &daemon->own.pools->text));
    g_autoptr(GHashTable) used = ha_pools_used(ha_core_view(daemon->core), report);
    for (guint i = report->storage->len; i-- > 0;) {
        HaReportStorage *storage = report->storage->pdata[i];
        HaDevice *device = storage->device;
        if (!device)
            continue;
        device->used = g_hash_table_contains(used, storage->key);
        device->memory = recall(daemon, known, storage->key, device);
        storage->fault = device->memory == HA_DEVICE_FOREIGN && !device->used ? HA_POOL_FOREIGN : HA_POOL_SOUND;
        if (!device->settled && !device->used && device->memory == HA_DEVICE_NEW)
            g_ptr_array_remove_index(report->storage, i); /* not known yet which one it is */
    }
    guint left_out = io_storage_left_out(daemon->storage) + wire_pool_trim(report->storage);
    if (left_out)
        g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_POOLS, "", NULL, left_out));
}

/* ---- the file ---- */

static const HaDevice *own_device(const char *key, gpointer daemon)
{
    return io_storage_device(((const HdDaemon *)daemon)->storage, key);
}

static void tick(HdDaemon *daemon)
{
    g_autoptr(GPtrArray) keys = io_storage_keys(daemon->storage);
    g_autofree char *text = ha_pools_text(
        ha_core_view(daemon->core), keys, st_file_text(ST_POOLS, &daemon->own.pools->text), own_device, daemon);
    g_autoptr(GError) error = NULL;
    if (text && !st_file_update(ST_POOLS, &daemon->own.pools->text, text, &error))
        g_warning("cannot tell the resource agent how to identify the pools: %s", error->message);
}

static void start(HdDaemon *daemon)
{
    daemon->own.pools->named = g_ptr_array_new_with_free_func(g_free);
}

static void stop(HdDaemon *daemon)
{
    g_free(daemon->own.pools->text);
    g_ptr_array_unref(daemon->own.pools->named);
}

const HdPart hd_part_pools = {
    .size = sizeof(struct HdPools), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
