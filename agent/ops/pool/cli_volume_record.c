/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_volume_record.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_domain.h"

#include <string.h>

static xmlDoc *parse(GBytes *xml)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    return io_xml_parse(text, (gssize)len, NULL);
}

/* libvirt allows one element of each namespace. */
static xmlNode *find_record(const xmlNode *root)
{
    xmlNode *node = io_xml_child(io_xml_child(root, "metadata"), NULL);
    while (node && !(node->ns && xmlStrEqual(node->ns->href, BAD_CAST CLI_VOLUME_RECORD_URI)))
        node = io_xml_next(node, NULL);
    return node;
}

static gboolean is_for(const xmlNode *record, const char *uuid)
{
    const char *named = io_xml_attr(record, "uuid");
    return named && uuid && g_ascii_strcasecmp(named, uuid) == 0;
}

static xmlNode *new_record(xmlNode *root, const char *uuid)
{
    xmlNode *metadata = io_xml_child(root, "metadata");
    if (!metadata)
        metadata =
            xmlAddNextSibling(io_xml_child(root, "uuid"), xmlNewDocNode(root->doc, NULL, BAD_CAST "metadata", NULL));
    xmlNode *record = xmlNewChild(metadata, NULL, BAD_CAST "volumes", NULL);
    xmlSetNs(record, xmlNewNs(record, BAD_CAST CLI_VOLUME_RECORD_URI, BAD_CAST "created"));
    xmlSetProp(record, BAD_CAST "uuid", BAD_CAST uuid);
    return record;
}

GBytes *cli_volume_record_add(GBytes *xml, const char *path)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    xmlNode *root = io_xml_root(doc), *record = find_record(root);
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(root, "uuid"));
    if (!uuid)
        return g_bytes_ref(xml);
    if (record && !is_for(record, uuid)) {
        xmlUnlinkNode(record);
        xmlFreeNode(g_steal_pointer(&record));
    }
    if (!record)
        record = new_record(root, uuid);
    if (!io_xml_find(record, "volume", "path", path))
        xmlSetProp(xmlNewChild(record, record->ns, BAD_CAST "volume", NULL), BAD_CAST "path", BAD_CAST path);
    g_autofree char *dump = io_xml_dump(root);
    g_autoptr(GBytes) text = g_bytes_new(dump, strlen(dump));
    return cli_domain_plain(text);
}

char **cli_volume_record_read(GBytes *xml)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();
    g_autofree char *uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    const xmlNode *record = find_record(io_xml_root(doc));
    const xmlNode *node = is_for(record, uuid) ? io_xml_child(record, "volume") : NULL;
    for (; node; node = io_xml_next(node, "volume"))
        if (io_xml_attr(node, "path"))
            g_strv_builder_add(paths, io_xml_attr(node, "path"));
    return g_strv_builder_end(paths);
}
