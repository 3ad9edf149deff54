/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_field.h"

#include <string.h>

#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_vm_name.h"

/* ---- one member ---- */

gboolean ha_field_is_number(const HaField *field)
{
    return field->type < HA_FIELD_RECORD;
}

guint64 ha_field_number(const HaField *field, gconstpointer object)
{
    if (field->type == HA_FIELD_TIME)
        return (guint64)MAX(*HA_FIELD_AT(gint64, object, field), 0);
    return field->size == sizeof(guint64) ? *HA_FIELD_AT(guint64, object, field) : *HA_FIELD_AT(guint32, object, field);
}

void ha_field_set_number(const HaField *field, gpointer object, guint64 number)
{
    if (field->size == sizeof(guint64))
        *HA_FIELD_AT(guint64, object, field) = number;
    else
        *HA_FIELD_AT(guint32, object, field) = (guint32)number;
}

gboolean ha_field_known(const HaField *field, gconstpointer object)
{
    if (!ha_field_is_number(field) && !*HA_FIELD_AT(gpointer, object, field))
        return FALSE;
    while (field->flags & HA_FIELD_DETAIL)
        field--;
    return !(field->flags & HA_FIELD_OPTIONAL) || !ha_field_is_number(field) || ha_field_number(field, object) != 0;
}

static GDestroyNotify free_function(const HaField *field)
{
    return field->record ? field->record->free : g_free;
}

void ha_field_add(const HaField *field, gpointer object, gpointer element)
{
    GPtrArray **list = HA_FIELD_AT(GPtrArray *, object, field);
    if (!*list)
        *list = g_ptr_array_new_with_free_func(free_function(field));
    if (!(field->flags & HA_FIELD_SORTED))
        g_ptr_array_add(*list, element);
    else if (*(char **)element)
        ha_sorted_put(*list, element);
    else
        free_function(field)(element); /* without a name it has no place; only an unchecked message has one */
}

HaFieldCheck ha_field_check(const HaField *field)
{
    static const HaFieldCheck checks[] = {
        [HA_FIELD_NODE] = ha_node_name_check,
        [HA_FIELD_NAME] = ha_name_check,
        [HA_FIELD_VM] = ha_vm_name_check,
        [HA_FIELD_HASH] = ha_hash_check,
        [HA_FIELD_PROBE] = ha_probe_check,
        [HA_FIELD_SITE] = ha_site_name_valid,
    };
    return checks[field->type];
}

gboolean ha_field_set_word(const HaField *field, gpointer object, const char *word)
{
    for (guint value = 0; value < field->end; value++)
        if (g_strcmp0(field->word(value), word) == 0) {
            ha_field_set_number(field, object, value);
            return TRUE;
        }
    return FALSE;
}

GStrv ha_field_words(const HaField *field)
{
    GStrv words = g_new0(char *, field->end + 1);
    for (guint value = 0; value < field->end; value++)
        words[value] = g_strdup(field->word(value));
    return words;
}

/* ---- a whole record ---- */

gpointer ha_record_new(const HaRecord *record)
{
    gpointer object = g_malloc0(record->size);
    for (const HaField *field = record->fields; field->key; field++)
        if (field->list && !(field->flags & HA_FIELD_OPTIONAL))
            *HA_FIELD_AT(GPtrArray *, object, field) = g_ptr_array_new_with_free_func(free_function(field));
    return object;
}

static gpointer copy_value(gconstpointer value, gpointer row)
{
    const HaField *field = row;
    return field->record ? ha_record_copy(field->record, value) : g_strdup(value);
}

gpointer ha_record_copy(const HaRecord *record, gconstpointer object)
{
    gpointer copy = g_memdup2(object, record->size);
    for (const HaField *field = record->fields; copy && field->key; field++) {
        gpointer *member = HA_FIELD_AT(gpointer, copy, field);
        if (ha_field_is_number(field) || !*member)
            continue;
        *member = field->list ? g_ptr_array_copy(*member, copy_value, (gpointer)field)
                              : copy_value(*member, (gpointer)field);
    }
    return copy;
}

void ha_record_clear(const HaRecord *record, gpointer object)
{
    for (const HaField *field = record->fields; field->key; field++) {
        gpointer *member = HA_FIELD_AT(gpointer, object, field);
        if (ha_field_is_number(field) || !*member)
            continue;
        if (field->list)
            g_ptr_array_unref(*member);
        else
            free_function(field)(*member);
        *member = NULL;
    }
}

void ha_record_free(const HaRecord *record, gpointer object)
{
    if (object)
        ha_record_clear(record, object);
    g_free(object);
}

gboolean ha_record_equal(const HaRecord *record, gconstpointer a, gconstpointer b)
{
    for (const HaField *field = record->fields; field->key; field++)
        if (!ha_field_equal(field, a, b))
            return FALSE;
    return TRUE;
}

/* ---- settings ---- */

static gboolean lists_equal(const GPtrArray *a, const GPtrArray *b)
{
    gboolean same = a->len == b->len;
    for (guint i = 0; same && i < a->len; i++)
        same = strcmp(a->pdata[i], b->pdata[i]) == 0;
    return same;
}

gboolean ha_field_equal(const HaField *field, gconstpointer a, gconstpointer b)
{
    g_assert(!field->record);
    if (ha_field_is_number(field))
        return ha_field_number(field, a) == ha_field_number(field, b);
    if (field->list)
        return lists_equal(*HA_FIELD_AT(GPtrArray *, a, field), *HA_FIELD_AT(GPtrArray *, b, field));
    return g_strcmp0(*HA_FIELD_AT(char *, a, field), *HA_FIELD_AT(char *, b, field)) == 0;
}

static char *list_text(const GPtrArray *names)
{
    GString *text = g_string_new(names->len ? "" : "none");
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    return g_string_free(text, FALSE);
}

char *ha_field_text(const HaField *field, gconstpointer object)
{
    if (field->list)
        return list_text(*HA_FIELD_AT(GPtrArray *, object, field));
    if (!ha_field_is_number(field))
        return g_strdup(*HA_FIELD_AT(char *, object, field));
    guint64 number = ha_field_number(field, object);
    if (field->type == HA_FIELD_YES_NO)
        return g_strdup(number ? "yes" : "no");
    return field->word ? g_strdup(field->word((guint)number)) : g_strdup_printf("%" G_GUINT64_FORMAT, number);
}

char *ha_field_changes(const HaField *fields, gconstpointer from, gconstpointer to)
{
    GString *text = g_string_new(NULL);
    for (const HaField *field = fields; field->key; field++) {
        if (ha_field_equal(field, from, to))
            continue;
        g_autofree char *old = ha_field_text(field, from);
        g_autofree char *new = ha_field_text(field, to);
        g_string_append_printf(text, "%s%s from %s to %s", text->len ? ", " : "", field->key, old, new);
    }
    return g_string_free(text, FALSE);
}

GPtrArray *ha_field_parts(const HaField *fields, gconstpointer from, gconstpointer to)
{
    GPtrArray *parts = g_ptr_array_new_with_free_func(g_free);
    for (const HaField *field = fields; field->key; field++) {
        if (ha_field_equal(field, from, to))
            continue;
        g_autofree char *old = ha_field_text(field, from);
        g_autofree char *new = ha_field_text(field, to);
        g_ptr_array_add(parts, g_strdup_printf("%s %s -> %s", field->key, old, new));
    }
    return parts;
}
