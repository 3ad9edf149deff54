/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_firmware.h"

#include "agent/wire/wire_text.h"

Hactl__Firmware **wire_firmwares_put(WireArena *arena, const GPtrArray *firmwares)
{
    Hactl__Firmware *messages = wire_arena_array(arena, firmwares->len, sizeof *messages);
    Hactl__Firmware **pointers = wire_arena_pointers(arena, firmwares->len);

    for (guint i = 0; i < firmwares->len; i++) {
        const HaFirmware *firmware = firmwares->pdata[i];

        hactl__firmware__init(&messages[i]);
        messages[i].uuid = firmware->uuid;
        messages[i].version = firmware->version;
        messages[i].node = firmware->node;
        messages[i].hash = firmware->hash;
        messages[i].has_content = firmware->content != NULL;
        if (firmware->content)
            messages[i].content.data = (guint8 *)g_bytes_get_data(firmware->content, &messages[i].content.len);
        pointers[i] = &messages[i];
    }
    return pointers;
}

static gboolean refuse(const char *what, GError **error)
{
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "%s", what);
    return FALSE;
}

static gboolean check(const Hactl__Firmware *message, GError **error)
{
    if (!ha_firmware_uuid_check(message->uuid))
        return refuse("firmware.uuid is not a valid UUID", error);
    if (!wire_text_at_most("firmware.version", message->version, WIRE_UNIX_MS_MAX, error))
        return FALSE;
    if (message->version && (!wire_text_node("firmware.node", message->node, error) ||
                                !wire_text_hash("firmware.hash", message->hash, error)))
        return FALSE;
    if (!message->has_content)
        return TRUE;
    if (message->version == 0 || message->content.len == 0)
        return refuse("firmware.content has no version, or is empty", error);
    return wire_text_at_most("firmware.content", message->content.len, HA_FIRMWARE_BYTES_MAX, error);
}

GPtrArray *wire_firmwares_take(Hactl__Firmware *const *messages, gsize n, GError **error)
{
    g_autoptr(GPtrArray) firmwares = g_ptr_array_new_with_free_func((GDestroyNotify)ha_firmware_free);

    if (n == 0) {
        refuse("the list of firmware states is empty", error);
        return NULL;
    }
    if (!wire_text_count("firmwares", n, WIRE_FIRMWARES_MAX, error))
        return NULL;
    for (gsize i = 0; i < n; i++) {
        const Hactl__Firmware *message = messages[i];

        if (!check(message, error))
            return NULL;
        g_autoptr(GBytes) content =
            message->has_content ? g_bytes_new(message->content.data, message->content.len) : NULL;
        gboolean known = message->version > 0;
        g_ptr_array_add(firmwares, ha_firmware_new(message->uuid, message->version, known ? message->node : NULL,
                                       known ? message->hash : NULL, content));
    }
    return g_steal_pointer(&firmwares);
}
