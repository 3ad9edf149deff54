/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_record_json.h"

static void add_pointer(JsonBuilder *json, const HaField *field, gconstpointer value, gboolean whole)
{
    if (field->record)
        io_record_json(json, field->record, value, whole);
    else
        json_builder_add_string_value(json, value);
}

/* @object: NULL if the member is unknown. A list is then empty, and a boolean false. */
static void add_value(JsonBuilder *json, const HaField *field, gconstpointer object, gboolean whole)
{
    guint64 number = object && ha_field_is_number(field) ? ha_field_number(field, object) : 0;
    if (field->list) {
        const GPtrArray *list = object ? *HA_FIELD_AT(GPtrArray *, object, field) : NULL;
        json_builder_begin_array(json);
        for (guint i = 0; list && i < list->len; i++)
            add_pointer(json, field, list->pdata[i], whole);
        json_builder_end_array(json);
    } else if (field->type == HA_FIELD_YES_NO)
        json_builder_add_boolean_value(json, number != 0);
    else if (!object || (field->word && number >= field->end))
        json_builder_add_null_value(json);
    else if (field->word)
        json_builder_add_string_value(json, field->word((guint)number));
    else if (ha_field_is_number(field))
        json_builder_add_int_value(json, (gint64)number);
    else
        add_pointer(json, field, *HA_FIELD_AT(gpointer, object, field), whole);
}

static gboolean is_left_out(const HaField *field, gconstpointer object, gboolean whole)
{
    if (!field->doc)
        return TRUE;
    if (whole || field->type == HA_FIELD_YES_NO)
        return !object && field->flags & HA_FIELD_RARE;
    return !object || (ha_field_is_number(field) && !field->word && ha_field_number(field, object) == 0);
}

void io_record_json_members(JsonBuilder *json, const HaRecord *record, gconstpointer object, gboolean whole)
{
    for (const HaField *field = record->fields; field->key; field++) {
        gconstpointer known = object && ha_field_known(field, object) ? object : NULL;
        if (is_left_out(field, known, whole))
            continue;
        json_builder_set_member_name(json, field->key);
        add_value(json, field, known, whole);
    }
}

void io_record_json(JsonBuilder *json, const HaRecord *record, gconstpointer object, gboolean whole)
{
    json_builder_begin_object(json);
    io_record_json_members(json, record, object, whole);
    json_builder_end_object(json);
}

/* ---- reading ---- */

static gboolean holds(JsonNode *node, GType type)
{
    return json_node_get_value_type(node) == type;
}

static gpointer read_pointer(const HaField *field, JsonNode *node)
{
    if (field->record)
        return JSON_NODE_HOLDS_OBJECT(node) ? io_record_json_read(field->record, json_node_get_object(node)) : NULL;
    return holds(node, G_TYPE_STRING) ? json_node_dup_string(node) : NULL;
}

static guint64 read_number(const HaField *field, JsonNode *node)
{
    if (field->type == HA_FIELD_YES_NO)
        return holds(node, G_TYPE_BOOLEAN) && json_node_get_boolean(node);
    gint64 number = holds(node, G_TYPE_INT64) ? json_node_get_int(node) : 0;
    if (field->size == sizeof(guint32))
        return (guint64)CLAMP(number, 0, G_MAXUINT32);
    return (guint64)(field->type == HA_FIELD_NUMBER ? number : MAX(number, 0));
}

static void read_value(const HaField *field, JsonNode *node, gpointer object)
{
    if (field->list) {
        JsonArray *array = JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;
        for (guint i = 0; array && i < json_array_get_length(array); i++) {
            gpointer element = read_pointer(field, json_array_get_element(array, i));
            if (element)
                ha_field_add(field, object, element);
        }
    } else if (field->word)
        ha_field_set_word(field, object, holds(node, G_TYPE_STRING) ? json_node_get_string(node) : NULL);
    else if (ha_field_is_number(field))
        ha_field_set_number(field, object, read_number(field, node));
    else
        *HA_FIELD_AT(gpointer, object, field) = read_pointer(field, node);
}

gpointer io_record_json_read(const HaRecord *record, JsonObject *members)
{
    gpointer object = ha_record_new(record);
    for (const HaField *field = record->fields; field->key; field++)
        if (field->doc && json_object_has_member(members, field->key))
            read_value(field, json_object_get_member(members, field->key), object);
    return object;
}
