/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_pool.h"

#include "agent/core/storage/ha_pool_known.h"
#include "agent/core/util/ha_wording.h"
#include "agent/wire/wire_text.h"

static void put_device(const HaDevice *device, Hactl__ReportStorage *message)
{
    message->device_name = device->name;
    WIRE_SET(message, device_sectors, device->sectors);
    if (!ha_device_is_sure(device->name)) {                /* else there are none */
        message->device_marks = (uint32_t *)device->marks; /* only read */
        message->n_device_marks = HA_DEVICE_MARKS;
    }
    WIRE_SET(message, device_used, device->used);
    WIRE_SET(message, device_memory, device->memory);
}

static void put_pool(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaReportStorage *storage = object;
    Hactl__ReportStorage *message = out;
    if (storage->device) {
        put_device(storage->device, message);
        WIRE_SET(message, fault, storage->fault);
    }
}

static gboolean check_pool(gconstpointer in, GError **error)
{
    const Hactl__ReportStorage *message = in;
    if (!message->has_device_sectors)
        return TRUE;
    return (!message->device_name || wire_text_label("device_name", message->device_name, HA_DEVICE_NAME_MAX, error)) &&
           wire_text_below("device_memory", message->device_memory, HA_DEVICE_MEMORIES, error);
}

static void read_pool(gconstpointer in, gpointer object)
{
    const Hactl__ReportStorage *message = in;
    HaReportStorage *storage = object;
    storage->free_bytes = MIN(storage->free_bytes, storage->total_bytes);
    storage->full_in_s = MAX(storage->full_in_s, 0);
    storage->hangs |= !storage->ok && ha_wording_storage_hangs(storage->reason);
    if (!message->has_device_sectors)
        return;
    HaDevice *device = storage->device = g_new0(HaDevice, 1);
    device->name = g_strdup(message->device_name);
    device->sectors = message->device_sectors;
    for (gsize i = 0; i < MIN(message->n_device_marks, HA_DEVICE_MARKS); i++)
        device->marks[i] = message->device_marks[i];
    device->used = message->device_used;
    device->memory = (HaDeviceMemory)message->device_memory;
}

WireType wire_pool = {NULL, &ha_report_storage_record, &hactl__report_storage__descriptor, .put = put_pool,
    .check = check_pool, .read = read_pool};

static gsize packed_bytes(const HaReportStorage *storage)
{
    const gsize tag_and_length = 4;
    g_autoptr(WireArena) arena = wire_arena_new();
    return protobuf_c_message_get_packed_size(wire_record_put(arena, &wire_pool, storage)) + tag_and_length;
}

guint wire_pool_trim(GPtrArray *storage)
{
    guint before = storage->len;
    gsize bytes = 0;
    for (guint i = 0; i < storage->len; i++)
        bytes += packed_bytes(storage->pdata[i]);
    for (guint i = storage->len; bytes > WIRE_POOLS_BYTES_MAX && i-- > 0;) {
        const HaReportStorage *last = storage->pdata[i];
        if (!ha_pool_is_path(last->key))
            continue;
        bytes -= packed_bytes(last);
        g_ptr_array_remove_index(storage, i);
    }
    return before - storage->len;
}

void wire_pool_split(Hactl__Report *message)
{
    Hactl__ReportStorage **all = message->storage;
    if (message->n_storage <= WIRE_STORAGE_MAX)
        return;
    for (gsize i = WIRE_STORAGE_MAX, room = WIRE_STORAGE_MAX; i < message->n_storage; i++) {
        if (ha_pool_is_path(all[i]->key))
            continue;
        while (room > 0 && !ha_pool_is_path(all[room - 1]->key))
            room--;
        if (room == 0)
            break;
        Hactl__ReportStorage *path = all[--room];
        all[room] = all[i];
        all[i] = path;
    }
    message->more_storage = all + WIRE_STORAGE_MAX;
    message->n_more_storage = message->n_storage - WIRE_STORAGE_MAX;
    message->n_storage = WIRE_STORAGE_MAX;
}

gboolean wire_pool_join(WireArena *arena, Hactl__Report *message, GError **error)
{
    gsize first = message->n_storage, more = message->n_more_storage;
    if (!wire_text_count("storage", first, WIRE_STORAGE_MAX, error) ||
        !wire_text_count("more_storage", more, HA_REPORT_STORAGE_MAX - WIRE_STORAGE_MAX, error))
        return FALSE;
    Hactl__ReportStorage **all = wire_arena_pointers(arena, first + more);
    for (gsize i = 0; i < first + more; i++)
        all[i] = i < first ? message->storage[i] : message->more_storage[i - first];
    message->storage = all;
    message->n_storage = first + more;
    return TRUE;
}
