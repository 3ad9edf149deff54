/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_transfer_json.h"

typedef enum { NARROW, WIDE, TEXT } Kind;

static const struct {
    const char *key;
    Kind kind;
    gsize offset;
} members[] = {
    {"pause_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, pause_ms)},
    {"took_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, took_ms)},
    {"setup_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, setup_ms)},
    {"passes", NARROW, G_STRUCT_OFFSET(HaTransfer, passes)},
    {"sent_bytes", WIDE, G_STRUCT_OFFSET(HaTransfer, sent_bytes)},
    {"memory_bytes", WIDE, G_STRUCT_OFFSET(HaTransfer, memory_bytes)},
    {"used_bytes", WIDE, G_STRUCT_OFFSET(HaTransfer, used_bytes)},
    {"bandwidth_bytes_per_s", WIDE, G_STRUCT_OFFSET(HaTransfer, bandwidth_bytes_per_s)},
    {"forecast_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, forecast_ms)},
    {"forecast_low_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, forecast_low_ms)},
    {"forecast_high_ms", NARROW, G_STRUCT_OFFSET(HaTransfer, forecast_high_ms)},
    {"path", TEXT, G_STRUCT_OFFSET(HaTransfer, path)},
    {"transport", TEXT, G_STRUCT_OFFSET(HaTransfer, transport)},
    {"amiss", TEXT, G_STRUCT_OFFSET(HaTransfer, amiss)},
    {"old_images", TEXT, G_STRUCT_OFFSET(HaTransfer, old_images)},
};

static gint64 number_of(const HaTransfer *transfer, guint i)
{
    const void *member = G_STRUCT_MEMBER_P(transfer, members[i].offset);
    return members[i].kind == NARROW ? (gint64) * (const guint32 *)member : (gint64) * (const guint64 *)member;
}

static void add(JsonBuilder *json, const HaTransfer *transfer, guint i, gboolean whole)
{
    gboolean text = members[i].kind == TEXT;
    const char *words = text ? G_STRUCT_MEMBER(char *, transfer, members[i].offset) : NULL;
    gint64 number = text ? 0 : number_of(transfer, i);
    if (!whole && !words && !number)
        return;
    json_builder_set_member_name(json, members[i].key);
    if (words)
        json_builder_add_string_value(json, words);
    else if (number)
        json_builder_add_int_value(json, number);
    else
        json_builder_add_null_value(json);
}

void io_transfer_json(JsonBuilder *json, const HaTransfer *transfer, gboolean whole)
{
    static const HaTransfer nothing = {0};
    json_builder_begin_object(json);
    for (guint i = 0; i < G_N_ELEMENTS(members); i++)
        add(json, transfer ? transfer : &nothing, i, whole);
    json_builder_set_member_name(json, "seen");
    json_builder_add_boolean_value(json, transfer && transfer->seen);
    json_builder_end_object(json);
}

static void take(HaTransfer *transfer, guint i, JsonNode *node)
{
    void *member = G_STRUCT_MEMBER_P(transfer, members[i].offset);
    if (!node || !JSON_NODE_HOLDS_VALUE(node))
        return;
    GType type = json_node_get_value_type(node);
    gint64 number = type == G_TYPE_INT64 ? MAX(json_node_get_int(node), 0) : 0;
    if (members[i].kind == TEXT && type == G_TYPE_STRING)
        *(char **)member = g_strdup(json_node_get_string(node));
    else if (members[i].kind == WIDE)
        *(guint64 *)member = (guint64)number;
    else if (members[i].kind == NARROW)
        *(guint32 *)member = (guint32)MIN(number, G_MAXUINT32);
}

HaTransfer *io_transfer_json_read(JsonObject *object)
{
    HaTransfer *transfer = ha_transfer_new(NULL, NULL);
    for (guint i = 0; i < G_N_ELEMENTS(members); i++)
        take(transfer, i, json_object_get_member(object, members[i].key));
    JsonNode *seen = json_object_get_member(object, "seen");
    transfer->seen = seen && JSON_NODE_HOLDS_VALUE(seen) && json_node_get_value_type(seen) == G_TYPE_BOOLEAN &&
                     json_node_get_boolean(seen);
    return transfer;
}
