/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_transfer.h"

#include "agent/core/model/ha_sorted.h"
#include "agent/wire/wire_item.h"
#include "agent/wire/wire_text.h"

static void put_number(protobuf_c_boolean *has, guint32 *to, guint32 number)
{
    *has = number != 0;
    *to = number;
}

static void put_bytes(protobuf_c_boolean *has, guint64 *to, guint64 bytes)
{
    *has = bytes != 0;
    *to = MIN(bytes, WIRE_BYTES_MAX);
}

static void put(WireArena *arena, const HaTransfer *transfer, Hactl__Transfer *message)
{
    hactl__transfer__init(message);
    message->vm = wire_arena_keep(arena, wire_text_repair_label(transfer->vm, WIRE_LABEL_MAX));
    message->to = transfer->to;
    put_number(&message->has_pause_ms, &message->pause_ms, transfer->pause_ms);
    put_number(&message->has_took_ms, &message->took_ms, transfer->took_ms);
    put_number(&message->has_setup_ms, &message->setup_ms, transfer->setup_ms);
    put_number(&message->has_passes, &message->passes, transfer->passes);
    put_number(&message->has_forecast_ms, &message->forecast_ms, transfer->forecast_ms);
    put_number(&message->has_forecast_low_ms, &message->forecast_low_ms, transfer->forecast_low_ms);
    put_number(&message->has_forecast_high_ms, &message->forecast_high_ms, transfer->forecast_high_ms);
    put_bytes(&message->has_sent_bytes, &message->sent_bytes, transfer->sent_bytes);
    put_bytes(&message->has_memory_bytes, &message->memory_bytes, transfer->memory_bytes);
    put_bytes(&message->has_used_bytes, &message->used_bytes, transfer->used_bytes);
    put_bytes(&message->has_bandwidth_bytes_per_s, &message->bandwidth_bytes_per_s, transfer->bandwidth_bytes_per_s);
    message->path = wire_item_prose(arena, transfer->path);
    message->transport = wire_item_prose(arena, transfer->transport);
    message->amiss = wire_item_prose(arena, transfer->amiss);
    message->old_images = wire_item_prose(arena, transfer->old_images);
    if (transfer->seen)
        WIRE_SET(message, seen, TRUE);
}

Hactl__Transfer *wire_transfer_put(WireArena *arena, const HaTransfer *transfer)
{
    if (!transfer)
        return NULL;
    Hactl__Transfer *message = wire_arena_array(arena, 1, sizeof *message);
    put(arena, transfer, message);
    return message;
}

Hactl__Transfer **wire_transfers_put(WireArena *arena, const GPtrArray *transfers, gsize *ret_n)
{
    gsize n = MIN(transfers->len, WIRE_TRANSFERS_MAX);
    Hactl__Transfer *structs = wire_arena_array(arena, n, sizeof *structs);
    Hactl__Transfer **pointers = wire_arena_pointers(arena, n);
    for (gsize i = 0; i < n; i++) {
        put(arena, transfers->pdata[i], &structs[i]);
        pointers[i] = &structs[i];
    }
    *ret_n = n;
    return pointers;
}

static gboolean check(const Hactl__Transfer *message, GError **error)
{
    return (!message->vm || wire_text_label("vm", message->vm, WIRE_LABEL_MAX, error)) &&
           (!message->to || wire_text_node("to", message->to, error)) &&
           wire_text_at_most("sent_bytes", message->sent_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("memory_bytes", message->memory_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("used_bytes", message->used_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("bandwidth_bytes_per_s", message->bandwidth_bytes_per_s, WIRE_BYTES_MAX, error) &&
           wire_text_prose("path", message->path, error) && wire_text_prose("transport", message->transport, error) &&
           wire_text_prose("amiss", message->amiss, error) && wire_text_prose("old_images", message->old_images, error);
}

gboolean wire_transfer_take(const Hactl__Transfer *message, HaTransfer **ret_transfer, GError **error)
{
    if (message && !check(message, error)) {
        g_prefix_error(error, "transfer.");
        return FALSE;
    }
    HaTransfer *transfer = message ? ha_transfer_new(message->vm, message->to) : NULL;
    if (transfer) {
        transfer->pause_ms = message->pause_ms;
        transfer->took_ms = message->took_ms;
        transfer->setup_ms = message->setup_ms;
        transfer->passes = message->passes;
        transfer->forecast_ms = message->forecast_ms;
        transfer->forecast_low_ms = message->forecast_low_ms;
        transfer->forecast_high_ms = message->forecast_high_ms;
        transfer->sent_bytes = message->sent_bytes;
        transfer->memory_bytes = message->memory_bytes;
        transfer->used_bytes = message->used_bytes;
        transfer->bandwidth_bytes_per_s = message->bandwidth_bytes_per_s;
        transfer->path = g_strdup(message->path);
        transfer->transport = g_strdup(message->transport);
        transfer->amiss = g_strdup(message->amiss);
        transfer->old_images = g_strdup(message->old_images);
        transfer->seen = message->seen;
    }
    *ret_transfer = transfer;
    return TRUE;
}

gboolean wire_transfers_take(Hactl__Transfer *const *transfers, gsize n, GPtrArray *to, GError **error)
{
    if (!wire_text_count("transfers", n, WIRE_TRANSFERS_MAX, error))
        return FALSE;
    for (gsize i = 0; i < n; i++) {
        HaTransfer *transfer = NULL;
        if (!transfers[i]->vm) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_TEXT, "transfers[%" G_GSIZE_FORMAT "] names no VM", i);
            return FALSE;
        }
        if (!wire_transfer_take(transfers[i], &transfer, error))
            return FALSE;
        ha_sorted_put(to, transfer);
    }
    return TRUE;
}
