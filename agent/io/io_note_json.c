/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_note_json.h"

#include "agent/io/io_record_json.h"

static gboolean is_about_a_move(const HaNote *note)
{
    return note->kind >= HA_NOTE_MOVE_BEGUN && note->kind <= HA_NOTE_MOVE_CANCELLED;
}

void io_note_json_add(JsonBuilder *json, const HaNote *note, gboolean with_reason, const char *sentence)
{
    json_builder_begin_object(json);
    io_record_json_members(json, &ha_note_record, note, TRUE);
    if (!with_reason)
        json_builder_add_null_value(json_builder_set_member_name(json, "reason"));
    json_builder_add_string_value(json_builder_set_member_name(json, "sentence"), sentence);
    json_builder_end_object(json);
}

char *io_note_json(const HaNote *note)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    g_autofree char *sentence = ha_note_sentence(note);
    io_note_json_add(json, note, is_about_a_move(note), sentence);
    g_autoptr(JsonNode) root = json_builder_get_root(json);
    return json_to_string(root, FALSE);
}

char *io_note_json_short(const HaNote *note)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    /* io_history_file.c reads these two from the beginning of every line. */
    json_builder_add_int_value(json_builder_set_member_name(json, "id"), (gint64)note->id);
    json_builder_add_int_value(json_builder_set_member_name(json, "time_s"), note->time_s);
    io_record_json_members(json, &ha_note_record, note, FALSE);
    g_autoptr(JsonNode) root = json_builder_get_root(json_builder_end_object(json));
    if (!is_about_a_move(note))
        json_object_remove_member(json_node_get_object(root), "reason");
    return json_to_string(root, FALSE);
}

static gboolean has(JsonObject *object, const char *name, GType type)
{
    JsonNode *node = json_object_get_member(object, name);
    return node && json_node_get_value_type(node) == type;
}

HaNote *io_note_json_read(const char *line, gsize len)
{
    g_autoptr(JsonParser) parser = json_parser_new();
    JsonNode *root = json_parser_load_from_data(parser, line, (gssize)len, NULL) ? json_parser_get_root(parser) : NULL;
    JsonObject *object = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    HaNoteKind kind;
    if (!object || !has(object, "id", G_TYPE_INT64) || !has(object, "time_s", G_TYPE_INT64) ||
        !has(object, "kind", G_TYPE_STRING) || !ha_note_kind(json_object_get_string_member(object, "kind"), &kind))
        return NULL;
    HaNote *note = io_record_json_read(&ha_note_record, object);
    if (note)
        ha_note_upgrade(note);
    return note;
}
