/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_domain.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/disk/dk_address.h"
#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_definition_follow.h"

#include <string.h>

void dk_disk_free(DkDisk *disk)
{
    if (disk == NULL)
        return;
    g_free(disk->target);
    g_free(disk->name);
    g_free(disk->path);
    g_free(disk->address);
    g_free(disk->secret);
    g_free(disk->format);
    g_free(disk);
}

static DkMirror mirror_of(const xmlNode *disk)
{
    const xmlNode *mirror = io_xml_child(disk, "mirror");
    g_autofree char *ready = io_xml_copy_attr(mirror, "ready");

    if (mirror == NULL)
        return DK_MIRROR_NONE;
    return ready == NULL ? DK_MIRROR_COPYING : strcmp(ready, "yes") == 0 ? DK_MIRROR_READY : DK_MIRROR_ENDING;
}

static DkDisk *disk_new(const xmlNode *node)
{
    const xmlNode *source = io_xml_child(node, "source");
    char *name = io_definition_disk_name(node), *format = io_xml_copy_attr(io_xml_child(node, "driver"), "type");
    char *file = io_xml_copy_attr(source, "file"), *device = io_xml_copy_attr(source, "dev");
    DkDisk *disk = g_new0(DkDisk, 1);

    disk->target = io_xml_copy_attr(io_xml_child(node, "target"), "dev");
    disk->name = name;
    disk->path = file ? file : device;
    disk->is_file = file != NULL;
    disk->address = disk->path ? g_strdup(disk->path) : dk_address_of(node);
    disk->secret = disk->path ? NULL : dk_address_secret(node);
    disk->format = format ? format : g_strdup("raw");
    disk->own = io_definition_disk_is_own(node);
    disk->encrypted = io_xml_child(source, "encryption") || io_xml_child(node, "encryption");
    disk->discards = io_xml_attr_is(io_xml_child(node, "driver"), "discard", "unmap");
    disk->mirror = mirror_of(node);
    return disk;
}

DkDisk *dk_disk_parse(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    return doc ? disk_new(io_xml_root(doc)) : NULL;
}

const char *dk_disk_path(const DkDisk *disk)
{
    return disk->path ? disk->path : disk->name;
}

DkImageAt dk_disk_image(const DkDisk *disk)
{
    return (DkImageAt){disk->name, disk->address, disk->secret, disk->format};
}

GPtrArray *dk_domain_disks(const char *xml)
{
    GPtrArray *disks = g_ptr_array_new_with_free_func((GDestroyNotify)dk_disk_free);
    g_autoptr(xmlDoc) doc = io_definition_document(xml, strlen(xml), NULL);
    const xmlNode *devices = doc ? io_xml_child(xmlDocGetRootElement(doc), "devices") : NULL;

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        DkDisk *disk = io_xml_is(node, "disk") ? disk_new(node) : NULL;
        if (disk && disk->target && disk->name)
            g_ptr_array_add(disks, disk);
        else
            dk_disk_free(disk);
    }
    return disks;
}

const DkDisk *dk_domain_find(const GPtrArray *disks, const char *target)
{
    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        if (strcmp(disk->target, target) == 0)
            return disk;
    }
    return NULL;
}

char *dk_domain_with(const char *xml, const char *disk)
{
    g_autofree char *live = g_strdup_printf("<domain><devices>%s</devices></domain>", disk);

    return io_definition_follow(xml, xml, live, NULL);
}

DkAt dk_domain_at(const char *xml, const char *target, const char *from, const char *to, DkMirror *ret_mirror)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(xml);
    const DkDisk *disk = dk_domain_find(disks, target);

    if (ret_mirror)
        *ret_mirror = disk ? disk->mirror : DK_MIRROR_NONE;
    if (disk && ha_disk_same(disk->name, from))
        return DK_AT_FROM;
    return disk && ha_disk_same(disk->name, to) ? DK_AT_TO : DK_AT_OTHER;
}
