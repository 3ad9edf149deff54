/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_mark.h"

#include "agent/core/util/ha_types.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_snapshots.h"

#include <string.h>

static gboolean is_of(const xmlNode *node, const char *uri)
{
    return node->type == XML_ELEMENT_NODE && node->ns && strcmp((const char *)node->ns->href, uri) == 0;
}

static void remove_all(xmlNode *metadata, const char *uri)
{
    for (xmlNode *node = metadata->children, *next; node; node = next) {
        next = node->next;
        if (is_of(node, uri)) {
            xmlUnlinkNode(node);
            xmlFreeNode(node);
        }
    }
}

static void add_mark(xmlNode *metadata, const char *hash)
{
    xmlNode *mark = xmlNewChild(metadata, NULL, BAD_CAST "definition", NULL);
    xmlSetNs(mark, xmlNewNs(mark, BAD_CAST IO_DEFINITION_MARK_URI, BAD_CAST IO_DEFINITION_MARK_PREFIX));
    xmlSetProp(mark, BAD_CAST "sha256", BAD_CAST hash);
}

char *io_definition_mark(const char *xml, gsize len, const char *hash, GError **error)
{
    g_autoptr(xmlDoc) doc = io_definition_document(xml, len, error);
    if (!doc)
        return NULL;
    xmlNode *root = xmlDocGetRootElement(doc), *metadata = io_xml_child(root, "metadata");
    if (!metadata && hash)
        metadata = xmlNewChild(root, NULL, BAD_CAST "metadata", NULL);
    if (metadata)
        remove_all(metadata, IO_DEFINITION_MARK_URI);
    if (hash) /* a running domain's copy of the record would become outdated */
        remove_all(metadata, IO_SNAPSHOTS_URI);
    if (hash)
        add_mark(metadata, hash);
    else if (metadata && !xmlFirstElementChild(metadata)) {
        xmlUnlinkNode(metadata);
        xmlFreeNode(metadata);
    }
    return io_xml_dump(root);
}

char *io_definition_mark_element(const char *hash)
{
    return g_strdup_printf("<definition sha256='%s'/>", hash);
}

char *io_definition_mark_read(const char *element)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(element, (gssize)MIN(strlen(element), HA_DEFINITION_BYTES_MAX), NULL);
    const xmlNode *root = io_xml_root(doc);
    g_autofree char *hash = io_xml_is(root, "definition") ? io_xml_copy_attr(root, "sha256") : NULL;
    return ha_hash_check(hash) ? g_steal_pointer(&hash) : NULL;
}
