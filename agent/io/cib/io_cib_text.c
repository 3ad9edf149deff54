/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_text.h"

#include <libxml/parserInternals.h>
#include <string.h>

#include "agent/base/io_xml.h"

#define IDLE_START "<lrm_resource id=\""
#define CHUNK_BYTES 65536u

typedef struct {
    GString *text;
    GChecksum *sum;   /* nullable: takes the text in chunks */
    gboolean early;   /* escape as the earlier releases of Pacemaker 2.1 do */
    gboolean unusual; /* some value has a character that releases escape in different ways */
} Writer;

/* Pacemaker leaves these out of a digest, and its scheduler does not read them. */
static gboolean is_bookkeeping(const xmlAttr *attr)
{
    static const char *const names[] = {
        "crm-debug-origin", "cib-last-written", "update-origin", "update-client", "update-user", NULL};
    return g_strv_contains(names, (const char *)attr->name);
}

static const char *entity_of(const Writer *writer, char c)
{
    switch (c) {
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '&':
        return "&amp;";
    case '"':
        return "&quot;";
    case '\'':
        return writer->early ? "&apos;" : NULL;
    default:
        return NULL;
    }
}

/* The earlier releases escape nothing after the first character that is not ASCII. They replace control characters
 * before they send a value, so that none arrives here. */
static void write_value(Writer *writer, const char *value)
{
    for (; *value && (!writer->early || (guchar)*value < 0x80); value++) {
        const char *entity = entity_of(writer, *value);
        writer->unusual |= *value == '\'' || !g_ascii_isprint(*value);
        if (entity)
            g_string_append(writer->text, entity);
        else if (g_ascii_iscntrl(*value))
            g_string_append_printf(writer->text, "&#x%02X;", (guint)*value);
        else
            g_string_append_c(writer->text, *value);
    }
    g_string_append(writer->text, value);
}

static void write_three(const Writer *writer, const char *before, const xmlChar *text, const char *after)
{
    g_string_append(g_string_append(g_string_append(writer->text, before), (const char *)text), after);
}

static void flush(const Writer *writer)
{
    g_checksum_update(writer->sum, (const guchar *)writer->text->str, (gssize)writer->text->len);
    g_string_truncate(writer->text, 0);
}

static void write_node(Writer *writer, const xmlNode *node);

static void write_element(Writer *writer, const xmlNode *element)
{
    write_three(writer, "<", element->name, "");
    for (const xmlAttr *attr = element->properties; attr; attr = attr->next) {
        if (is_bookkeeping(attr))
            continue;
        write_three(writer, " ", attr->name, "=\"");
        if (attr->children && attr->children->content)
            write_value(writer, (const char *)attr->children->content);
        g_string_append_c(writer->text, '"');
    }
    g_string_append(writer->text, element->children ? ">" : "/>");
    for (const xmlNode *child = element->children; child; child = child->next)
        write_node(writer, child);
    if (element->children)
        write_three(writer, "</", element->name, ">");
}

static void write_node(Writer *writer, const xmlNode *node)
{
    if (node->type == XML_ELEMENT_NODE)
        write_element(writer, node);
    else if (node->type == XML_COMMENT_NODE)
        write_three(writer, "<!--", node->content, "-->");
    else if (node->name == xmlStringTextNoenc)
        g_string_append(writer->text, (const char *)node->content);
    if (writer->sum && writer->text->len >= CHUNK_BYTES)
        flush(writer);
}

/* ---- idle histories ---- */

/* The third field of "action:transition:rc:uuid" is the result that Pacemaker expected; any other is a failure. */
static gboolean is_idle_record(const xmlNode *record)
{
    const char *key = io_xml_attr(record, "transition-key");
    const char *first = key ? strchr(key, ':') : NULL, *second = first ? strchr(first + 1, ':') : NULL;
    if (!io_xml_attr_is(record, "op-status", "0") || !io_xml_attr_is(record, "interval", "0"))
        return FALSE;
    if (io_xml_attr_is(record, "operation", "monitor"))
        return io_xml_attr_is(record, "rc-code", "7");
    return io_xml_attr_is(record, "operation", "stop") && io_xml_attr_is(record, "rc-code", "0") && second &&
           g_str_has_prefix(second, ":0:");
}

static gboolean is_idle(const xmlNode *element)
{
    if (!io_xml_is(element, "lrm_resource") || !io_xml_attr_is(element, "provider", "hactl") ||
        !io_xml_attr_is(element, "type", "vm"))
        return FALSE;
    const xmlNode *record = io_xml_child(element, NULL);
    return io_xml_is(record, "lrm_rsc_op") && !io_xml_next(record, NULL) && is_idle_record(record);
}

static gboolean read_id(const char *text, char ret_id[IO_CIB_TEXT_ID_BYTES])
{
    if (strncmp(text, IDLE_START, strlen(IDLE_START)) != 0)
        return FALSE;
    const char *id = text + strlen(IDLE_START);
    gsize len = strcspn(id, "\"&");
    if (len >= IO_CIB_TEXT_ID_BYTES || id[len] != '"')
        return FALSE;
    memcpy(ret_id, id, len);
    ret_id[len] = '\0';
    return TRUE;
}

char *io_cib_text_pack(const xmlNode *element)
{
    char id[IO_CIB_TEXT_ID_BYTES];
    if (!is_idle(element))
        return NULL;
    Writer writer = {.text = g_string_new(NULL)};
    write_element(&writer, element);
    return g_string_free(writer.text, writer.unusual || !read_id(writer.text->str, id));
}

gboolean io_cib_text_idle_id(const xmlNode *node, char ret_id[IO_CIB_TEXT_ID_BYTES])
{
    return node->name == xmlStringTextNoenc && read_id((const char *)node->content, ret_id);
}

/* ---- digests ---- */

static gboolean has_digest(const xmlNode *cib, const char *digest, gboolean early)
{
    g_autoptr(GString) text = g_string_new(NULL);
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_MD5);
    Writer writer = {.text = text, .sum = sum, .early = early};
    write_node(&writer, cib);
    flush(&writer);
    return g_ascii_strcasecmp(g_checksum_get_string(sum), digest) == 0;
}

gboolean io_cib_text_has_digest(const xmlNode *cib, const char *digest)
{
    return has_digest(cib, digest, FALSE) || has_digest(cib, digest, TRUE);
}
