/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * docs/schema agrees with the records' tables. Each row with a description determines one property; the rest of a
 * schema is written by hand. With HACTL_UPDATE_GOLDEN in the environment the files are updated instead (the build
 * target "reference").
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_job.h"
#include "agent/wire/wire_note.h"
#include "agent/wire/wire_pool.h"
#include "agent/wire/wire_report.h"

#include <json-glib/json-glib.h>

typedef struct {
    const char *file;
    const char *path[4]; /* to the object in that file */
    const WireType *type;
    gboolean may_be_absent;  /* its members are also printed when there is no record */
    const char *nullable[3]; /* other keys that can be null */
} Place;

static const WireType wire_transfer = {NULL, &ha_transfer_record, &hactl__transfer__descriptor};
static const WireType wire_job_file = {NULL, &ha_job_file_record, &hactl__job_file__descriptor};

static const Place places[] = {
    {"event.json", {NULL}, &wire_note, .nullable = {"reason", "value"}},
    {"group.json", {NULL}, &wire_group},
    {"job-record.json", {NULL}, &wire_job},
    {"job-record.json", {"properties", "files", "items"}, &wire_job_file},
    {"node.json", {NULL}, &wire_report, .may_be_absent = TRUE},
    {"node.json", {"properties", "storage", "items"}, &wire_pool},
    {"rule.json", {NULL}, &wire_placement},
    {"transfer.json", {NULL}, &wire_transfer, .may_be_absent = TRUE},
    {"vm.json", {NULL}, &wire_vm_in_view, .may_be_absent = TRUE},
    {"vm.json", {"properties", "migration"}, &wire_migration},
};

/* ---- one property ---- */

static gboolean is_nullable(const Place *place, const HaField *row)
{
    if (row->list || row->type == HA_FIELD_YES_NO || row->flags & HA_FIELD_RARE)
        return FALSE;
    if (place->may_be_absent || row->flags & (HA_FIELD_OPTIONAL | HA_FIELD_DETAIL) ||
        g_strv_contains(place->nullable, row->key))
        return TRUE;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(place->type->message, row->key);
    assert_non_null(field);
    return !ha_field_is_number(row) && field->label != PROTOBUF_C_LABEL_REQUIRED && !field->default_value;
}

static const char *type_of(const HaField *row)
{
    if (row->list)
        return "array";
    if (row->type == HA_FIELD_YES_NO)
        return "boolean";
    return ha_field_is_number(row) && !row->word ? "integer" : "string";
}

static JsonObject *property_of(const Place *place, const HaField *row)
{
    gboolean nullable = is_nullable(place, row);
    g_autoptr(GString) text = g_string_new(NULL);
    g_string_printf(text, nullable ? "{\"type\": [\"%s\", \"null\"]" : "{\"type\": \"%s\"", type_of(row));
    if (row->list)
        g_string_append(text, ", \"items\": {\"type\": \"string\"}");
    for (guint i = 0; i < row->end; i++)
        g_string_append_printf(text, "%s\"%s\"", i ? ", " : ", \"enum\": [", row->word(i));
    if (row->end)
        g_string_append(text, nullable ? ", null]" : "]");
    g_autoptr(JsonNode) node = json_from_string(g_string_append_c(text, '}')->str, NULL);
    return json_node_dup_object(node);
}

static void update_property(const Place *place, const HaField *row, JsonObject *schema)
{
    JsonObject *properties = json_object_get_object_member(schema, "properties");
    if (!json_object_has_member(properties, row->key)) {
        if (row->record)
            fail_msg("%s: add %s by hand, and list it in places[]", place->file, row->key);
        if (!(row->flags & HA_FIELD_RARE))
            json_array_add_string_element(json_object_get_array_member(schema, "required"), row->key);
    }
    if (!row->record) /* a record is a place of its own */
        json_object_set_object_member(properties, row->key, property_of(place, row));
    json_object_set_string_member(json_object_get_object_member(properties, row->key), "description", row->doc);
}

/* ---- the files ---- */

/* json-glib puts a space before each colon, and the files have none. */
static char *text_of(JsonNode *root)
{
    g_autofree char *text = json_to_string(root, TRUE);
    g_autoptr(GRegex) colon = g_regex_new("^( *\"[^\"]*\") :", G_REGEX_MULTILINE, 0, NULL);
    g_autofree char *usual = g_regex_replace(colon, text, -1, 0, "\\1:", 0, NULL);
    return g_strconcat(usual, "\n", NULL);
}

static void assert_place(const Place *place)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, "docs/schema", place->file, NULL), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    g_autoptr(JsonNode) root = json_from_string(text, NULL);
    JsonObject *schema = json_node_get_object(root);
    for (const char *const *step = place->path; *step; step++)
        schema = json_object_get_object_member(schema, *step);
    for (const HaField *row = place->type->record->fields; row->key; row++)
        if (row->doc)
            update_property(place, row, schema);
    g_autofree char *wanted = text_of(root);
    if (g_getenv("HACTL_UPDATE_GOLDEN"))
        assert_true(g_file_set_contents(path, wanted, -1, NULL));
    else if (!g_str_equal(text, wanted))
        fail_msg("docs/schema/%s is outdated; build the target \"reference\"", place->file);
}

static void the_schemas_are_current(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(places); i++)
        assert_place(&places[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_schemas_are_current)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
