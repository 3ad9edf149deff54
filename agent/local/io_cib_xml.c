/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_cib_xml.h"

#include <string.h>

GHashTable *io_xml_index(const xmlNode *node)
{
    GHashTable *index = g_hash_table_new(g_str_hash, g_str_equal);
    for (xmlNode *child = io_xml_child(node, NULL); child; child = io_xml_next(child, NULL))
        if (io_xml_attr(child, "id"))
            g_hash_table_insert(index, (gpointer)io_xml_attr(child, "id"), child);
    return index;
}

gboolean io_xml_true(const char *text)
{
    static const char *const words[] = {"true", "on", "yes", "y", "1"};
    for (gsize i = 0; text && i < G_N_ELEMENTS(words); i++) {
        if (g_ascii_strcasecmp(text, words[i]) == 0)
            return TRUE;
    }
    return FALSE;
}

gint io_xml_score(const char *text)
{
    if (!text)
        return 0;
    const char *word = *text == '+' || *text == '-' ? text + 1 : text;
    gint64 size = IO_CIB_INFINITY;
    if (g_ascii_strcasecmp(word, "INFINITY") != 0)
        size = (gint64)MIN(g_ascii_strtoull(word, NULL, 10), (guint64)IO_CIB_INFINITY);
    return (gint)(*text == '-' ? -size : size);
}

gint64 io_xml_seconds(const char *text)
{
    char *unit = NULL;
    gint64 number = text ? CLAMP(g_ascii_strtoll(text, &unit, 10), -G_MAXINT32, G_MAXINT32) : 0;
    if (!unit)
        return 0;
    unit += strspn(unit, ".0123456789 ");
    if (g_ascii_strncasecmp(unit, "ms", 2) == 0)
        return number / 1000;
    if (g_ascii_strncasecmp(unit, "us", 2) == 0)
        return number / G_USEC_PER_SEC;
    return number * (g_ascii_tolower(*unit) == 'h' ? 3600 : g_ascii_tolower(*unit) == 'm' ? 60 : 1);
}

void io_xml_value_from(const xmlNode *owner, const char *set_tag, const char *name, IoXmlValue *best)
{
    for (xmlNode *set = io_xml_child(owner, set_tag); set; set = io_xml_next(set, set_tag)) {
        const xmlNode *nvpair = io_xml_find(set, "nvpair", "name", name);
        const char *value = io_xml_attr(nvpair, "value");
        gint score = io_xml_score(io_xml_attr(set, "score"));
        if (!value || io_xml_child(set, "rule") || (best->value && score < best->score))
            continue;
        *best = (IoXmlValue){.value = value, .nvpair = nvpair, .score = score};
    }
}

const char *io_xml_value(const xmlNode *owner, const char *set_tag, const char *name)
{
    IoXmlValue best = {0};
    io_xml_value_from(owner, set_tag, name, &best);
    return best.value;
}

/* Pacemaker takes the set "cib-bootstrap-options" before all others, whatever their scores. */
static const char *property(const xmlNode *crm_config, const char *name)
{
    const xmlNode *first = io_xml_find(crm_config, "cluster_property_set", "id", "cib-bootstrap-options");
    const char *value = io_xml_attr(io_xml_find(first, "nvpair", "name", name), "value");
    return value ? value : io_xml_value(crm_config, "cluster_property_set", name);
}

/* dc-version is like "3.0.2-d1a2b3c". */
gboolean io_xml_dc_is_at_least(const xmlNode *crm_config, guint major, guint minor, guint patch)
{
    const char *version = property(crm_config, "dc-version");
    const guint wanted[] = {major, minor, patch};
    g_auto(GStrv) parts = g_strsplit(version ? version : "", ".", G_N_ELEMENTS(wanted));
    for (guint i = 0; parts[i]; i++) {
        guint64 number = g_ascii_strtoull(parts[i], NULL, 10);
        if (number != wanted[i] || i + 1 == G_N_ELEMENTS(wanted))
            return number >= wanted[i];
    }
    return FALSE;
}

const char *io_xml_property_name(const xmlNode *crm_config, const char *name)
{
    static const char *const names[][2] = {
        {"stonith-enabled", "fencing-enabled"},
        {"stonith-timeout", "fencing-timeout"},
        {"stonith-watchdog-timeout", "fencing-watchdog-timeout"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++)
        if (g_str_equal(name, names[i][0]) && property(crm_config, names[i][1]) && io_xml_dc_is_at_least(crm_config, 3, 0, 2))
            return names[i][1];
    return name;
}

const char *io_xml_property(const xmlNode *crm_config, const char *name)
{
    return property(crm_config, io_xml_property_name(crm_config, name));
}

/* The element of @into that @child is merged with. */
static xmlNode *counterpart(const xmlNode *into, GHashTable *index, const xmlNode *child)
{
    const char *tag = (const char *)child->name, *id = io_xml_attr(child, "id");
    if (!id)
        return io_xml_child(into, tag);
    xmlNode *found = g_hash_table_lookup(index, id);
    return found && xmlStrEqual(found->name, child->name) ? found : NULL;
}

void io_xml_merge(xmlNode *into, const xmlNode *from)
{
    g_autoptr(GHashTable) index = io_xml_index(into); /* of thousands of resources */
    for (const xmlAttr *attr = from->properties; attr; attr = attr->next) {
        const char *name = (const char *)attr->name, *value = io_xml_attr(from, name);
        if (!io_xml_attr_is(into, name, value)) /* indexes hold the text of ids */
            xmlSetProp(into, attr->name, BAD_CAST value);
    }
    for (const xmlNode *child = io_xml_child(from, NULL); child; child = io_xml_next(child, NULL)) {
        xmlNode *known = counterpart(into, index, child);
        xmlNode *merged = known ? known : xmlNewChild(into, NULL, child->name, NULL);
        io_xml_merge(merged, child);
        if (!known && io_xml_attr(merged, "id"))
            g_hash_table_insert(index, (gpointer)io_xml_attr(merged, "id"), merged);
    }
}

/* XPath 1.0 has no escape: a text with both kinds of quotes has to be put together from pieces. */
char *io_xml_quote(const char *text)
{
    if (!strchr(text, '\''))
        return g_strdup_printf("'%s'", text);
    if (!strchr(text, '"'))
        return g_strdup_printf("\"%s\"", text);
    g_auto(GStrv) parts = g_strsplit(text, "'", -1);
    g_autofree char *joined = g_strjoinv("',\"'\",'", parts);
    return g_strdup_printf("concat('%s')", joined);
}
