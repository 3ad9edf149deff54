/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_pci.h"

#include "agent/base/io_xml.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_device_pci.h"

#include <string.h>

#define RECORD_URI "urn:hactl:pci:1"
#define IDS_MAX 32U /* they are part of a storage key, whose length is limited */

static void device_free(gpointer data)
{
    IoDefinitionPci *device = data;
    g_free(device->address);
    g_free(device->ids);
    g_free(device);
}

static void add_id(IoDefinitionPci *device, const char *id)
{
    char *before = device->ids;
    if (before && strstr(before, id))
        return;
    device->ids = before ? g_strconcat(before, ",", id, NULL) : g_strdup(id);
    g_free(before);
}

/* ---- reading ---- */

static xmlNode *find_record(const xmlNode *root)
{
    xmlNode *node = io_xml_child(io_xml_child(root, "metadata"), NULL);
    while (node && !(node->ns && g_strcmp0((const char *)node->ns->href, RECORD_URI) == 0))
        node = io_xml_next(node, NULL);
    return node;
}

/* An admin may have edited it. */
static void read_ids(const xmlNode *record, IoDefinitionPci *device)
{
    const char *text = io_xml_attr(io_xml_find(record, "device", "address", device->address), "id");
    g_autofree char *lower = g_ascii_strdown(text ? text : "", -1);
    g_auto(GStrv) ids = g_strsplit_set(lower, ", ", -1);
    for (guint i = 0; ids[i] && i < IDS_MAX; i++)
        if (g_regex_match_simple("^[0-9a-f]{4}:[0-9a-f]{4}$", ids[i], G_REGEX_DOLLAR_ENDONLY, 0))
            add_id(device, ids[i]);
}

static gboolean has_type(const xmlNode *node, const char *type)
{
    g_autofree char *its = io_xml_copy_attr(node, "type");
    return g_strcmp0(its, type) == 0;
}

static gboolean is_pci(const xmlNode *device)
{
    if (io_xml_is(device, "interface"))
        return has_type(device, "hostdev") && has_type(io_xml_path(device, "source", "address", NULL), "pci");
    return (io_xml_is(device, "hostdev") && has_type(device, "pci")) ||
           (io_xml_is(device, "disk") && has_type(device, "nvme"));
}

IoDefinitionPci *io_definition_pci_find(const GPtrArray *devices, const char *address)
{
    for (guint i = 0; i < devices->len; i++)
        if (g_str_equal(((const IoDefinitionPci *)devices->pdata[i])->address, address))
            return devices->pdata[i];
    return NULL;
}

GPtrArray *io_definition_pci_list(const xmlNode *root)
{
    GPtrArray *devices = g_ptr_array_new_with_free_func(device_free);
    for (const xmlNode *node = io_xml_child(io_xml_child(root, "devices"), NULL); node;
         node = io_xml_next(node, NULL)) {
        g_autofree char *address = is_pci(node) ? io_definition_pci_address(io_xml_child(node, "source")) : NULL;
        if (!address || io_definition_pci_find(devices, address)) /* several namespaces of one NVMe controller */
            continue;
        IoDefinitionPci *device = g_new0(IoDefinitionPci, 1);
        device->address = g_steal_pointer(&address);
        read_ids(find_record(root), device);
        g_ptr_array_add(devices, device);
    }
    return devices;
}

static xmlDoc *parse(GBytes *xml)
{
    return io_definition_document(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml), NULL);
}

GPtrArray *io_definition_pci_read(GBytes *xml)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    return io_definition_pci_list(io_xml_root(doc));
}

/* ---- writing ---- */

static gboolean has_record(const xmlNode *root, const GPtrArray *devices)
{
    g_autoptr(GPtrArray) now = io_definition_pci_list(root);
    for (guint i = 0; i < now->len; i++) {
        const IoDefinitionPci *has = now->pdata[i], *wanted = devices->pdata[i];
        if (g_strcmp0(has->ids, wanted->ids) != 0)
            return FALSE;
    }
    return TRUE;
}

GBytes *io_definition_pci_write(GBytes *xml, const GPtrArray *devices)
{
    g_autoptr(xmlDoc) doc = parse(xml);
    xmlNode *root = io_xml_root(doc), *metadata = io_xml_child(root, "metadata"), *old = find_record(root);
    if (has_record(root, devices))
        return g_bytes_ref(xml);
    xmlUnlinkNode(old);
    xmlFreeNode(old);
    if (!metadata)
        metadata = xmlNewChild(root, NULL, BAD_CAST "metadata", NULL);
    xmlNode *record = xmlNewChild(metadata, NULL, BAD_CAST "devices", NULL);
    for (guint i = 0; i < devices->len; i++) {
        const IoDefinitionPci *device = devices->pdata[i];
        if (!device->ids)
            continue;
        xmlNode *node = xmlNewChild(record, NULL, BAD_CAST "device", NULL);
        xmlSetProp(node, BAD_CAST "address", BAD_CAST device->address);
        xmlSetProp(node, BAD_CAST "id", BAD_CAST device->ids);
    }
    xmlSetNs(record, xmlNewNs(record, BAD_CAST RECORD_URI, BAD_CAST "pci"));
    char *text = io_xml_dump(root);
    return g_bytes_new_take(text, strlen(text));
}

/* ---- this host's devices ---- */

GBytes *io_definition_pci_accept(GBytes *xml, const char *root)
{
    g_autoptr(GPtrArray) devices = io_definition_pci_read(xml);
    for (guint i = 0; i < devices->len; i++) {
        IoDefinitionPci *device = devices->pdata[i];
        g_autofree char *id = io_device_pci_id(root, device->address);
        if (id)
            add_id(device, id);
    }
    return io_definition_pci_write(xml, devices);
}

char *io_definition_pci_refusal(const char *xml, const char *root)
{
    g_autoptr(GBytes) bytes = g_bytes_new_static(xml, strlen(xml));
    g_autoptr(GPtrArray) devices = io_definition_pci_read(bytes);
    char *why = NULL;
    for (guint i = 0; i < devices->len && !why; i++) {
        const IoDefinitionPci *device = devices->pdata[i];
        why = device->ids ? io_device_pci_objection(root, device->address, device->ids) : NULL;
    }
    return why;
}
