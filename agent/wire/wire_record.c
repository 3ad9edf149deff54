/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_record.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/wire/wire_text.h"

/* A row, matched to its field of the message. */
typedef struct WireColumn {
    const HaField *row; /* NULL ends the array */
    const ProtobufCFieldDescriptor *field;
    WireType *part; /* of a RECORD */
} Column;

#define VALUE(type, message, column) G_STRUCT_MEMBER(type, message, (column)->field->offset)
#define QUANTIFIER(type, message, column) G_STRUCT_MEMBER(type, message, (column)->field->quantifier_offset)

static WireType *part_of(const WireType *type, const HaField *row, const ProtobufCFieldDescriptor *field)
{
    for (gsize i = 0; i < G_N_ELEMENTS(type->parts) && type->parts[i]; i++)
        if (type->parts[i]->record == row->record)
            return type->parts[i];
    const WireType plain = {.record = row->record, .message = field->descriptor};
    return g_memdup2(&plain, sizeof plain);
}

static Column *match(const WireType *type)
{
    GArray *columns = g_array_new(TRUE, TRUE, sizeof(Column));
    for (const HaField *row = type->record->fields; row->key; row++) {
        if (row->flags & HA_FIELD_CUSTOM || (row->flags & type->only) != type->only)
            continue;
        Column column = {row, protobuf_c_message_descriptor_get_field_by_name(type->message, row->key)};
        g_assert(column.field);
        column.part = row->record ? part_of(type, row, column.field) : NULL;
        g_array_append_val(columns, column);
    }
    return (Column *)g_array_free(columns, FALSE);
}

static const Column *columns_of(WireType *type, gconstpointer message)
{
    g_assert(((const ProtobufCMessage *)message)->descriptor == type->message);
    if (g_once_init_enter(&type->columns))
        g_once_init_leave(&type->columns, match(type));
    return type->columns;
}

static guint64 number_of(const Column *column, gconstpointer message)
{
    return column->row->size == sizeof(guint64) ? VALUE(guint64, message, column) : VALUE(guint32, message, column);
}

/* The name of a list's element, which is a string or a message. */
static char *name_of(const Column *column, gpointer element)
{
    return column->part ? VALUE(char *, element, columns_of(column->part, element)) : element;
}

static gsize label_max(const HaField *row)
{
    return row->type == HA_FIELD_KEY ? WIRE_KEY_MAX : row->max ? row->max : WIRE_LABEL_MAX;
}

/* ---- encoding ---- */

static void put_number(const Column *column, guint64 number, gpointer message)
{
    if (column->field->label == PROTOBUF_C_LABEL_OPTIONAL)
        QUANTIFIER(protobuf_c_boolean, message, column) = TRUE;
    if (column->row->size == sizeof(guint32))
        VALUE(guint32, message, column) = (guint32)number;
    else
        VALUE(guint64, message, column) = column->row->type == HA_FIELD_BYTES ? MIN(number, WIRE_BYTES_MAX) : number;
}

static gpointer put_pointer(WireArena *arena, const Column *column, gpointer value)
{
    const HaField *row = column->row;
    if (column->part)
        return wire_record_put(arena, column->part, value);
    if (row->flags & HA_FIELD_EXACT)
        return value;
    if (row->type == HA_FIELD_TEXT)
        return wire_arena_prose(arena, value);
    if (row->type == HA_FIELD_LABEL || row->type == HA_FIELD_KEY)
        return wire_arena_label(arena, value, label_max(row));
    return row->type == HA_FIELD_USER ? wire_arena_keep(arena, wire_text_repair_word(value)) : value;
}

