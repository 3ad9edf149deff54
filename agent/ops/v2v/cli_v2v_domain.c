/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_domain.h"

#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_adopt.h"

#include <string.h>

static void remove_node(xmlNode *node)
{
    if (!node)
        return;
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

GPtrArray *cli_v2v_domain_disks(const xmlDoc *doc)
{
    GPtrArray *disks = g_ptr_array_new();
    for (xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        if (io_xml_attr_is(disk, "device", "disk") && io_xml_attr(io_xml_child(disk, "source"), "file") &&
            io_xml_attr(io_xml_child(disk, "target"), "dev") && io_xml_attr(io_xml_child(disk, "target"), "bus"))
            g_ptr_array_add(disks, disk);
    return disks;
}

/* Returns: the number of network cards. One without an address gets a permanent one from hactld. */
static guint put_macs(xmlNode *devices, const CliV2vGuest *guest)
{
    guint n = 0;
    for (xmlNode *node = io_xml_child(devices, "interface"); node; node = io_xml_next(node, "interface"), n++) {
        const CliV2vNic *nic = n < guest->nics->len ? guest->nics->pdata[n] : NULL;
        remove_node(io_xml_child(node, "mac"));
        if (nic && nic->mac)
            xmlSetProp(xmlNewChild(node, NULL, BAD_CAST "mac", NULL), BAD_CAST "address", BAD_CAST nic->mac);
    }
    return n;
}

/* Windows keeps local time in the hardware clock, which virt-v2v 2.2 does not say. */
static void put_clock(xmlNode *root)
{
    const char *os = io_xml_attr(io_xml_path(root, "metadata", "libosinfo", "os", NULL), "id");
    if (os && g_str_has_prefix(os, "http://microsoft.com/") && !io_xml_child(root, "clock"))
        xmlSetProp(xmlNewChild(root, NULL, BAD_CAST "clock", NULL), BAD_CAST "offset", BAD_CAST "localtime");
}

xmlDoc *cli_v2v_domain_new(
    GBytes *xml, const CliV2vGuest *guest, const char *name, const char *uuid, gboolean resized, GError **error)
{
    g_autoptr(GBytes) headless = io_definition_without_window(xml), identified = io_definition_put_uuid(headless, uuid);
    g_autoptr(xmlDoc) doc =
        io_xml_parse(g_bytes_get_data(identified, NULL), (gssize)g_bytes_get_size(identified), NULL);
    xmlNode *root = io_xml_root(doc), *devices = io_xml_child(root, "devices"), *name_node = io_xml_child(root, "name");
    g_autoptr(GPtrArray) disks = cli_v2v_domain_disks(doc);
    guint n_nics = put_macs(devices, guest);
    if (!name_node || disks->len != guest->disks->len || n_nics != guest->nics->len) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "virt-v2v's definition has %u of the VM's %u disks and %u of its %u network cards; convert the VM by hand "
            "and "
            "add it with 'hactl vm add'",
            disks->len, guest->disks->len, n_nics, guest->nics->len);
        return NULL;
    }
    xmlNodeSetContent(name_node, NULL);
    xmlNodeAddContent(name_node, BAD_CAST name);
    remove_node(io_xml_child(devices, "vsock")); /* its address must be free on every host */
    put_clock(root);
    if (resized)
        remove_node(io_xml_path(root, "cpu", "topology", NULL));
    return g_steal_pointer(&doc);
}

void cli_v2v_domain_put_disk(xmlNode *disk, const char *disk_xml)
{
    g_autoptr(xmlDoc) given = io_xml_parse(disk_xml, -1, NULL);
    g_assert(given);
    xmlNode *copy = xmlDocCopyNode(io_xml_root(given), disk->doc, 1);
    if (io_xml_attr(disk, "model")) /* virtio-transitional, for a guest that predates virtio 1.0 */
        xmlSetProp(copy, BAD_CAST "model", BAD_CAST io_xml_attr(disk, "model"));
    xmlReplaceNode(disk, copy);
    xmlFreeNode(disk);
}

GBytes *cli_v2v_domain_text(const xmlDoc *doc)
{
    char *text = io_xml_dump(io_xml_root(doc));
    return g_bytes_new_take(text, strlen(text));
}
