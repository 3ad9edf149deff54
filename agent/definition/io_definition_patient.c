/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_patient.h"

#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_trim.h"

#include <string.h>

/* Without a bus libvirt takes the one that the name in the guest stands for. */
static gboolean has_policy(const xmlNode *disk)
{
    static const char *const buses[] = {"virtio", "scsi", "sata", "ide", NULL};
    static const char *const types[] = {"file", "block", "network", "volume", NULL};
    const xmlNode *target = io_xml_child(disk, "target");
    g_autofree char *device = io_xml_copy_attr(disk, "device"), *type = io_xml_copy_attr(disk, "type");
    g_autofree char *bus = io_xml_copy_attr(target, "bus"), *name = io_xml_copy_attr(target, "dev");

    return (!device || strcmp(device, "disk") == 0) && type && g_strv_contains(types, type) &&
           (bus ? g_strv_contains(buses, bus) : name && g_str_has_prefix(name, "vd"));
}

static gboolean make_patient(const xmlNode *disk)
{
    xmlNode *driver = io_xml_child(disk, "driver");

    if (!driver || !has_policy(disk) || xmlHasProp(driver, BAD_CAST "error_policy") ||
        xmlHasProp(driver, BAD_CAST "rerror_policy"))
        return FALSE;
    xmlSetProp(driver, BAD_CAST "error_policy", BAD_CAST "stop");
    return TRUE;
}

/* QEMU would end at the guest's reboot, and the VM count as failed. */
static gboolean reboot(const xmlNode *root)
{
    xmlNode *node = io_xml_child(root, "on_reboot");
    g_autofree char *action = io_xml_copy_content(node);

    if (action == NULL || strcmp(action, "restart") == 0)
        return FALSE;
    xmlNodeSetContent(node, BAD_CAST "restart");
    return TRUE;
}

char *io_definition_patient(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), NULL);
    xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    const xmlNode *devices = io_xml_child(root, "devices");
    gboolean changed = root && io_definition_trim(root);

    changed |= reboot(root);

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next)
        changed |= io_xml_is(node, "disk") && make_patient(node);
    return changed ? io_xml_dump(io_xml_root(doc)) : NULL;
}

char *io_definition_patient_device(const char *device)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(device, -1, NULL);
    xmlNode *root = io_xml_root(doc);

    return io_xml_is(root, "disk") && make_patient(root) ? io_xml_dump(root) : g_strdup(device);
}