static void put_list(WireArena *arena, const Column *column, const GPtrArray *list, gpointer message)
{
    gboolean exact = (column->row->flags & HA_FIELD_EXACT) != 0;
    gsize n = 0, max = exact ? list->len : MIN(list->len, column->row->list);
    gpointer *elements = wire_arena_pointers(arena, max);
    g_autoptr(GHashTable) names =
        !exact && column->row->flags & HA_FIELD_UNIQUE ? g_hash_table_new(g_str_hash, g_str_equal) : NULL;
    for (guint i = 0; i < list->len && n < max; i++) {
        gpointer element = put_pointer(arena, column, list->pdata[i]);
        /* A repair can make a name empty or equal to another, and the receiver would refuse the whole message. */
        if (!names || (name_of(column, element) && g_hash_table_add(names, name_of(column, element))))
            elements[n++] = element;
    }
    VALUE(gpointer *, message, column) = elements;
    QUANTIFIER(size_t, message, column) = n;
}

void wire_record_put_into(WireArena *arena, WireType *type, gconstpointer object, gpointer message)
{
    for (const Column *column = columns_of(type, message); column->row; column++) {
        const HaField *row = column->row;
        if (!ha_field_known(row, object))
            continue;
        if (ha_field_is_number(row))
            put_number(column, ha_field_number(row, object), message);
        else if (row->list)
            put_list(arena, column, *HA_FIELD_AT(GPtrArray *, object, row), message);
        else
            VALUE(gpointer, message, column) = put_pointer(arena, column, *HA_FIELD_AT(gpointer, object, row));
    }
    if (type->put)
        type->put(arena, object, message);
}

gpointer wire_record_put(WireArena *arena, WireType *type, gconstpointer object)
{
    if (!object)
        return NULL;
    gpointer message = wire_arena_keep(arena, g_malloc(type->message->sizeof_message));
    protobuf_c_message_init(type->message, message);
    wire_record_put_into(arena, type, object, message);
    return message;
}

gpointer wire_record_put_all(WireArena *arena, WireType *type, gpointer const *objects, gsize n)
{
    gpointer *messages = wire_arena_pointers(arena, n);
    for (gsize i = 0; i < n; i++)
        messages[i] = wire_record_put(arena, type, objects[i]);
    return messages;
}

/* ---- checking. An error begins without a name, and each level on the way up puts its own in front. ---- */

static gboolean check_message(WireType *type, gconstpointer message, gboolean words_only, GError **error);

static gboolean check_number(const HaField *row, guint64 number, GError **error)
{
    if (row->type == HA_FIELD_WORD)
        return wire_text_below("", number, row->end, error);
    guint64 max = row->type == HA_FIELD_BYTES ? WIRE_BYTES_MAX : row->type == HA_FIELD_TIME ? G_MAXINT64 : row->max;
    return (!(row->flags & HA_FIELD_POSITIVE) || wire_text_positive("", number, error)) &&
           (!max || wire_text_at_most("", number, max, error));
}

static gboolean check_string(const HaField *row, const char *text, GError **error)
{
    static const char *const forms[] = {
        [HA_FIELD_NAME] = "a valid name (a letter, then letters, digits, \"_\", \".\" and \"-\")",
        [HA_FIELD_VM] = "a valid VM name",
        [HA_FIELD_PROBE] = "agent, panic, tcp:PORT or http:PORT/PATH",
        [HA_FIELD_SITE] = "a valid site name",
    };
    if (row->type == HA_FIELD_TEXT)
        return wire_text_prose("", text, error);
    if (row->type == HA_FIELD_LABEL || row->type == HA_FIELD_KEY)
        return wire_text_label("", text, label_max(row), error);
    if (row->type == HA_FIELD_USER)
        return wire_text_word("", text, error);
    if (row->type == HA_FIELD_NODE)
        return wire_text_node("", text, error);
    if (row->type == HA_FIELD_HASH)
        return wire_text_hash("", text, error);
    if (ha_field_check(row)(text))
        return TRUE;
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_TEXT, " is not %s", forms[row->type]);
    return FALSE;
}

static gboolean check_pointer(const Column *column, gconstpointer value, gboolean words_only, GError **error)
{
    if (!value || !column->part)
        return !value || check_string(column->row, value, error);
    if (check_message(column->part, value, words_only, error))
        return TRUE;
    g_prefix_error(error, ".");
    return FALSE;
}

