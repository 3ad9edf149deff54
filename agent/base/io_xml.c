/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_xml.h"

#include <libxml/parser.h>
#include <stdarg.h>
#include <string.h>

#define QUIET (XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING)

static xmlDoc *parse(const char *text, gsize len, int options, IoXmlFault *ret_fault)
{
    xmlParserCtxt *parser = xmlNewParserCtxt();
    xmlDoc *doc = text && len <= G_MAXINT ? xmlCtxtReadMemory(parser, text, (int)len, NULL, NULL, options) : NULL;

    if (!doc && ret_fault) {
        const xmlError *why = xmlCtxtGetLastError(parser);
        ret_fault->line = why ? why->line : 0;
        ret_fault->text = g_strstrip(g_strdup(why && why->message ? why->message : "no reason given"));
    }
    xmlFreeParserCtxt(parser);
    return doc;
}

xmlDoc *io_xml_parse(const char *text, gssize len, IoXmlFault *ret_fault)
{
    return parse(text, text && len < 0 ? strlen(text) : (gsize)len, QUIET, ret_fault);
}

xmlDoc *io_xml_parse_whole(const char *text)
{
    return parse(text, text ? strlen(text) : 0, QUIET | XML_PARSE_HUGE, NULL);
}

xmlNode *io_xml_root(const xmlDoc *doc)
{
    return doc ? xmlDocGetRootElement((xmlDoc *)doc) : NULL;
}

gboolean io_xml_is(const xmlNode *node, const char *name)
{
    return node && node->type == XML_ELEMENT_NODE && strcmp((const char *)node->name, name) == 0;
}

static char *steal(xmlChar *text)
{
    char *copy = text ? g_strstrip(g_strdup((const char *)text)) : NULL;

    xmlFree(text);
    return copy;
}

char *io_xml_copy_attr(const xmlNode *node, const char *name)
{
    return node ? steal(xmlGetProp(node, BAD_CAST name)) : NULL;
}

char *io_xml_copy_content(const xmlNode *node)
{
    return node ? steal(xmlNodeGetContent(node)) : NULL;
}

char *io_xml_dump(xmlNode *node)
{
    xmlBuffer *buffer = xmlBufferCreate();

    xmlNodeDump(buffer, node->doc, node, 0, 0);
    char *text = g_strdup((const char *)xmlBufferContent(buffer));
    xmlBufferFree(buffer);
    return text;
}

const char *io_xml_attr(const xmlNode *node, const char *name)
{
    if (!node)
        return NULL;
    const xmlAttr *attr = xmlHasProp(node, BAD_CAST name);
    const char *text = attr && attr->children ? (const char *)attr->children->content : NULL;
    return text && *text ? text
                         : NULL; /* libxml2 keeps "" as no child when parsed, as an empty child when patched in */
}

gboolean io_xml_attr_is(const xmlNode *node, const char *name, const char *value)
{
    return g_strcmp0(io_xml_attr(node, name), value) == 0;
}

gint64 io_xml_attr_int(const xmlNode *node, const char *name, gint64 fallback)
{
    const char *text = io_xml_attr(node, name);
    gint64 number = fallback;
    if (text && g_ascii_string_to_signed(text, 10, G_MININT64, G_MAXINT64, &number, NULL))
        return number;
    return fallback;
}

static xmlNode *first_element(xmlNode *node, const char *tag)
{
    for (; node; node = node->next) {
        if (node->type == XML_ELEMENT_NODE && (!tag || strcmp((const char *)node->name, tag) == 0))
            return node;
    }
    return NULL;
}

xmlNode *io_xml_child(const xmlNode *node, const char *tag)
{
    return node ? first_element(node->children, tag) : NULL;
}

xmlNode *io_xml_next(const xmlNode *node, const char *tag)
{
    return first_element(node->next, tag);
}

xmlNode *io_xml_path(const xmlNode *node, ...)
{
    va_list tags;
    va_start(tags, node);
    xmlNode *at = (xmlNode *)node;
    for (const char *tag = va_arg(tags, const char *); tag && at; tag = va_arg(tags, const char *))
        at = io_xml_child(at, tag);
    va_end(tags);
    return at;
}

xmlNode *io_xml_find(const xmlNode *node, const char *tag, const char *attr, const char *value)
{
    for (xmlNode *child = io_xml_child(node, tag); child; child = io_xml_next(child, tag)) {
        if (io_xml_attr_is(child, attr, value))
            return child;
    }
    return NULL;
}
