/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_pool.h"

#include "agent/core/model/ha_pool_known.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_pack.h"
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

/* Returns: FALSE with WIRE_ERROR. */
static gboolean take_device(const Hactl__ReportStorage *message, HaDevice **ret_device, GError **error)
{
    if (!message->has_device_sectors)
        return TRUE;
    if ((message->device_name && !wire_text_label("device_name", message->device_name, HA_DEVICE_NAME_MAX, error)) ||
        !wire_text_below("device_memory", message->device_memory, HA_DEVICE_MEMORIES, error))
        return FALSE;
    HaDevice *device = g_new0(HaDevice, 1);
    device->name = g_strdup(message->device_name);
    device->sectors = message->device_sectors;
    for (gsize i = 0; i < MIN(message->n_device_marks, HA_DEVICE_MARKS); i++)
        device->marks[i] = message->device_marks[i];
    device->used = message->device_used;
    device->memory = (HaDeviceMemory)message->device_memory;
    *ret_device = device;
    return TRUE;
}

void wire_pool_put(const HaReportStorage *storage, Hactl__ReportStorage *message)
{
    if (storage->latency_us) {
        WIRE_SET(message, latency_us, storage->latency_us);
        WIRE_SET(message, latency_high_us, storage->latency_high_us);
    }
    if (storage->good_age_ms)
        WIRE_SET(message, good_age_ms, storage->good_age_ms);
    if (storage->slow)
        WIRE_SET(message, slow, TRUE);
    if (storage->device) {
        put_device(storage->device, message);
        WIRE_SET(message, fault, storage->fault);
    }
    if (!storage->total_bytes)
        return;
    WIRE_SET(message, shared, storage->shared);
    WIRE_SET(message, read_only, storage->read_only);
    WIRE_SET(message, inode, storage->inode);
    WIRE_SET(message, born_s, storage->born_s);
    WIRE_SET(message, total_bytes, storage->total_bytes);
    WIRE_SET(message, free_bytes, storage->free_bytes);
    WIRE_SET(message, full_in_s, storage->full_in_s);
    WIRE_SET(message, filling, storage->filling);
    WIRE_SET(message, fault, storage->fault);
}

gboolean wire_pool_take(const Hactl__ReportStorage *message, HaReportStorage *storage, GError **error)
{
    if (!wire_text_below("fault", message->fault, HA_POOL_FAULTS, error) ||
        !take_device(message, &storage->device, error))
        return FALSE;
    storage->latency_us = message->latency_us;
    storage->latency_high_us = message->latency_high_us;
    storage->good_age_ms = message->good_age_ms;
    storage->slow = message->slow;
    storage->shared = message->shared;
    storage->read_only = message->read_only;
    storage->inode = message->inode;
    storage->born_s = message->born_s;
    storage->total_bytes = message->total_bytes;
    storage->free_bytes = MIN(message->free_bytes, message->total_bytes);
    storage->full_in_s = MAX(message->full_in_s, 0);
    storage->filling = message->filling;
    storage->fault = (HaPoolFault)message->fault;
    return TRUE;
}

static gsize packed_bytes(const HaReportStorage *storage)
{
    const gsize tag_and_length = 4;
    Hactl__ReportStorage message = HACTL__REPORT_STORAGE__INIT;
    message.key = storage->key;
    message.reason = storage->reason;
    wire_pool_put(storage, &message);
    return protobuf_c_message_get_packed_size(&message.base) + tag_and_length;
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
