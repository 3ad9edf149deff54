/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_firmware.h"

#include <string.h>

HaFirmware *ha_firmware_new(const char *uuid, guint64 version, const char *node, const char *hash, GBytes *content)
{
    HaFirmware *firmware = g_new0(HaFirmware, 1);

    firmware->uuid = g_strdup(uuid);
    firmware->version = version;
    firmware->node = g_strdup(node);
    firmware->hash = g_strdup(hash);
    firmware->content = content ? g_bytes_ref(content) : NULL;
    return firmware;
}

void ha_firmware_free(HaFirmware *firmware)
{
    if (firmware == NULL)
        return;
    g_free(firmware->uuid);
    g_free(firmware->node);
    g_free(firmware->hash);
    g_clear_pointer(&firmware->content, g_bytes_unref);
    g_free(firmware);
}

gboolean ha_firmware_uuid_check(const char *text)
{
    if (text == NULL || !g_uuid_string_is_valid(text))
        return FALSE;
    for (const char *at = text; *at; at++) {
        if (g_ascii_isupper(*at))
            return FALSE;
    }
    return TRUE;
}

gboolean ha_firmware_is_newer(const HaFirmware *firmware, const HaFirmware *known)
{
    if (known == NULL || firmware->version != known->version)
        return firmware->version > (known ? known->version : 0);
    return g_strcmp0(firmware->node, known->node) > 0;
}

static gboolean is_ours(const HaFirmware *known, const HaFirmwareLook *look)
{
    return known && g_strcmp0(known->node, look->self) == 0;
}

gboolean ha_firmware_speaks(const HaFirmware *known, const HaFirmwareLook *look)
{
    return known == NULL || look->runs_here || (look->ran_here && is_ours(known, look));
}

guint64 ha_firmware_next(const HaFirmware *known, const HaFirmwareLook *look)
{
    guint64 now_ms = (guint64)MAX(look->now_ms, 1);

    if (look->hash == NULL || !ha_firmware_speaks(known, look))
        return 0;
    if (known == NULL && !look->runs_here)
        return CLAMP((guint64)MAX(look->changed_ms, 1), 1, now_ms);
    if (is_ours(known, look) && g_strcmp0(known->hash, look->hash) == 0)
        return 0;
    return MAX(now_ms, known ? known->version + 1 : 1);
}

gboolean ha_firmware_restores(const HaFirmware *known, const char *self, const char *hash)
{
    if (known == NULL || g_strcmp0(known->hash, hash) == 0)
        return FALSE;
    return hash == NULL || g_strcmp0(known->node, self) != 0;
}
