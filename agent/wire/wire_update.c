/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_update.h"

#include <string.h>

#include "agent/core/plan/ha_update_plan.h"
#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_item.h"
#include "agent/wire/wire_result.h"
#include "agent/wire/wire_text.h"

void wire_update_order_free(WireUpdateOrder *order)
{
    g_free(order->node);
    g_free(order->order.command);
    g_free(order);
}

GBytes *wire_cast_update(const char *node, const HaUpdateOrder *order)
{
    g_autofree char *command = wire_text_repair_prose(order->command);
    Hactl__UpdateOrder message = HACTL__UPDATE_ORDER__INIT;
    Hactl__Cast cast = HACTL__CAST__INIT;
    message.node = (char *)node;
    message.id = order->id;
    WIRE_SET(&message, reboot, order->reboot);
    WIRE_SET(&message, booted_s, order->booted_s);
    message.command = command;
    cast.body_case = HACTL__CAST__BODY_UPDATE_ORDER;
    cast.update_order = &message;
    GBytes *frame = wire_pack(&cast.base, WIRE_FRAME_MAX, NULL);
    g_assert(frame != NULL);
    return frame;
}

WireUpdateOrder *wire_update_order_take(const Hactl__UpdateOrder *message, GError **error)
{
    if (!wire_text_node("update_order.node", message->node, error) ||
        !wire_text_positive("update_order.id", (guint64)MAX(message->id, 0), error) ||
        !wire_text_prose("update_order.command", message->command, error))
        return NULL;
    WireUpdateOrder *order = g_new0(WireUpdateOrder, 1);
    order->node = g_strdup(message->node);
    order->order = (HaUpdateOrder){.id = message->id,
        .reboot = message->reboot,
        .booted_s = message->booted_s,
        .command = g_strdup(message->command)};
    return order;
}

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

GBytes *wire_update_build(const GPtrArray *turns)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__UpdatePlan message = HACTL__UPDATE_PLAN__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    Hactl__UpdateTurn *structs = wire_arena_array(arena, turns->len, sizeof *structs);
    message.turns = wire_arena_pointers(arena, turns->len);
    message.n_turns = turns->len;
    for (guint i = 0; i < turns->len; i++) {
        const HaUpdateTurn *turn = turns->pdata[i];
        hactl__update_turn__init(&structs[i]);
        structs[i].node = turn->node;
        structs[i].why = wire_item_prose(arena, turn->why);
        structs[i].costs = wire_item_prose(arena, turn->costs);
        WIRE_SET(&structs[i], leads, turn->leads);
        WIRE_SET(&structs[i], n_vms, turn->n_vms);
        WIRE_SET(&structs[i], mem_mib, turn->mem_mib);
        WIRE_SET(&structs[i], took_s, turn->took_s);
        message.turns[i] = &structs[i];
    }
    result.update = &message;
    return wire_result_pack(&result, TRUE);
}
