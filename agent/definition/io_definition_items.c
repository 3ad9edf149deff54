/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_items.h"

#include "agent/definition/io_definition_device.h"

#include <string.h>

static void item_free(gpointer data)
{
    IoDefinitionItem *item = data;

    g_free(item->kind);
    g_free(item->target);
    g_free(item->source);
    g_free(item);
}

GPtrArray *io_definition_items_new(void)
{
    return g_ptr_array_new_with_free_func(item_free);
}

/* Takes all three over. */
static void put(GPtrArray *items, char *kind, char *target, char *source)
{
    IoDefinitionItem *item = g_new0(IoDefinitionItem, 1);

    item->kind = kind ? kind : g_strdup("unknown");
    item->target = target;
    item->source = source;
    g_ptr_array_add(items, item);
}

/* The first of these attributes that is there and not empty. */
static char *first_of(const xmlNode *node, const char *const *names)
{
    for (; *names; names++) {
        g_autofree char *value = io_xml_copy_attr(node, *names);

        if (value && *value)
            return g_steal_pointer(&value);
    }
    return NULL;
}

static char *disk_source(const xmlNode *source)
{
    static const char *const places[] = {"file", "dev", "dir", "path", "volume", NULL};
    g_autofree char *protocol = io_xml_copy_attr(source, "protocol");
    g_autofree char *name = io_xml_copy_attr(source, "name");

    if (protocol == NULL)
        return first_of(source, places);
    return g_strdup_printf("%s:%s", protocol, name ? name : "");
}

static void take_disk(IoDefinitionVerdict *verdict, const xmlNode *disk)
{
    g_autofree char *device = io_xml_copy_attr(disk, "device");

    put(verdict->disks, g_strdup(device ? device : "disk"), io_xml_copy_attr(io_xml_child(disk, "target"), "dev"),
        disk_source(io_xml_child(disk, "source")));
}

static void take_interface(IoDefinitionVerdict *verdict, const xmlNode *interface)
{
    static const char *const places[] = {"bridge", "network", "dev", "path", NULL};
    g_autofree char *type = io_xml_copy_attr(interface, "type");
    gboolean ovs = g_strcmp0(type, "bridge") == 0 && io_xml_child(interface, "virtualport");

    put(verdict->networks,
        g_strdup(ovs    ? "openvswitch"
                 : type ? type
                        : "user"),
        io_xml_copy_attr(io_xml_child(interface, "mac"), "address"),
        first_of(io_xml_child(interface, "source"), places));
}

static void take_hostdev(IoDefinitionVerdict *verdict, const xmlNode *hostdev)
{
    g_autofree char *type = io_xml_copy_attr(hostdev, "type");
    const xmlNode *source = io_xml_child(hostdev, "source");
    char *where = NULL;

    if (g_strcmp0(type, "pci") == 0)
        where = io_definition_pci_address(source);
    else if (g_strcmp0(type, "usb") == 0)
        where = io_definition_usb_key(hostdev);
    else if (g_strcmp0(type, "mdev") == 0)
        where = io_xml_copy_attr(io_xml_child(source, "address"), "uuid");
    put(verdict->devices, g_strdup(type ? type : "hostdev"), NULL, where);
}

static void take_tpm(IoDefinitionVerdict *verdict, const xmlNode *tpm)
{
    put(verdict->devices, g_strdup("tpm"), NULL, io_xml_copy_attr(io_xml_child(tpm, "backend"), "type"));
}

static void take_graphics(IoDefinitionVerdict *verdict, const xmlNode *graphics)
{
    put(verdict->devices, io_xml_copy_attr(graphics, "type"), NULL, io_xml_copy_attr(graphics, "port"));
}

static void take_filesystem(IoDefinitionVerdict *verdict, const xmlNode *filesystem)
{
    static const char *const places[] = {"dir", "socket", "name", NULL};

    put(verdict->devices, g_strdup("filesystem"), io_xml_copy_attr(io_xml_child(filesystem, "target"), "dir"),
        first_of(io_xml_child(filesystem, "source"), places));
}

/* Only a port that is one of the host's own, or that it listens on; a console is no news. */
static void take_port(IoDefinitionVerdict *verdict, const xmlNode *port)
{
    g_autofree char *type = io_xml_copy_attr(port, "type"), *bound = io_definition_bound_port(port);

    if (bound)
        put(verdict->devices, g_strdup((const char *)port->name), NULL, g_steal_pointer(&bound));
    if (g_strcmp0(type, "dev") == 0)
        put(verdict->devices, g_strdup((const char *)port->name), NULL,
            io_xml_copy_attr(io_xml_child(port, "source"), "path"));
}

void io_definition_items(const xmlNode *root, IoDefinitionVerdict *verdict)
{
    static const struct {
        const char *element;
        void (*take)(IoDefinitionVerdict *verdict, const xmlNode *node);
    } table[] = {{"disk", take_disk}, {"interface", take_interface}, {"hostdev", take_hostdev}, {"tpm", take_tpm},
        {"graphics", take_graphics}, {"filesystem", take_filesystem}, {"serial", take_port}, {"parallel", take_port}};
    const xmlNode *devices = io_xml_child(root, "devices");

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
            if (io_xml_is(node, table[i].element))
                table[i].take(verdict, node);
        }
    }
}
