/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_balloon.h"

#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_error.h"
#include "agent/definition/io_definition_device.h"

#define REPORTING "freePageReporting"

static gboolean has_pinning_device(const xmlNode *devices)
{
    return io_xml_find(devices, "hostdev", "type", "pci") || io_xml_find(devices, "hostdev", "type", "mdev") ||
           io_xml_find(devices, "interface", "type", "hostdev") || io_xml_find(devices, "interface", "type", "vdpa");
}

/* Returns: static; NULL if there is none. */
static const char *obstacle_of(const xmlNode *root)
{
    const xmlNode *backing = io_xml_child(root, "memoryBacking"), *tune = io_xml_child(root, "cputune");
    const char *machine = io_xml_attr(io_xml_path(root, "os", "type", NULL), "machine");
    if (io_xml_child(backing, "hugepages"))
        return "uses huge pages, which the host might not be able to give back to the guest";
    if (io_xml_child(backing, "locked") || io_xml_find(backing, "allocation", "mode", "immediate"))
        return "has locked or preallocated memory, which is meant to stay with the VM";
    if (io_xml_find(backing, "access", "mode", "shared"))
        return "shares its memory with other processes";
    if (has_pinning_device(io_xml_child(root, "devices")))
        return "has a passed-through device, for which all of its memory stays resident";
    if (io_xml_child(root, "launchSecurity"))
        return "has encrypted memory, which QEMU cannot discard";
    if (io_xml_find(tune, "vcpusched", "scheduler", "fifo") || io_xml_find(tune, "vcpusched", "scheduler", "rr"))
        return "has real-time vCPUs, which page faults would delay";
    if (g_strcmp0(machine, "microvm") == 0 || g_strcmp0(machine, "isapc") == 0)
        return "has no PCI bus for the balloon device";
    return NULL;
}

static gboolean is_virtio(const xmlNode *balloon)
{
    const char *model = io_xml_attr(balloon, "model");
    return model && g_str_has_prefix(model, "virtio");
}

static void enable(xmlNode *root)
{
    xmlNode *devices = io_xml_child(root, "devices");
    devices = devices ? devices : xmlNewChild(root, NULL, BAD_CAST "devices", NULL);
    xmlNode *balloon = io_xml_child(devices, "memballoon");
    balloon = balloon ? balloon : xmlNewChild(devices, NULL, BAD_CAST "memballoon", NULL);
    if (!is_virtio(balloon))
        xmlSetProp(balloon, BAD_CAST "model", BAD_CAST "virtio");
    xmlSetProp(balloon, BAD_CAST REPORTING, BAD_CAST "on");
}

void cli_balloon_default(xmlNode *root)
{
    const xmlNode *balloon = io_xml_path(root, "devices", "memballoon", NULL);
    if (!obstacle_of(root) && (!balloon || (is_virtio(balloon) && !io_xml_attr(balloon, REPORTING))))
        enable(root);
}

GBytes *cli_balloon_set(GBytes *xml, gboolean on, GError **error)
{
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autoptr(xmlDoc) doc = io_definition_document(text, len, error);
    xmlNode *root = io_xml_root(doc), *balloon = io_xml_path(root, "devices", "memballoon", NULL);
    if (!root)
        return NULL;
    if (io_xml_attr_is(balloon, REPORTING, "on") == on)
        return g_bytes_ref(xml);
    const char *obstacle = on ? obstacle_of(root) : NULL;
    if (obstacle) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "free page reporting does not suit this VM, because it %s; leave it off", obstacle);
        return NULL;
    }
    if (on)
        enable(root);
    else
        xmlUnsetProp(balloon, BAD_CAST REPORTING);
    return cli_domain_text(root);
}
