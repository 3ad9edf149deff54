/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_update.h"

#include <string.h>

#include "agent/core/plan/ha_update_plan.h"
#include "agent/wire/wire_result.h"
#include "agent/wire/wire_text.h"

static gboolean check(const HaUpdate *update, GError **error)
{
    gsize bytes = update->command ? strlen(update->command) : 0;
    for (guint i = 0; i < update->left->len; i++)
        if (!wire_text_node("request.update.left", update->left->pdata[i], error))
            return FALSE;
    return wire_text_count("request.update.left", update->left->len, HA_NODES_MAX, error) &&
           wire_text_at_most("request.update.command, in bytes,", bytes, HA_UPDATE_COMMAND_BYTES_MAX, error) &&
           wire_text_prose("request.update.command", update->command, error);
}

gboolean wire_update_wanted(const char *text, HaUpdate **ret_update, GError **error)
{
    g_autoptr(HaUpdate) update = ha_update_parse(text);
    if (text && !update) {
        g_set_error_literal(error, WIRE_ERROR, WIRE_ERROR_SYNTAX, "request.update cannot be parsed");
        return FALSE;
    }
    if (update && !check(update, error))
        return FALSE;
    *ret_update = g_steal_pointer(&update);
    return TRUE;
}

static const HaField turn_fields[] = {
    {HA_AT(HaUpdateTurn, node), HA_FIELD_NODE},
    {HA_AT(HaUpdateTurn, why), HA_FIELD_TEXT},
    {HA_AT(HaUpdateTurn, costs), HA_FIELD_TEXT},
    {HA_AT(HaUpdateTurn, leads), HA_FIELD_YES_NO},
    {HA_AT(HaUpdateTurn, waits), HA_FIELD_YES_NO},
    {HA_AT(HaUpdateTurn, n_vms), HA_FIELD_NUMBER},
    {HA_AT(HaUpdateTurn, mem_mib), HA_FIELD_NUMBER},
    {HA_AT(HaUpdateTurn, took_s), HA_FIELD_NUMBER},
    {NULL},
};
static const HaRecord turn_record = {turn_fields, sizeof(HaUpdateTurn)};

WireType wire_update_turn = {NULL, &turn_record, &hactl__update_turn__descriptor};

GBytes *wire_update_build(const GPtrArray *turns)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__UpdatePlan message = HACTL__UPDATE_PLAN__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    message.turns = wire_record_put_all(arena, &wire_update_turn, turns->pdata, turns->len);
    message.n_turns = turns->len;
    result.update = &message;
    return wire_result_pack(&result, TRUE);
}
