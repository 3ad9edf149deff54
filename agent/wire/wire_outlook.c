/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_outlook.h"

Hactl__Outlook *wire_outlook_put(WireArena *arena, const HaOutlook *outlook)
{
    if (!outlook->high_ms)
        return NULL;
    Hactl__Outlook *message = wire_arena_array(arena, 1, sizeof *message);
    hactl__outlook__init(message);
    WIRE_SET(message, low_ms, outlook->low_ms);
    WIRE_SET(message, likely_ms, outlook->likely_ms);
    WIRE_SET(message, high_ms, outlook->high_ms);
    WIRE_SET(message, pause_ms, outlook->pause_ms);
    WIRE_SET(message, may_not_end, outlook->may_not_end);
    if (outlook->disk_bytes)
        WIRE_SET(message, disk_bytes, outlook->disk_bytes);
    return message;
}
