/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_disk.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/definition/io_definition_device.h"
#include "agent/mount/io_device.h"
#include "agent/mount/io_mount.h"

#include <string.h>

static const char *default_port(const char *protocol)
{
    static const char *const ports[][2] = {{"gluster", "24007"}, {"iscsi", "3260"}, {"nbd", "10809"}, {"nfs", "2049"},
        {"sheepdog", "7000"}, {"ssh", "22"}, {"vxhs", "9999"}};

    for (gsize i = 0; i < G_N_ELEMENTS(ports); i++) {
        if (strcmp(protocol, ports[i][0]) == 0)
            return ports[i][1];
    }
    return "";
}

/* RBD's monitors answer on two ports, and each knows the whole cluster. */
static char *host_name(const char *protocol, const xmlNode *host)
{
    g_autofree char *socket = io_xml_copy_attr(host, "socket");
    g_autofree char *name = io_xml_copy_attr(host, "name");
    g_autofree char *port = io_xml_copy_attr(host, "port");
    g_autofree char *lower = name ? g_ascii_strdown(name, -1) : NULL;

    if (socket) /* a host's own; its slashes would end the list of hosts */
        return g_strdelimit(g_strconcat("unix:", socket, NULL), "/,", '|');
    if (lower == NULL || strcmp(protocol, "rbd") == 0)
        return g_steal_pointer(&lower);
    return g_strdup_printf("%s:%s", lower, port && *port ? port : default_port(protocol));
}

char *io_definition_rbd_path(const xmlNode *source)
{
    const char *image = io_xml_attr(source, "name");

    if (!image || !io_xml_attr_is(source, "protocol", "rbd") || io_xml_child(source, "host"))
        return NULL;
    g_autofree char *pool = ha_rbd_name_of_conf(io_xml_attr(io_xml_child(source, "config"), "file"));
    g_autofree char *path = pool && strchr(image, '/') ? ha_rbd_path(pool, image) : NULL;
    return ha_rbd_is_pooled(path) ? g_steal_pointer(&path) : NULL;
}

static char *network_name(const xmlNode *source)
{
    char *pooled = io_definition_rbd_path(source);

    if (pooled)
        return pooled;
    g_autofree char *protocol = io_xml_copy_attr(source, "protocol");
    g_autofree char *name = io_xml_copy_attr(source, "name");
    g_autoptr(GPtrArray) hosts = g_ptr_array_new_with_free_func(g_free);

    if (protocol == NULL)
        return NULL;
    for (const xmlNode *node = source->children; node; node = node->next) {
        char *host = io_xml_is(node, "host") ? host_name(protocol, node) : NULL;
        if (host)
            g_ptr_array_add(hosts, host);
    }
    ha_strings_sort(hosts);
    g_ptr_array_add(hosts, NULL);
    g_autofree char *list = g_strjoinv(",", (char **)hosts->pdata);
    const char *at = name ? name : "";
    while (*at == '/')
        at++;
    gboolean lun_missing = strcmp(protocol, "iscsi") == 0 && strchr(at, '/') == NULL;
    return g_strdup_printf("%s://%s/%s%s", protocol, list, at, lun_missing ? "/0" : "");
}

char *io_definition_path_name(const char *path)
{
    if (ha_rbd_is_url(path))
        return g_strdup(path);
    g_autofree char *written = g_canonicalize_filename(path, "/"), *node = io_mount_resolve(path);

    return io_device_name("", written, node);
}

static char *path_name(const xmlNode *source, const char *attribute)
{
    g_autofree char *path = io_xml_copy_attr(source, attribute);

    return path && g_path_is_absolute(path) ? io_definition_path_name(path) : NULL;
}

char *io_definition_disk_name(const xmlNode *disk)
{
    g_autofree char *type = io_xml_copy_attr(disk, "type");
    const xmlNode *source = io_xml_child(disk, "source");

    if (source == NULL)
        return NULL;
    if (type == NULL || strcmp(type, "file") == 0)
        return path_name(source, "file");
    if (strcmp(type, "block") == 0)
        return path_name(source, "dev");
    return strcmp(type, "network") == 0 ? network_name(source) : NULL;
}

gboolean io_definition_disk_is_own(const xmlNode *disk)
{
    g_autofree char *device = io_xml_copy_attr(disk, "device");

    return g_strcmp0(device, "cdrom") != 0 && !io_xml_child(disk, "readonly") && !io_xml_child(disk, "shareable") &&
           !io_xml_child(disk, "transient");
}

/* ---- what a disk is based on ---- */

static void add_read(GPtrArray *names, const xmlNode *image)
{
    g_autofree char *name = io_definition_disk_name(image);

    if (name)
        g_ptr_array_add(names, g_strconcat(HA_DISK_READ, name, NULL));
}

/* The chain that the definition gives. A backing store has a disk's form. */
static void add_chain(GPtrArray *names, const xmlNode *disk)
{
    for (const xmlNode *image = io_xml_child(disk, "backingStore"); image; image = io_xml_child(image, "backingStore"))
        add_read(names, image);
}

/* A copy in the making reads the disk's chain too; what the guest writes to a transient disk goes elsewhere. */
static void add_images(GPtrArray *names, const xmlNode *disk)
{
    if (io_xml_child(disk, "readonly") || io_xml_child(disk, "shareable"))
        return;
    if (io_xml_child(disk, "transient"))
        add_read(names, disk);
    add_chain(names, disk);
}

void io_definition_disks_own(const xmlNode *root, GPtrArray *names)
{
    const xmlNode *devices = io_xml_child(root, "devices");

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        char *name = io_xml_is(node, "disk") && io_definition_disk_is_own(node) ? io_definition_disk_name(node) : NULL;
        if (name)
            g_ptr_array_add(names, name);
        if (io_xml_is(node, "disk"))
            add_images(names, node);
    }
}

char *io_definition_disks_of(const char *xml, GPtrArray *names)
{
    xmlDoc *doc = io_definition_document(xml, strlen(xml), NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    char *name = io_xml_copy_content(io_xml_child(root, "name"));

    if (root)
        io_definition_disks_own(root, names);
    xmlFreeDoc(doc);
    return name;
}

void io_definition_disks_growing(const xmlNode *root, GPtrArray *directories)
{
    for (const xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk")) {
        const char *format = io_xml_attr(io_xml_child(disk, "driver"), "type");
        gboolean grows = format && strcmp(format, "raw") != 0 && io_xml_attr(io_xml_child(disk, "source"), "file");
        g_autofree char *name = grows && io_definition_disk_is_own(disk) ? io_definition_disk_name(disk) : NULL;

        if (name)
            g_ptr_array_add(directories, g_path_get_dirname(name));
    }
}