static gboolean check_unique(const Column *column, gpointer const *elements, gsize n, GError **error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_sized_new((guint)n);
    for (gsize i = 0; i < n; i++)
        g_ptr_array_add(names, name_of(column, elements[i]));
    ha_strings_sort(names);
    for (gsize i = 1; i < n; i++)
        if (strcmp(names->pdata[i - 1], names->pdata[i]) == 0) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_DOUBLE, " has \"%s\" twice", (char *)names->pdata[i]);
            return FALSE;
        }
    return TRUE;
}

static gboolean check_column(const Column *column, gconstpointer message, gboolean words_only, GError **error)
{
    const HaField *row = column->row;
    if (ha_field_is_number(row))
        return check_number(row, number_of(column, message), error);
    if (!row->list)
        return check_pointer(column, VALUE(gpointer, message, column), words_only, error);
    gpointer const *elements = VALUE(gpointer *, message, column);
    gsize n = QUANTIFIER(size_t, message, column);
    if (!wire_text_count("", n, row->list, error))
        return FALSE;
    for (gsize i = 0; i < n; i++)
        if (!check_pointer(column, elements[i], words_only, error)) {
            g_prefix_error(error, "[%" G_GSIZE_FORMAT "]", i);
            return FALSE;
        }
    return !(row->flags & HA_FIELD_UNIQUE) || check_unique(column, elements, n, error);
}

static gboolean check_message(WireType *type, gconstpointer message, gboolean words_only, GError **error)
{
    for (const Column *column = columns_of(type, message); column->row; column++) {
        if (words_only && column->row->type != HA_FIELD_WORD && !column->part)
            continue;
        if (!check_column(column, message, words_only, error)) {
            g_prefix_error(error, "%s", column->row->key);
            return FALSE;
        }
    }
    return words_only || !type->check || type->check(message, error);
}

static gboolean refuse(const WireType *type, GError **error)
{
    if (type->name)
        g_prefix_error(error, "%s.", type->name);
    return FALSE;
}

gboolean wire_record_check(WireType *type, gconstpointer message, GError **error)
{
    return check_message(type, message, FALSE, error) || refuse(type, error);
}

gboolean wire_record_check_words(WireType *type, gconstpointer messages, gsize n, GError **error)
{
    for (gsize i = 0; i < n; i++) {
        gconstpointer message = ((const gconstpointer *)messages)[i];
        if (message && !check_message(type, message, TRUE, error))
            return refuse(type, error);
    }
    return TRUE;
}

/* ---- decoding ---- */

static gpointer read_pointer(const Column *column, gconstpointer value)
{
    return column->part ? wire_record_read(column->part, value) : g_strdup(value);
}

static void read_into(WireType *type, gconstpointer message, gpointer object)
{
    for (const Column *column = columns_of(type, message); column->row; column++) {
        const HaField *row = column->row;
        if (ha_field_is_number(row))
            ha_field_set_number(row, object, number_of(column, message));
        else if (!row->list)
            *HA_FIELD_AT(gpointer, object, row) = read_pointer(column, VALUE(gpointer, message, column));
        else
            for (gsize i = 0; i < QUANTIFIER(size_t, message, column); i++)
                ha_field_add(row, object, read_pointer(column, VALUE(gpointer *, message, column)[i]));
    }
    if (type->read)
        type->read(message, object);
}

gpointer wire_record_read(WireType *type, gconstpointer message)
{
    gpointer object = message ? ha_record_new(type->record) : NULL;
    if (object)
        read_into(type, message, object);
    return object;
}

gpointer wire_record_take(WireType *type, gconstpointer message, GError **error)
{
    return wire_record_check(type, message, error) ? wire_record_read(type, message) : NULL;
}

gboolean wire_record_take_into(WireType *type, gconstpointer message, gpointer object, GError **error)
{
    if (!wire_record_check(type, message, error))
        return FALSE;
    read_into(type, message, object);
    return TRUE;
}
